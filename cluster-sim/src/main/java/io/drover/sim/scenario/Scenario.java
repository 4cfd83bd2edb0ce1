package io.drover.sim.scenario;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.settings.BalanceMode;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.PlacementPolicy;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.world.FaultRates;
import io.drover.sim.world.GuestFaults;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A scripted run of a cluster.
 *
 * @param seed decides whatever the scenario leaves to chance, such as the time that a message takes
 * @param plan the initial cluster
 * @param faultRates how often messages and calls fail
 * @param faults failures of specific VMs
 * @param timeline the acts, in time order
 * @param repairAt when all faults end. The scenario then ends with the cluster's {@link RecoveryCheck}, and is broken if
 *     that fails
 * @param until the end time
 * @param expectations the expected final state
 */
@RecordBuilder
public record Scenario(
        String name,
        long seed,
        ClusterPlan plan,
        FaultRates faultRates,
        List<GuestFault> faults,
        List<Moment> timeline,
        Optional<Duration> repairAt,
        Duration until,
        Expectations expectations)
        implements ScenarioBuilder.With {
    /** How long each step of a {@link RecoveryCheck} may take, unless the scenario says otherwise. The manual states it. */
    public static final Duration RECOVERY = Duration.ofMinutes(5);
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

    /** Whether the cluster has reasons of its own to move VMs, or planned work that outlasts a repair. */
    boolean hasPlans() {
        PlacementPolicy policy = plan.settings().placement();
        return !plan.settings().rules().isEmpty()
                || policy.balance() == BalanceMode.AUTOMATIC
                || plan.vms().stream()
                        .anyMatch(vm -> !vm.spec().preferredOwners().isEmpty())
                || timeline.stream()
                        .flatMap(moment -> moment.acts().stream())
                        .anyMatch(act -> act instanceof Act.AddRule
                                || act instanceof Act.StopCluster
                                || act instanceof Act.RollingUpdate
                                || act instanceof Act.StartMaintenance);
    }

    /** Returns what a laboratory's operator does at {@link #repairAt}. */
    public List<Act> repairs() {
        List<Act> acts = new ArrayList<>(List.of(new Act.RepairAll(), new Act.Arm()));
        for (ClusterPlan.Node node : plan.nodes()) {
            acts.add(new Act.Probe(node.id(), HealthLevel.HEALTHY));
            acts.add(new Act.ClearQuarantine(node.id()));
            acts.add(new Act.Resume(node.id(), FailbackMode.NONE));
        }
        return acts;
    }
}
