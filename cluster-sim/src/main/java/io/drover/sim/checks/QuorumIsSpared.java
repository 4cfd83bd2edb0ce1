package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Machine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A rolling update reboots no host that the voters' majority depends on, unless all voters are there. */
final class QuorumIsSpared extends Invariant {
    /** How long a status may go on showing a dead host as alive. */
    private static final long UNNOTICED = NodeStates.SILENCE.plusSeconds(1).toNanos();

    private final Map<NodeId, Long> downSince = new HashMap<>();

    QuorumIsSpared(SimCluster cluster, Judgements judgements) {
        super("quorum is spared", cluster, judgements);
        cluster.onPlannedReboot(this::reboots);
    }

    @Override
    void poll(long now) {
        for (Machine machine : cluster.world().machines()) {
            if (machine.agent().isRunning()) {
                downSince.remove(machine.id());
            } else {
                downSince.putIfAbsent(machine.id(), now);
            }
        }
    }

    private void reboots(NodeId host) {
        long now = cluster.world().kernel().now();
        judges();
        VoterSet voters = cluster.world().ensemble().truth(RecordKey.VOTERS).orElseThrow();
        List<NodeId> down = voters.members().stream()
                .filter(voter -> now - downSince.getOrDefault(voter, now) > UNNOTICED)
                .toList();
        long left = voters.members().stream()
                .filter(voter -> !voter.equals(host) && !down.contains(voter))
                .count();
        if (!down.isEmpty() && left < voters.majority()) {
            broken(host + " is rebooted while " + down + " of the voters " + voters.members() + " are down");
        }
    }
}
