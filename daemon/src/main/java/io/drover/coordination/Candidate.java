package io.drover.coordination;

import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeHome;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeRecordBuilder;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * Decides whether an agent may join under its node's name. Another agent with that name may be alive, and silence does
 * not prove otherwise. The caller that stores the join asks again if the records have changed in the meantime.
 *
 * @param first the record to join with if none is stored. It identifies this agent and its last incarnation, which
 *     records that were lost or restored from an old backup do not know; voters make no promises to earlier
 *     incarnations
 * @param isSameRun whether an agent with this data folder has already joined since the host booted. That agent has
 *     exited, because only one process at a time can hold the folder
 * @param replaces identity of an earlier data folder that an administrator says this one replaces; the empty string for
 *     a folder that predates identities
 * @param isRenamed whether the configuration and the data folder give different names. Such an agent continues with its
 *     node's existing state and creates no new node
 * @param released the incarnation that the cluster can do without: it is fenced or has left, has lost its highly
 *     available VMs, and its vote is not needed; 0 if none
 */
@RecordBuilder
public record Candidate(
        NodeRecord first, boolean isSameRun, Optional<String> replaces, boolean isRenamed, long released)
        implements CandidateBuilder.With {
    /** Creates a candidate that knows nothing about the VMs of another host with its name. */
    public Candidate(NodeRecord first, boolean isSameRun, Optional<String> replaces, boolean isRenamed) {
        this(first, isSameRun, replaces, isRenamed, 0);
    }

    /** Returns a candidate that replaces any earlier agent with the same folder. */
    public static Candidate of(NodeRecord first) {
        return new Candidate(first, true, Optional.empty(), false);
    }

    /** The admission decision. */
    public sealed interface Entry {
        /** The agent joins with this record. */
        record Joins(NodeRecord next) implements Entry {}

        /**
         * The agent cannot join at present.
         *
         * @param grpcAddress the other agent's host:port; empty if unknown
         * @param folder identity of the other agent's data folder; empty if unknown
         */
        record Refused(Refusal why, String grpcAddress, String folder) implements Entry {}
    }

    /** Why an agent does not join. */
    public enum Refusal {
        /** Another agent of that name has a session. */
        OTHER_IS_ALIVE,

        /** Another agent last used that name, and nothing proves that it runs no VMs, or its vote is needed. */
        OTHER_MAY_BE_ALIVE,

        /** The node has no record, and the configuration names another one. */
        REMOVED,
        /** The node has no record, and the cluster is at its node limit. */
        CLUSTER_IS_FULL
    }

    /**
     * Decides whether the agent may join now.
     *
     * @param stored the node's record
     * @param live the announcement of an agent with that name, unless this process made it
     * @param highest an upper bound on the incarnations of removed nodes
     */
    public Entry enter(Optional<NodeRecord> stored, Optional<LiveNode> live, long highest) {
        if (stored.isEmpty() && isRenamed) {
            return new Entry.Refused(Refusal.REMOVED, "", "");
        }
        NodeRecord record = stored.orElseGet(
                () -> NodeRecordBuilder.builder(first).incarnation(highest).build());
        NodeHome last = record.home();
        boolean hasReplaced = first.home().hasReplaced(last);
        if (live.isPresent() && !hasReplaced && !(isSameRun && isOwn(live.get(), last))) {
            return new Entry.Refused(
                    Refusal.OTHER_IS_ALIVE, live.get().grpcAddress(), live.get().folder());
        }
        boolean isFree = stored.isEmpty()
                || record.incarnation() == 0
                || record.isConfirmedOff()
                || record.incarnation() == released;
        if (!isFree && !hasReplaced && !isOwn(last)) {
            return new Entry.Refused(Refusal.OTHER_MAY_BE_ALIVE, last.grpcAddress(), last.folder());
        }
        long before = Math.max(record.incarnation(), first.incarnation());
        return new Entry.Joins(NodeRecordBuilder.builder(record.joined())
                .incarnation(before + 1)
                .home(first.home())
                // The agent may fail before any coordinator has heard it, and its host would then pass for dead.
                .host(record.host().updatedBy(first.host()))
                .build());
    }

    /** An agent version that predates identities announces none, even if its folder now has one. */
    private boolean isOwn(LiveNode live, NodeHome last) {
        return live.folder().isEmpty()
                ? isOwn(last)
                : live.folder().equals(first.home().folder());
    }

    private boolean isOwn(NodeHome last) {
        return isReplaced(last.folder())
                || (last.folder().equals(first.home().folder())
                        && (isSameRun || !first.home().isElsewhere(last)));
    }

    private boolean isReplaced(String folder) {
        return replaces.filter(folder::equals).isPresent();
    }
}
