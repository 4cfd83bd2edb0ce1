package io.drover.node;

import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.node.HostEndpoint;
import io.drover.model.node.VoterSet;
import io.drover.model.report.DiskUse;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.HostProbes;
import io.drover.node.port.Power;
import io.drover.node.port.VoterCalls;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What is around a node without others: no fencing devices, and no voters but itself. */
public final class Alone implements Power, HostProbes, VoterCalls {
    private final List<HostEndpoint> ownEndpoints;

    /** Nobody is there. */
    public Alone(HostEndpoint... ownEndpoints) {
        this.ownEndpoints = List.of(ownEndpoints);
    }

    @Override
    public Collection<NodeId> nodes() {
        return List.of();
    }

    @Override
    public CompletionStage<Reading> read(NodeId node) {
        throw new AssertionError("there are no devices");
    }

    @Override
    public CompletionStage<Reading> switchOn(NodeId node) {
        throw new AssertionError("there are no devices");
    }

    @Override
    public CompletionStage<Reading> switchOff(NodeId node) {
        throw new AssertionError("there are no devices");
    }

    @Override
    public CompletionStage<Renewed> renew(String address, Request request, Duration deadline) {
        throw new AssertionError("there are no other voters");
    }

    @Override
    public CompletionStage<Duration> revoke(
            String address, NodeId node, long incarnation, long epoch, Duration deadline) {
        throw new AssertionError("there are no other voters");
    }

    @Override
    public CompletionStage<Announced> announce(
            String address, VoterSet voters, Map<NodeId, Long> revoked, long epoch, Duration deadline) {
        throw new AssertionError("there are no other voters");
    }

    @Override
    public List<HostEndpoint> ownEndpoints() {
        return ownEndpoints;
    }

    @Override
    public CompletionStage<Optional<String>> identify(String address) {
        throw new AssertionError("there are no other hosts");
    }

    @Override
    public CompletionStage<DiskUse> diskUse(VmSpec vm) {
        throw new AssertionError("there are no other hosts");
    }

    @Override
    public CompletionStage<Void> requestDisks(VmSpec vm) {
        throw new AssertionError("there are no other hosts");
    }
}
