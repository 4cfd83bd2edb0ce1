package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.settings.Signal;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.RoleFacts;
import io.drover.model.windows.SignalReading;
import io.drover.sim.kernel.Program;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What agents read of a simulated Windows cluster, apart from its nodes and roles. Times are in nanoseconds. */
public final class WindowsSignals {
    /** A round of all signals fits between two skips of idle time. */
    private static final long QUERIES = 50_000_000L;

    private static final Response USUAL = new Response(Answer.COMPLETE, 0);

    private final SimWindowsCluster cluster;
    private final Map<Query, Response> responses = new HashMap<>();
    private final Map<Signal, Long> longestDelays = new EnumMap<>(Signal.class);

    /** How a signal's queries end. */
    public enum Answer {
        COMPLETE,
        REFUSED,
        /** They list nothing, although that cannot be. */
        EMPTY
    }

    private record Query(NodeId node, Signal signal) {}

    private record Response(Answer answer, long delay) {}

    WindowsSignals(SimWindowsCluster cluster) {
        this.cluster = cluster;
    }

    /** Decides how a node's queries of a signal end from now on, and how much longer they take. */
    public void respond(NodeId node, Signal signal, Answer answer, long delay) {
        responses.put(new Query(node, signal), new Response(answer, delay));
        longestDelays.merge(signal, delay, Math::max);
    }

    /** Returns by how much slow queries may ever have lengthened a reading of all signals. */
    public long longestRound() {
        return longestDelays.values().stream().mapToLong(Long::longValue).sum();
    }

    public Answer answer(NodeId node, Signal signal) {
        return response(node, signal).answer();
    }

    /** No storage query is sent without Storage Spaces Direct. */
    private Response response(NodeId node, Signal signal) {
        return signal.isSlow() && !cluster.storage().isSpacesDirect()
                ? USUAL
                : responses.getOrDefault(new Query(node, signal), USUAL);
    }

    void mend() {
        responses.clear();
    }

    /** Answers with what was true when the reading began, which is the oldest that a real one can be. */
    public void read(NodeId node, Program caller, Signal signal, Consumer<SignalReading> done) {
        SignalReading reading = reading(node, signal);
        caller.softly(QUERIES + response(node, signal).delay(), () -> done.accept(reading));
    }

    private SignalReading reading(NodeId node, Signal signal) {
        if (!cluster.answersOn(node)) {
            return SignalReading.unknown(signal, "the cluster service is not running");
        }
        return switch (answer(node, signal)) {
            case COMPLETE -> SignalReading.of(signal, parts(node, signal)).withRoles(facts(node, signal));
            case REFUSED -> SignalReading.unknown(signal, "access is denied");
            case EMPTY -> SignalReading.unknown(signal, "Windows lists nothing");
        };
    }

    private List<ObservedPart> parts(NodeId self, Signal signal) {
        return switch (signal) {
            case STORAGE -> cluster.storage().virtualDisks();
            case POOL -> cluster.storage().poolAndDisks();
            case WITNESS -> votes();
            case VOLUMES -> cluster.parts().volumes();
            case NETWORKS -> cluster.parts().networks();
            case GROUPS -> cluster.parts().groups(SimWindowsCluster.computer(firstActiveNode()));
            case OWNERS ->
                cluster.roles().on(self).stream()
                        .map(vm -> new ObservedPart(
                                PartState.ROLE_OWNERS,
                                WindowsRoles.group(vm),
                                computers(cluster.roles().possibleOwners(vm)),
                                cluster.roles().memory(vm),
                                0))
                        .toList();
        };
    }

    private Map<String, RoleFacts> facts(NodeId self, Signal signal) {
        return signal == Signal.OWNERS
                ? cluster.roles().on(self).stream().collect(Collectors.toMap(WindowsRoles::group, _ -> RoleFacts.USUAL))
                : Map.of();
    }

    private NodeId firstActiveNode() {
        return cluster.nodes().stream().filter(cluster::answersOn).findFirst().orElseThrow();
    }

    private List<ObservedPart> votes() {
        PartState state = cluster.isWitnessOnline() ? PartState.WITNESS_ONLINE : PartState.WITNESS_NOT_ONLINE;
        List<ObservedPart> parts = new ArrayList<>();
        parts.add(
                cluster.hasWitness()
                        ? new ObservedPart(state, "File Share Witness", computers(cluster.nodes()), 0, 0)
                        : new ObservedPart(PartState.NO_WITNESS, "", computers(cluster.nodes()), 0, 0));
        if (cluster.isQuorumForced()) {
            parts.add(ObservedPart.of(PartState.QUORUM_FORCED, SimWindowsCluster.NAME));
        }
        return parts;
    }

    private static List<String> computers(List<NodeId> nodes) {
        return nodes.stream().map(SimWindowsCluster::computer).toList();
    }
}
