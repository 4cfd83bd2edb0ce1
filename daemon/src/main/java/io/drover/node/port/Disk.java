package io.drover.node.port;

import io.drover.engine.lease.VoterMemory;
import io.drover.model.NodeId;
import io.drover.model.node.VoterPath;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.windows.UnansweredCalls;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** Node state that must survive a process exit or host restart. Thread-safe. */
public interface Disk {
    /** Persists the voter's state, one write at a time. Completes once the write would survive power loss. */
    CompletionStage<Void> keep(VoterRecord record);

    /** Persists the node's renewal parameters without waiting. */
    void keep(LeaseRecord record);

    /** Returns the list from the last {@link #keep(ProtectedGuests)}, or empty if the host has none. */
    Optional<ProtectedGuests> protectedGuests();

    /** Replaces the list of protected guests. Once this returns, the watchdog process and the next process use it. */
    void keep(ProtectedGuests guests);

    /** Returns what the last {@link #keep(UnansweredCalls)} of an earlier process has stored. */
    UnansweredCalls unansweredCalls();

    /** Persists the calls that the node's Windows cluster may still carry out, without waiting. */
    void keep(UnansweredCalls calls);

    /** Returns a reason to refuse new guests while that list cannot be written. Does not block. */
    default Optional<String> listTrouble() {
        return Optional.empty();
    }

    /**
     * A voter's persistent state.
     *
     * @param memory the known voters and revocations
     * @param longestPromise the longest promise a process of this voter may have made to all nodes; zero if unknown
     */
    record VoterRecord(VoterMemory memory, Duration longestPromise) {}

    /**
     * The parameters a node renews its lease with. They are only a convenience, so that an agent restarted while the
     * coordination service is down keeps its guests. The voters reject wrong values.
     *
     * @param incarnation the last incarnation that joined or was resumed since the host booted; 0 if none
     * @param lastIncarnation the last incarnation that joined in any boot
     * @param voters the voter set last used
     * @param terms the last known lease terms
     * @param addresses the last known host:port of every node ever seen
     * @param furtherPaths where voters have answered in further networks
     */
    record LeaseRecord(
            long incarnation,
            long lastIncarnation,
            VoterSet voters,
            LeaseTerms terms,
            SortedMap<NodeId, String> addresses,
            List<VoterPath> furtherPaths) {
        /** The record of a node that has never run. */
        public static final LeaseRecord NOTHING =
                new LeaseRecord(0, 0, VoterSet.NONE, LeaseTerms.UNSTORED, new TreeMap<>(), List.of());

        public LeaseRecord {
            addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
            furtherPaths = List.copyOf(furtherPaths);
        }

        /** Returns the record after joining as this incarnation. */
        public LeaseRecord joined(long later) {
            return new LeaseRecord(later, later, voters, terms, addresses, furtherPaths);
        }

        public LeaseRecord with(VoterSet next) {
            return new LeaseRecord(incarnation, lastIncarnation, next, terms, addresses, furtherPaths);
        }

        public LeaseRecord with(LeaseTerms next) {
            return new LeaseRecord(incarnation, lastIncarnation, voters, next, addresses, furtherPaths);
        }

        /** Returns a copy with these addresses updated and the others kept. */
        public LeaseRecord with(Map<NodeId, String> found) {
            SortedMap<NodeId, String> all = new TreeMap<>(addresses);
            all.putAll(found);
            return new LeaseRecord(incarnation, lastIncarnation, voters, terms, all, furtherPaths);
        }

        public LeaseRecord with(List<VoterPath> next) {
            return new LeaseRecord(incarnation, lastIncarnation, voters, terms, addresses, next);
        }
    }
}
