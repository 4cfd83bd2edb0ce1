package io.drover.sim.fuzz;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import java.time.Duration;
import java.util.List;

/** Randomly picks the target and duration of a trouble from a cluster's nodes and VMs. */
record Chance(Dice dice, List<NodeId> nodes, List<VmSpec> vms) {
    static final long SECOND = 1_000_000_000L;
    static final long MILLI = 1_000_000L;

    NodeId node() {
        return nodes.get(dice.below(nodes.size()));
    }

    NodeId other(NodeId node) {
        NodeId other = node();
        return other.equals(node) ? nodes.get((nodes.indexOf(node) + 1) % nodes.size()) : other;
    }

    VmId vm() {
        return spec().id();
    }

    VmSpec spec() {
        return vms.get(dice.below(vms.size()));
    }

    /** Picks a duration. Short faults are as interesting as long ones. */
    long length() {
        return dice.chance(0.5) ? dice.between(200 * MILLI, 6 * SECOND) : dice.between(2 * SECOND, 45 * SECOND);
    }

    static Scenario.Moment at(long time, Act... acts) {
        return new Scenario.Moment(Duration.ofNanos(time), List.of(acts), 0);
    }

    /** Returns a fault and its later repair. */
    List<Scenario.Moment> pair(long at, Act broken, Act mended) {
        return List.of(at(at, broken), at(at + length(), mended));
    }
}
