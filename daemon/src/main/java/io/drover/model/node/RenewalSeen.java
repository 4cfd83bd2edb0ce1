package io.drover.model.node;

import io.drover.model.NodeId;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The last renewal request a voter saw from a node. Granted or not, it is a sign of life.
 *
 * @param incarnation the requesting incarnation
 * @param age the time from its receipt to the voter's report
 * @param note what the node has said of itself in it
 */
public record RenewalSeen(NodeId node, long incarnation, Duration age, RenewalNote note) {
    /** Creates the renewal of a node that has nothing to tell. */
    public RenewalSeen(NodeId node, long incarnation, Duration age) {
        this(node, incarnation, age, RenewalNote.NONE);
    }
    /** Returns whether a node has missed a renewal, and its last is under a lease old: it may have just died. */
    public static boolean isAnyMissed(List<RenewalSeen> renewals, LeaseTerms terms) {
        Duration missedAfter = terms.missedAfter();
        for (RenewalSeen seen : renewals) {
            if (seen.age.compareTo(missedAfter) >= 0 && seen.age.compareTo(terms.duration()) < 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the agent on record has asked, or a later one. An earlier incarnation counts only if that agent
     * awaits the answer to its join. Otherwise it is another host, which has lost the name.
     */
    public boolean isBy(NodeRecord recorded) {
        return incarnation >= recorded.incarnation() || note.joiningFrom().equals(Optional.of(recorded.home()));
    }
}
