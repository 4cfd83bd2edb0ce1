package io.drover.node.port;

import io.drover.model.NodeId;
import io.drover.model.node.RenewalNote;
import io.drover.model.node.VoterPath;
import io.drover.model.node.VoterSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Calls to voters on other nodes. A stage fails if no answer arrives by the deadline. */
public interface VoterCalls {
    /**
     * Asks a voter for a promise. Take the send time before this call.
     *
     * @param address host:port of the voter's agent
     * @param expected how soon a healthy voter answers; a later answer is still delivered, because its promise counts
     */
    CompletionStage<Renewed> renew(String address, Request request, Duration expected);

    /**
     * A renewal request.
     *
     * @param votersVersion the version of the voter set the node uses
     * @param least the minimum promise length; zero for the usual one
     * @param isEarlierOver whether promises to the node's earlier incarnations have stopped counting
     * @param longest an upper bound on the promises this incarnation has ever relied on; empty if not stated
     */
    record Request(
            NodeId node,
            long incarnation,
            long votersVersion,
            Duration least,
            boolean isEarlierOver,
            Optional<Duration> longest,
            RenewalNote note) {}

    /**
     * Asks a voter to make no more promises to an incarnation.
     *
     * @return the time from the answer until the voter's last promise ends; negative if it already has
     */
    CompletionStage<Duration> revoke(String address, NodeId node, long incarnation, long epoch, Duration deadline);

    /**
     * Announces a voter set to a voter.
     *
     * @param revoked the incarnation of each node that must get no more promises
     */
    CompletionStage<Announced> announce(
            String address, VoterSet voters, Map<NodeId, Long> revoked, long epoch, Duration deadline);

    /**
     * The answer to a renewal.
     *
     * @param promised the promise length, from when the voter received the request
     * @param revoked whether this incarnation gets no more promises
     * @param voters the voter's newest set if it rejects the one in the request; otherwise version 0
     * @param reason why the request was refused; empty if granted
     * @param clock the voter's time when it answered; empty if not stated
     * @param from who has answered; empty if not stated
     */
    record Renewed(
            boolean granted,
            Duration promised,
            boolean revoked,
            VoterSet voters,
            String reason,
            Optional<Instant> clock,
            Optional<Sender> from) {
        /** Creates an answer without a clock time. */
        public Renewed(boolean granted, Duration promised, boolean revoked, VoterSet voters, String reason) {
            this(granted, promised, revoked, voters, reason, Optional.empty(), Optional.empty());
        }

        /** Returns a copy with the voter's clock time. */
        public Renewed at(Instant shown) {
            return new Renewed(granted, promised, revoked, voters, reason, Optional.of(shown), from);
        }

        /** Returns a copy that says who has answered. */
        public Renewed from(Sender sender) {
            return new Renewed(granted, promised, revoked, voters, reason, clock, Optional.of(sender));
        }
    }

    /**
     * The voter that has answered a renewal.
     *
     * @param furtherAddresses its host:port in each further network that it shares with this node
     * @param otherVoters where other voters have answered it in those networks
     */
    record Sender(NodeId voter, List<String> furtherAddresses, List<VoterPath> otherVoters) {}

    /**
     * The answer to an announcement.
     *
     * @param version the version of the newest set on the voter's disk
     * @param refusal why the voter may not join the announced set; empty if it may
     */
    record Announced(long version, String refusal) {}
}
