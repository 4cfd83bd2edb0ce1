package io.drover.sim.shell;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.sim.world.Machine;
import io.drover.sim.world.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Which hosts have answered a probe, and whether anything is left that could know it. */
public final class ProbeAnswers {
    /** One life of an agent. */
    private record Prober(Machine machine, int life) {
        boolean remembers() {
            return machine.agent().isRunning() && machine.agent().life() == life;
        }
    }

    private final Map<NodeId, Set<Prober>> probers = new HashMap<>();

    void answered(NodeId host, Machine prober) {
        probers.computeIfAbsent(host, _ -> new HashSet<>())
                .add(new Prober(prober, prober.agent().life()));
    }

    /** Returns whether an agent that the host has answered still runs, or the cluster database has the answer. */
    public boolean areKnown(NodeId host, World world) {
        return probers.getOrDefault(host, Set.of()).stream().anyMatch(Prober::remembers)
                || world.ensemble()
                        .truth(RecordKey.of(host))
                        .filter(node -> !node.host().reachedBy().isEmpty())
                        .isPresent();
    }
}
