package io.drover.sim.scenario;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.world.GuestFaults;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * A scripted run of a cluster.
 *
 * @param plan the initial cluster
 * @param faults failures of specific VMs
 * @param timeline the acts, in time order
 * @param until the end time
 * @param expectations the expected final state
 */
public record Scenario(
        String name,
        ClusterPlan plan,
        List<GuestFault> faults,
        List<Moment> timeline,
        Duration until,
        Expectations expectations) {
    /**
     * Makes this many attempts at an action fail.
     *
     * @param onlyOn the affected nodes; empty for all
     * @param line the line in the scenario file
     */
    public record GuestFault(VmId vm, GuestFaults.Act act, int times, Set<NodeId> onlyOn, int line) {}

    /**
     * Acts that happen at the same moment, in order.
     *
     * @param line the line in the scenario file; 0 if there is no file
     */
    public record Moment(Duration at, List<Act> acts, int line) {
        public Moment {
            acts = List.copyOf(acts);
        }
    }

    /** Copies the lists, and sorts the timeline. */
    public Scenario {
        faults = List.copyOf(faults);
        timeline = timeline.stream().sorted(Comparator.comparing(Moment::at)).toList();
    }
}
