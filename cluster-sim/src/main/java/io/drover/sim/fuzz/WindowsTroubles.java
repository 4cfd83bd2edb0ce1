package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.SECOND;
import static io.drover.sim.fuzz.Chance.at;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.windows.VolumeState;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.scenario.WindowsActs;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.world.Outsider;
import io.drover.sim.world.WindowsStorage;
import java.time.Duration;
import java.util.List;

/** Generates what goes wrong in a Windows cluster, and how it ends. */
final class WindowsTroubles {
    private final Dice dice;
    private final ClusterPlan.Windows windows;

    WindowsTroubles(Dice dice, ClusterPlan.Windows windows) {
        this.dice = dice;
        this.windows = windows;
    }

    /** Returns one trouble that begins at this virtual time in nanoseconds. */
    List<Scenario.Moment> one(long at) {
        NodeId node = windows.nodes().get(dice.below(windows.nodes().size()));
        VmId role = windows.roles().get(dice.below(windows.roles().size())).id();
        long length = dice.between(10, 400) * SECOND;
        List<Act> acts = switch (dice.below(11)) {
            case 0, 1 ->
                List.of(new WindowsActs.ClusterService(node, false), new WindowsActs.ClusterService(node, true));
            case 2, 3 -> List.of(new WindowsActs.WindowsPause(node, true), new WindowsActs.WindowsPause(node, false));
            case 4 -> List.of(new WindowsActs.RoleFault(role, true), new WindowsActs.RoleFault(role, false));
            case 5 ->
                List.of(
                        new WindowsActs.SharedVolume(VolumeState.NO_ACCESS),
                        new WindowsActs.SharedVolume(VolumeState.ONLINE));
            case 6 -> List.of(new WindowsActs.WindowsWitness(false), new WindowsActs.WindowsWitness(true));
            case 7 -> List.of(new WindowsActs.StorageRepair(Duration.ofNanos(length), WindowsStorage.Work.REPAIR));
            case 8 ->
                List.of(new Act.Press(role, Outsider.Button.TURN_OFF), new Act.Press(role, Outsider.Button.START));
            default -> List.of(new Act.Probe(node, HealthLevel.CRITICAL), new Act.Probe(node, HealthLevel.HEALTHY));
        };
        return acts.size() == 1
                ? List.of(at(at, acts.get(0)))
                : List.of(at(at, acts.get(0)), at(at + length, acts.get(1)));
    }
}
