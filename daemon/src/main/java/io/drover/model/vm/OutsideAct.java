package io.drover.model.vm;

import io.drover.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What somebody other than Drover has done with a VM, for as long as the cluster has to allow for it.
 *
 * @param node where it was noticed
 * @param at when that was, for a {@linkplain #RECENT recent} save or shutdown that its owner saw happen; otherwise empty
 * @param wasOff whether a VM that was taken away was off then, so that no live migration has taken it
 */
public record OutsideAct(Kind kind, NodeId node, Optional<Instant> at, boolean wasOff) {
    /** If a host goes down this soon after one of its guests was saved or shut down, that was no wish of a person. */
    public static final Duration RECENT = Duration.ofMinutes(5);

    public OutsideAct(Kind kind, NodeId node) {
        this(kind, node, Optional.empty());
    }

    public OutsideAct(Kind kind, NodeId node, Optional<Instant> at) {
        this(kind, node, at, false);
    }

    /** Returns whether the act has a time, and that is less than {@link #RECENT} ago. */
    public boolean isRecent(Instant now) {
        return at.filter(time -> now.isBefore(time.plus(RECENT))).isPresent();
    }

    /** The act, or how far the cluster has got with following it. */
    public enum Kind {
        /** Written by the owner: the guest was saved, and stays so. */
        SAVED,
        /** Written by the last owner: the guest has just been shut down, perhaps because its host shuts down. */
        SHUT_DOWN,

        /** Written by the last owner: the VM has gone from its host, and is not started until it is found. */
        TAKEN_AWAY,
        /** Written by the coordinator: another node has the guest, so the owner is asked to give the VM up. */
        FOUND,
        /**
         * Written by the owner in answer: it runs the guest too. The other node turns its guest off, unless that has
         * files of its own. Then it is a conflicting copy.
         */
        DOUBLED
    }

    /** Returns the event for a record that follows a VM which was, for example, "moved to" a node. */
    public static String followed(String act, NodeId node) {
        return "was " + act + " " + node + " outside Drover, and the cluster has recorded the change";
    }
}
