package io.drover.model.windows;

import io.drover.model.text.Printable;
import java.util.Optional;

/**
 * What a Windows failover cluster says about moving one role, apart from the role's possible owners.
 *
 * @param disks empty if they were not read
 * @param trouble why the move or the disks were not read; empty if both were, or if no reading has tried
 */
public record RoleFacts(DrainMove move, Optional<GroupDisks> disks, String trouble) {
    /** Stands for a role that no reading has described. An agent of release 0.8 describes none. */
    public static final RoleFacts UNREAD = new RoleFacts(DrainMove.UNKNOWN, Optional.empty(), "");

    /** Those of a new role whose files are on shared storage. */
    public static final RoleFacts USUAL = new RoleFacts(DrainMove.LIVE, Optional.of(GroupDisks.NONE), "");

    public RoleFacts {
        trouble = Printable.line(trouble);
    }
}
