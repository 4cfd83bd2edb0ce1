package io.drover.node.lease;

import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import io.drover.node.port.VoterCalls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Calls voters by name: this node directly, others at their last known address. Thread-safe. */
public final class VoterAccess {
    private final NodeId self;
    private final LocalVoter own;
    private final VoterCalls others;
    private volatile Map<NodeId, String> addresses;

    /** Starts with the addresses known at startup. */
    public VoterAccess(NodeId self, LocalVoter own, VoterCalls others, Map<NodeId, String> addresses) {
        this.self = self;
        this.own = own;
        this.others = others;
        this.addresses = addresses;
    }

    /** Replaces the voters' addresses. */
    void addressesAre(Map<NodeId, String> found) {
        addresses = found;
    }

    NodeId self() {
        return self;
    }

    /** Returns the newest voter set this node knows. */
    public VoterSet known() {
        return own.voters();
    }

    boolean isSelf(NodeId voter) {
        return voter.equals(self);
    }

    /** Returns the address of a voter's record, or empty if it is unknown. */
    public Optional<String> address(NodeId voter) {
        return Optional.ofNullable(addresses.get(voter));
    }

    RenewalRoutes routes() {
        return new RenewalRoutes(self, request -> own.renew(request).toRenewed(), this::address, others);
    }

    /** Asks a voter to revoke an incarnation; see {@link VoterCalls#revoke}. */
    public CompletionStage<Duration> revoke(
            NodeId voter, NodeId node, long incarnation, long epoch, Duration deadline) {
        return isSelf(voter)
                ? own.revoke(node, incarnation, epoch)
                : at(voter, address -> others.revoke(address, node, incarnation, epoch, deadline));
    }

    /** Announces a voter set to a voter; see {@link VoterCalls#announce}. */
    public CompletionStage<VoterCalls.Announced> announce(
            NodeId voter, VoterSet voters, Map<NodeId, Long> revoked, long epoch, Duration deadline) {
        return isSelf(voter)
                ? own.announce(voters, revoked, epoch)
                : at(voter, address -> others.announce(address, voters, revoked, epoch, deadline));
    }

    private <T> CompletionStage<T> at(NodeId voter, Function<String, CompletionStage<T>> call) {
        return address(voter)
                .map(call)
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new IllegalStateException("the address of " + voter + " is unknown")));
    }

    /** Returns the last known addresses of the other voters. They are kept on disk, and need no ZooKeeper. */
    public List<String> otherAddresses() {
        return addresses.entrySet().stream()
                .filter(voter -> !voter.getKey().equals(self))
                .map(Map.Entry::getValue)
                .toList();
    }
}
