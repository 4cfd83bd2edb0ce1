package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.SECOND;
import static io.drover.sim.fuzz.Chance.at;

import io.drover.model.NodeId;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdateTerms.Reboots;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.world.BadPatches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/** Generates a rolling update that takes minutes for each host, and troubles aimed at its drains, updates and reboots. */
final class UpdateTroubles {
    private static final long START = 10 * SECOND;
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Duration SHORT_LIMIT = Duration.ofMinutes(4);
    private static final long GIB = 1L << 30;
    private static final List<Act.Point> POINTS =
            List.of(Act.Point.MIGRATING, Act.Point.UPDATING, Act.Point.UPDATING, Act.Point.REBOOTING);

    private final Chance chance;
    private final Dice dice;

    UpdateTroubles(Chance chance) {
        this.chance = chance;
        this.dice = chance.dice();
    }

    /** Returns the update and its troubles, for a history whose faults end at this virtual time in nanoseconds. */
    List<Scenario.Moment> until(long end) {
        Duration update = Duration.ofSeconds(dice.between(60, 420));
        Duration reboot = Duration.ofSeconds(dice.between(30, 180));
        List<Scenario.Moment> moments = new ArrayList<>();
        moments.add(at(SECOND, new Act.UpdateTimes(update, reboot)));
        moments.add(at(START, start()));
        for (long left = dice.between(1, 3); left > 0; left--) {
            Act.Point point = POINTS.get(dice.below(POINTS.size()));
            long length = switch (point) {
                case UPDATING -> update.toNanos();
                case REBOOTING -> reboot.toNanos();
                default -> 3 * SECOND;
            };
            // The next step is decided when this one ends.
            long delay = dice.between(dice.chance(0.4) ? Math.max(0, length - 15 * SECOND) : 0, length);
            moments.add(at(dice.chance(0.6) ? START : dice.between(START, end), new Act.Ambush(point, trouble(delay))));
        }
        return moments;
    }

    /**
     * Returns a short update, so that it gets through all hosts and its waits reach their limit. Its patch may be bad.
     *
     * @param effects what a bad patch may break
     */
    List<Scenario.Moment> throughAllHosts(double badPatches, List<BadPatches.Effect> effects) {
        List<Scenario.Moment> moments = new ArrayList<>();
        moments.add(at(
                SECOND,
                new Act.UpdateTimes(Duration.ofSeconds(dice.between(3, 30)), Duration.ofSeconds(dice.between(5, 30)))));
        if (dice.chance(badPatches)) {
            moments.add(at(SECOND, new Act.BadPatch(effects.get(dice.below(effects.size())))));
        }
        Immovable immovable = dice.chance(0.3) ? Immovable.SAVE : Immovable.SHUT_DOWN;
        int maxFailures = dice.chance(0.7) ? 0 : 1;
        Reboots reboots = dice.chance(0.5) ? Reboots.ON_REQUEST : dice.chance(0.7) ? Reboots.ALWAYS : Reboots.NEVER;
        moments.add(at(
                START,
                dice.chance(0.6)
                        ? new Act.StartMaintenance(immovable, SHORT_LIMIT, maxFailures, List.of())
                        : new Act.RollingUpdate(
                                immovable, reboots, SHORT_LIMIT, maxFailures, List.of(), Optional.empty())));
        return moments;
    }

    /** Returns what people do around an update that may fail: they break test VMs, stop VMs, cancel, resume and begin again. */
    List<Scenario.Moment> sequels(long end) {
        List<Scenario.Moment> moments = new ArrayList<>();
        if (dice.chance(0.25)) {
            chance.nodes().stream()
                    .filter(_ -> dice.chance(0.8))
                    .forEach(node -> moments.add(at(SECOND, new Act.BreakTestVm(node))));
        }
        if (dice.chance(0.3)) {
            Act[] stops = chance.vms().stream()
                    .filter(_ -> dice.chance(0.6))
                    .map(vm -> new Act.Stop(vm.id(), false))
                    .toArray(Act[]::new);
            moments.add(ambush(delay ->
                    List.of(at(delay / 4, stops.length == 0 ? new Act[] {new Act.Stop(chance.vm(), false)} : stops))));
        }
        if (dice.chance(0.4)) {
            moments.add(ambush(delay -> List.of(at(delay / 2, new Act.CancelMaintenance()))));
        }
        for (long time = dice.between(150, 250) * SECOND;
                time < end - 60 * SECOND;
                time += dice.between(120, 250) * SECOND) {
            FailbackMode failback = dice.chance(0.5) ? FailbackMode.IMMEDIATE : FailbackMode.NONE;
            for (NodeId node : chance.nodes()) {
                if (dice.chance(0.7)) {
                    moments.add(at(time, new Act.Resume(node, failback)));
                }
            }
            if (dice.chance(0.15)) {
                moments.add(at(time, new Act.DismissMissedUpdate(chance.node())));
            }
            moments.add(at(
                    time + dice.between(1, 40) * SECOND,
                    new Act.StartMaintenance(Immovable.SHUT_DOWN, SHORT_LIMIT, 0, List.of())));
        }
        return moments;
    }

    /** Returns a trouble that strikes within a minute after an update's command has started. */
    Scenario.Moment ambush(LongFunction<List<Scenario.Moment>> trouble) {
        Act.Point point = dice.chance(0.5) ? Act.Point.UPDATING : Act.Point.REBOOTING;
        return at(
                dice.chance(0.6) ? START : dice.between(START, 200 * SECOND),
                new Act.Ambush(point, trouble.apply(dice.between(0, 60 * SECOND))));
    }

    /** Returns the cluster with some VMs on their hosts' own disks or unable to migrate, and some that are slow to get ready. */
    ClusterPlan withStationaryVms(ClusterPlan plan) {
        double local = dice.chance(0.5) ? 0 : dice.chance(0.5) ? 0.5 : 1;
        long folder = local > 0 ? 200 * GIB : 0;
        List<ClusterPlan.Vm> vms = new ArrayList<>();
        for (ClusterPlan.Vm vm : plan.vms()) {
            VmSpec spec = vm.spec()
                    .withLiveMigratable(dice.chance(0.7))
                    .withReadyAfter(Duration.ofSeconds(dice.chance(0.5) ? dice.between(20, 90) : 0));
            vms.add(new ClusterPlan.Vm(spec, vm.owner(), vm.isRunning())
                    .withLocalDisk(dice.chance(local) ? 2 * GIB : 0));
        }
        return plan.withVms(vms)
                .withNodes(plan.nodes().stream()
                        .map(node -> new ClusterPlan.Node(
                                node.id(),
                                node.memory(),
                                node.cpus(),
                                node.isPowered(),
                                node.hasFencing(),
                                node.isWitness(),
                                node.isWitness() ? 0 : folder))
                        .toList());
    }

    private Act start() {
        Immovable immovable =
                dice.chance(0.5) ? Immovable.FAIL : dice.chance(0.5) ? Immovable.SAVE : Immovable.SHUT_DOWN;
        List<NodeId> failsOn = dice.chance(0.2) ? List.of(chance.node()) : List.of();
        int maxFailures = dice.below(3);
        return dice.chance(0.8)
                ? new Act.StartMaintenance(immovable, LIMIT, maxFailures, failsOn)
                : new Act.RollingUpdate(immovable, Reboots.ON_REQUEST, LIMIT, maxFailures, failsOn, Optional.empty());
    }

    /** Returns one trouble that begins at this virtual time in nanoseconds. */
    List<Scenario.Moment> trouble(long at) {
        NodeId node = chance.node();
        long later = at + dice.between(20 * SECOND, 300 * SECOND);
        return switch (dice.below(9)) {
            case 0 -> List.of(at(at, new Act.Disarm(Optional.empty(), "a test")), at(later, new Act.Arm()));
            case 1 -> List.of(at(at, new Act.StopCluster(Optional.empty())));
            case 2 -> List.of(at(at, new Act.ProcessFault(node, Act.ProcessAct.RESTART)));
            case 3 -> List.of(at(at, new Act.Network(node, false)), at(later, new Act.Network(node, true)));
            case 4 -> List.of(at(at, new Act.MoveByHand(chance.vm(), node)));
            case 5 -> List.of(at(at, new Act.CancelMaintenance()));
            case 6 -> List.of(at(at, new Act.Power(node, false)), at(later, new Act.Power(node, true)));
            // The host stays off, so the recovery begins without it.
            default -> List.of(at(at, new Act.Power(node, false)));
        };
    }
}
