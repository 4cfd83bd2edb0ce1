package io.drover.coordination;

import io.drover.model.FencingState;
import io.drover.model.LiveNode;
import io.drover.model.NodeHome;
import io.drover.model.NodeRecord;
import io.drover.model.NodeRecordBuilder;
import java.util.Optional;

/**
 * An agent that wants to take part under its node's name. Decides whether it may: another agent of that name may be alive,
 * and silence is no proof that it is not. Whoever stores the joining asks again if the records have changed meanwhile.
 *
 * @param first the record with which the node joins if there is none; says which agent this is, and with which incarnation
 *     it has joined last: records that were lost, or are an old backup, do not know that, and voters promise nothing to what
 *     was before
 * @param isSameRun whether an agent with this data folder has joined before in this run of the host: that one has ended, for
 *     the folder is held by one process at a time
 * @param replaces identity of an earlier data folder whose place this one takes, by an administrator's word; the empty one
 *     for a folder that is older than identities
 * @param isRenamed whether the configuration says another name than the data folder: such an agent goes on with what its
 *     node has, and makes no new node
 */
public record Candidate(NodeRecord first, boolean isSameRun, Optional<String> replaces, boolean isRenamed) {

    /** An agent that takes the place of any before it of the same folder. */
    public static Candidate of(NodeRecord first) {
        return new Candidate(first, true, Optional.empty(), false);
    }

    /** What becomes of it. */
    public sealed interface Entry {
        /** It joins with this record. */
        record Joins(NodeRecord next) implements Entry {}

        /**
         * It does not join as things are.
         *
         * @param grpcAddress host:port of the other agent; empty: not known
         * @param folder identity of the other agent's data folder; empty: not known
         */
        record Refused(Refusal why, String grpcAddress, String folder) implements Entry {}
    }

    /** Why an agent does not join. */
    public enum Refusal {
        /** Another agent of that name has a session. */
        OTHER_IS_ALIVE,

        /** Another agent had that name last, and nothing proves that it executes no VMs. */
        OTHER_MAY_BE_ALIVE,

        /** The node has no record, and the configuration names another one. */
        REMOVED,
        /** The node has no record, and the cluster has as many nodes as it may. */
        CLUSTER_IS_FULL
    }

    /**
     * Whether it may join now.
     *
     * @param stored the node's record
     * @param live the announcement of an agent of that name, other than one of this process
     * @param highest no incarnation of a node that has been removed is higher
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
                || record.fencing() == FencingState.FENCED
                || record.fencing() == FencingState.LEFT;
        if (!isFree && !hasReplaced && !isOwn(last)) {
            return new Entry.Refused(Refusal.OTHER_MAY_BE_ALIVE, last.grpcAddress(), last.folder());
        }
        long before = Math.max(record.incarnation(), first.incarnation());
        return new Entry.Joins(NodeRecordBuilder.builder(record.joined())
                .incarnation(before + 1)
                .home(first.home())
                .build());
    }

    /** An agent of a version without identities announces none, also on a folder that has one by now. */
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
