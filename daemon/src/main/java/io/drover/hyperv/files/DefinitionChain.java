package io.drover.hyperv.files;

import io.drover.model.vm.DefinitionPath;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Finds a VM's current definition by following the {@link Superseded} notes. Only reads. Blocks; thread-safe. */
public final class DefinitionChain {
    /** The most definitions that are followed in either direction. */
    static final int LENGTH_MAX = 256;

    private final ShareFiles files;

    public DefinitionChain(ShareFiles files) {
        this.files = files;
    }

    /** Returns the latest existing definition that has replaced this one, or else this one. */
    public DefinitionPath latest(DefinitionPath recorded) throws IOException {
        Set<DefinitionPath> visited = new HashSet<>();
        DefinitionPath latest = recorded;
        DefinitionPath next = recorded;
        // The notes form a loop once a VM has returned to an earlier folder.
        while (visited.add(next) && visited.size() < LENGTH_MAX) {
            Optional<Superseded> mark = Superseded.of(files, next);
            if (mark.isEmpty() || (mark.get().areFilesGone() && exists(next))) {
                break;
            }
            next = mark.get().successor();
            latest = exists(next) ? next : latest;
        }
        return latest;
    }

    /**
     * Returns the definition to start a VM from, or empty if it has none. If the recorded copy is gone, that is the one
     * which a restore, a storage move or a rollback of the share has brought back.
     */
    public Optional<DefinitionPath> current(DefinitionPath recorded) throws IOException {
        DefinitionPath latest = latest(recorded);
        if (exists(latest)) {
            return Optional.of(latest);
        }
        DefinitionPath earlier = latest(recorded.original());
        // A replaced definition that was never renamed has not been brought back. It is older than the disks.
        boolean isOutdated = Superseded.of(files, earlier)
                .filter(mark -> !mark.areFilesGone())
                .isPresent();
        return !isOutdated && exists(earlier) ? Optional.of(earlier) : Optional.empty();
    }

    /** A copy that waits for its memory-sized files exists too. See {@link Listings#contain}. */
    public boolean exists(DefinitionPath definition) throws IOException {
        // This order finds a copy that another host completes meanwhile.
        return (definition.isCopy() && Listings.contain(files, definition.beside(LargeFiles.INCOMPLETE)))
                || Listings.contain(files, definition.file());
    }
}
