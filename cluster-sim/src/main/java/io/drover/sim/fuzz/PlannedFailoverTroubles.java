package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.MILLI;
import static io.drover.sim.fuzz.Chance.SECOND;
import static io.drover.sim.fuzz.Chance.at;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.Immovable;
import io.drover.model.vm.MoveKind;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Act.Point;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.world.ReplicationFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Generates moves by planned failover, and troubles aimed at each of their steps. Times are in nanoseconds. */
final class PlannedFailoverTroubles {
    private static final List<Point> POINTS = List.of(
            Point.CHECKING,
            Point.SYNCHRONIZING,
            Point.PREPARING,
            Point.PREPARED,
            Point.PREPARATION_CANCELLED,
            Point.REPLICA_CHOSEN,
            Point.FAILING_OVER,
            Point.FAILED_OVER,
            Point.REVERSING,
            Point.REVERSED,
            Point.ASSIGNED);
    private static final List<Trouble> AIMED = List.of(
            Trouble.RESTART,
            Trouble.RESTART,
            Trouble.RESTART_MANY,
            Trouble.KILL,
            Trouble.POWER,
            Trouble.POWER,
            Trouble.REBOOT,
            Trouble.FREEZE,
            Trouble.FREEZE_BEFORE_CALL,
            Trouble.FREEZE_BEFORE_WRITE,
            Trouble.HANG_CALL,
            Trouble.NETWORK,
            Trouble.STORE_LINK,
            Trouble.LEADER_CHANGE,
            Trouble.START_STOP);
    /** By then a silent host is fenced. */
    private static final long SILENCE = 40 * SECOND;

    private final Chance chance;
    private final Dice dice;
    private final NodeId first;
    private final NodeId second;
    private final List<Scenario.Moment> moments;

    PlannedFailoverTroubles(Chance chance, List<Scenario.Moment> moments) {
        this.chance = chance;
        this.dice = chance.dice();
        this.first = chance.nodes().get(0);
        this.second = chance.nodes().get(1);
        this.moments = moments;
    }

    /** Returns the cluster with most of its replicated VMs set to move by planned failover. */
    static ClusterPlan permitted(ClusterPlan plan, Dice dice) {
        return plan.withVms(plan.vms().stream()
                .map(vm -> new ClusterPlan.Vm(
                        vm.spec().withPlannedFailover(vm.replica().isPresent() && dice.chance(0.9)),
                        vm.owner(),
                        vm.isRunning(),
                        vm.replica()))
                .toList());
    }

    /** Adds the moments, and returns when the faults should end. */
    long generate() {
        long begin = dice.between(15 * SECOND, 25 * SECOND);
        if (dice.chance(0.35)) {
            moments.addAll(fault(begin - 5 * SECOND));
        }
        long end = switch (dice.below(8)) {
            case 0, 1, 2 -> drain(begin);
            case 3, 4, 5 -> migrations(begin);
            case 6 -> update(begin);
            default -> failingHost(begin);
        };
        for (int left = dice.below(4); left > 0; left--) {
            long laid = dice.chance(0.7) ? begin - SECOND : dice.between(begin, end);
            moments.add(at(laid, new Act.Ambush(any(POINTS), trouble(delay()))));
        }
        if (dice.chance(0.15)) {
            moments.add(at(begin - SECOND, dice.chance(0.5) ? lossOfSource() : lossOfTarget()));
        }
        return end;
    }

    private long drain(long at) {
        long resumed = at + dice.between(5 * SECOND, 80 * SECOND);
        moments.add(at(at, new Act.Drain(first, Optional.empty(), Optional.empty(), dice.chance(0.2), immovable())));
        moments.add(at(resumed, new Act.Resume(first, FailbackMode.IMMEDIATE)));
        return resumed + 70 * SECOND;
    }

    /** A move is often asked for again, so that it follows one that was cancelled. */
    private long migrations(long begin) {
        VmId vm = chance.vm();
        long at = begin;
        if (dice.chance(0.4)) {
            moments.add(at(at, new Act.Ambush(Point.PREPARED, List.of(at(0, new Act.Cancel(vm))))));
        }
        for (long left = dice.between(2, 5); left > 0; left--) {
            NodeId target = at == begin || dice.chance(0.6) ? second : first;
            moments.add(at(at, new Act.Migrate(vm, Optional.of(target), MoveKind.RESTART)));
            at += dice.between(8 * SECOND, 40 * SECOND);
        }
        return at + 30 * SECOND;
    }

    private long update(long at) {
        moments.add(at(
                SECOND,
                new Act.UpdateTimes(Duration.ofSeconds(dice.between(3, 20)), Duration.ofSeconds(dice.between(5, 30)))));
        moments.add(at(at, new Act.StartMaintenance(immovable(), Duration.ofMinutes(4), 0, List.of())));
        return at + dice.between(200, 400) * SECOND;
    }

    private long failingHost(long at) {
        SortedMap<String, String> values = new TreeMap<>(Map.of("health.restartAfter", "10s"));
        moments.add(at(at - 5 * SECOND, new Act.Configure(values)));
        moments.add(at(at, new Act.Probe(first, HealthLevel.CRITICAL)));
        moments.add(at(at + 100 * SECOND, new Act.Probe(first, HealthLevel.HEALTHY)));
        return at + 120 * SECOND;
    }

    /** The operator gives the source up, and fails over without it. It returns all the same. */
    private Act lossOfSource() {
        long at = delay();
        return new Act.Ambush(
                any(List.of(Point.SYNCHRONIZING, Point.PREPARING, Point.PREPARED)),
                List.of(
                        at(at, new Act.Power(first, false)),
                        at(at + SILENCE, new Act.ConfirmDead(first, false)),
                        at(at + SILENCE + 3 * SECOND, new Act.FailOverReplicas(List.of(), Optional.of(first))),
                        at(at + SILENCE + dice.between(0, 20 * SECOND), new Act.Power(first, true))));
    }

    /** Somebody runs the old copy while the target is down. */
    private Act lossOfTarget() {
        long at = delay();
        List<Scenario.Moment> then = new ArrayList<>(List.of(at(at, new Act.Power(second, false))));
        chance.vms().forEach(vm -> then.add(at(at + 5 * SECOND, new Act.RunOldCopy(vm.id()))));
        then.add(at(at + 25 * SECOND, new Act.Power(second, true)));
        return new Act.Ambush(any(List.of(Point.REPLICA_CHOSEN, Point.FAILING_OVER, Point.FAILED_OVER)), then);
    }

    private List<Scenario.Moment> trouble(long at) {
        return switch (dice.below(10)) {
            case 0 -> List.of(at(at, new Act.Cancel(chance.vm())));
            case 1 -> List.of(at(at, new Act.Backup(chance.vm(), Duration.ofNanos(chance.length()), false)));
            case 2 -> fault(at);
            default ->
                new Acts(chance).of(any(AIMED), dice.chance(0.8) ? any(List.of(first, second)) : chance.node(), at);
        };
    }

    private List<Scenario.Moment> fault(long at) {
        VmId vm = chance.vm();
        ReplicationFault fault = any(List.of(ReplicationFault.values()));
        return List.of(
                at(at, new Act.DisturbReplication(vm, fault, true)),
                at(at + dice.between(10 * SECOND, 200 * SECOND), new Act.DisturbReplication(vm, fault, false)));
    }

    private Immovable immovable() {
        return dice.chance(0.3) ? Immovable.SAVE : Immovable.FAIL;
    }

    private long delay() {
        return dice.between(0, dice.chance(0.6) ? 5 * MILLI : 1_500 * MILLI);
    }

    private <T> T any(List<T> choices) {
        return choices.get(dice.below(choices.size()));
    }
}
