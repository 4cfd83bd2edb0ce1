package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.MILLI;
import static io.drover.sim.fuzz.Chance.SECOND;
import static io.drover.sim.fuzz.Chance.at;

import io.drover.model.NodeId;
import io.drover.model.vm.BootChange;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Act.Point;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.world.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Generates the loss of a host with replicated VMs, an operator's commands, and troubles aimed at each step. Times are in nanoseconds. */
final class ReplicaTroubles {
    private static final List<Point> OF_FAILOVER = List.of(
            Point.REPLICA_REQUESTED,
            Point.REPLICA_CHOSEN,
            Point.FAILING_OVER,
            Point.FAILED_OVER,
            Point.ASSIGNED,
            Point.EXECUTES);
    private static final List<Point> OF_TEST = List.of(Point.TEST_CREATED, Point.TEST_STARTED, Point.TEST_REMOVED);
    private static final List<Trouble> AIMED = List.of(
            Trouble.RESTART,
            Trouble.RESTART,
            Trouble.RESTART_MANY,
            Trouble.KILL,
            Trouble.POWER,
            Trouble.FREEZE,
            Trouble.FREEZE_BEFORE_CALL,
            Trouble.HANG_CALL,
            Trouble.NETWORK,
            Trouble.STORE_LINK,
            Trouble.LEADER_CHANGE,
            Trouble.START_STOP);
    private static final long LONGEST_BOOT = 41 * SECOND;
    private static final long RETRY = 6 * SECOND;
    private static final int TRIES = 4;

    private final Chance chance;
    private final Dice dice;
    private final ClusterPlan plan;
    private final List<Scenario.Moment> moments;

    ReplicaTroubles(Chance chance, ClusterPlan plan, List<Scenario.Moment> moments) {
        this.chance = chance;
        this.dice = chance.dice();
        this.plan = plan;
        this.moments = moments;
    }

    /** Adds the moments, and returns when the faults should end. */
    long generate() {
        NodeId first = chance.nodes().get(0);
        NodeId second = chance.nodes().get(1);
        Dice orderly = dice.of("shutdowns");
        if (orderly.chance(0.2)) {
            return shutdowns(orderly);
        } else if (orderly.chance(0.2)
                && plan.vms().stream().noneMatch(vm -> vm.spec().isProtected())) {
            // The last host would start its highly available VMs, as the manual warns.
            return new LastHostTroubles(chance, dice.of("last host"), moments).generate();
        }
        long end = loss(first, second, dice.between(8 * SECOND, 20 * SECOND));
        if (dice.chance(0.12)) {
            moments.add(at(end, new Act.Power(first, true)));
            long reversedAt = end + LONGEST_BOOT;
            chance.vms().forEach(vm -> moments.add(at(reversedAt, new Act.ReverseReplication(vm.id()))));
            return loss(second, first, reversedAt + dice.between(0, 20 * SECOND));
        }
        return dice.of("long cut-off").chance(0.15) ? cutOffBeyondTheDelay(first, end) : end;
    }

    /** The old host boots without its network, and gets that back only after Hyper-V has started its old copies. */
    private long cutOffBeyondTheDelay(NodeId old, long at) {
        long started = at + LONGEST_BOOT + BootChange.START_DELAY.toNanos() + 10 * SECOND;
        moments.add(at(at, new Act.Network(old, false), new Act.Power(old, true)));
        moments.add(at(started, new Act.Network(old, true)));
        return started + 60 * SECOND;
    }

    /** The nodes reboot, are shut down by a UPS, or lose their power, in any order. Some stay off. */
    private long shutdowns(Dice orderly) {
        long at = orderly.between(8 * SECOND, 20 * SECOND);
        if (orderly.chance(0.4)) {
            moments.add(at(at, new Act.Disarm(Optional.empty(), "planned work")));
        }
        List<NodeId> nodes = new ArrayList<>(chance.nodes());
        for (long left = orderly.between(1, nodes.size()); left > 0; left--) {
            NodeId node = nodes.remove(orderly.below(nodes.size()));
            at += orderly.between(0, 40 * SECOND);
            Act end = switch (orderly.below(3)) {
                case 0 -> new Act.Reboot(node);
                case 1 -> new Act.Shutdown(node);
                default -> new Act.Power(node, false);
            };
            moments.add(at(at, end));
            if (orderly.chance(0.6)) {
                moments.add(at(at + orderly.between(30 * SECOND, 60 * SECOND), new Act.Power(node, true)));
            }
        }
        return at + 60 * SECOND + LONGEST_BOOT;
    }

    private long loss(NodeId old, NodeId target, long begin) {
        long dies = begin;
        if (dice.chance(0.4)) {
            aimAt(OF_TEST, target, begin);
            moments.add(at(begin, new Act.TestReplicas(List.of(), Optional.of(old))));
            dies += dice.between(0, 20 * SECOND);
        }
        long silence = plan.settings().lease().duration().toNanos() + 8 * SECOND;
        if (dice.chance(0.2)) {
            // The host is only cut off at first, and the operator asks too early.
            moments.add(at(dies, new Act.Network(old, false)));
            moments.add(at(dies + silence, failover(old)));
            dies += silence + 2 * SECOND;
        }
        moments.add(at(dies, dice.chance(0.15) ? new Act.Shutdown(old) : new Act.Power(old, false)));
        long provedAt = dies + silence;
        boolean isConfirmed = prove(old, provedAt);
        long askedAt = isConfirmed && dice.chance(0.4)
                ? returnAtAStep(old, provedAt + TRIES * RETRY)
                : returnAtAnyTime(old, dies, provedAt + SECOND);
        aimAt(OF_FAILOVER, target, askedAt);
        if (dice.chance(0.1)) {
            moments.add(at(askedAt - dice.between(0, 6 * SECOND), new Act.TestReplicas(List.of(), Optional.of(old))));
        }
        for (int i = 0; i < TRIES; i++) {
            moments.add(at(askedAt + i * RETRY, failover(old)));
        }
        return askedAt + TRIES * RETRY + dice.between(0, 15 * SECOND);
    }

    /** Returns false if the proof is left to the fencing device. */
    private boolean prove(NodeId old, long at) {
        boolean hasQuorum = plan.nodes().size() > 2;
        if (hasQuorum && plan.nodes().get(0).hasFencing() && dice.chance(0.8)) {
            return false;
        }
        for (int i = 0; i < TRIES; i++) {
            moments.add(
                    at(at + i * RETRY, hasQuorum ? new Act.ConfirmDead(old, dice.chance(0.5)) : new Act.ForceQuorum()));
        }
        return true;
    }

    /** A boot takes too long to be aimed, so the host boots without its network. Returns when it is up. */
    private long returnAtAStep(NodeId old, long at) {
        moments.add(at(at, new Act.Power(old, true), new Act.Network(old, false)));
        List<Scenario.Moment> then = new ArrayList<>(List.of(at(delay(), new Act.Network(old, true))));
        boolean racesTheWrite = dice.chance(0.3);
        if (racesTheWrite) {
            Duration length = Duration.ofNanos(dice.between(SECOND, 3 * SECOND));
            chance.nodes().forEach(node -> then.add(at(0, new Act.FreezeBefore(node, Machine.Step.WRITE, length))));
        }
        moments.add(at(
                at + LONGEST_BOOT, new Act.Ambush(racesTheWrite ? Point.REPLICA_REQUESTED : any(OF_FAILOVER), then)));
        return at + LONGEST_BOOT;
    }

    private long returnAtAnyTime(NodeId old, long dies, long askedAt) {
        if (dice.chance(0.15)) {
            moments.add(at(dice.between(dies, askedAt + RETRY), new Act.Power(old, true)));
        } else if (dice.chance(0.6)) {
            moments.add(at(askedAt, new Act.Ambush(any(OF_FAILOVER), List.of(at(delay(), new Act.Power(old, true))))));
        }
        return askedAt;
    }

    private Act failover(NodeId old) {
        return dice.chance(0.8)
                ? new Act.FailOverReplicas(List.of(), Optional.of(old))
                : new Act.FailOverReplicas(List.of(chance.vm()), Optional.empty());
    }

    private void aimAt(List<Point> points, NodeId target, long at) {
        for (long left = dice.between(1, 3); left > 0; left--) {
            moments.add(at(
                    at, new Act.Ambush(any(points), trouble(dice.chance(0.5) ? target : chance.node(), delay()))));
        }
    }

    private List<Scenario.Moment> trouble(NodeId node, long at) {
        return switch (dice.below(10)) {
            // The operation's number is not known yet, so these are the likely ones.
            case 0 ->
                Stream.of("1-1", "1-2", "2-1", "3-1")
                        .map(id -> at(at, new Act.CancelOperation(id)))
                        .toList();
            case 1 -> List.of(at(at, new Act.Backup(chance.vm(), Duration.ofNanos(chance.length()), false)));
            default -> new Acts(chance).of(any(AIMED), node, at);
        };
    }

    private long delay() {
        return dice.between(0, dice.chance(0.6) ? 5 * MILLI : 1_500 * MILLI);
    }

    private <T> T any(List<T> choices) {
        return choices.get(dice.below(choices.size()));
    }
}
