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
import io.drover.sim.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Generates operator commands, including badly timed ones. */
final class Commands {
    private static final int VOTERS_MOST = 5;

    private final Chance chance;
    private final Dice dice;
    private int votersToSpare;

    Commands(Chance chance) {
        this.chance = chance;
        this.dice = chance.dice();
        int most = Math.min(VOTERS_MOST, chance.nodes().size());
        // With an even number of nodes, one does not vote.
        this.votersToSpare = most - (most % 2 == 0 ? 1 : 0) - 2;
    }

    List<Scenario.Moment> of(Trouble trouble, NodeId node, long at) {
        VmId vm = chance.vm();
        return switch (trouble) {
            case GUEST_CRASH -> List.of(at(at, dice.chance(0.3) ? new Act.GuestShutdown(vm) : new Act.GuestCrash(vm)));
            case GUEST_HANG ->
                List.of(at(at, new Act.SetVm(vm, setting("resetAfter", dice.between(0, 30))), new Act.GuestHang(vm)));
            case ILLNESS -> illness(node, at);
            case MIGRATE -> migrate(vm, node, at);
            case DRAIN -> drain(node, at);
            case START_STOP -> chance.pair(at, new Act.Stop(vm, dice.chance(0.5)), new Act.Start(vm));
            case FENCE -> fence(node, at);
            case VOTE -> List.of(at(at, vote(node, dice.chance(0.5))));
            case DISARM -> chance.pair(at, new Act.Disarm(Optional.empty(), "a test"), new Act.Arm());
            default -> throw new AssertionError("nothing that happens at a moment: " + trouble);
        };
    }

    private List<Scenario.Moment> illness(NodeId node, long at) {
        HealthLevel[] levels = {HealthLevel.WARNING, HealthLevel.CRITICAL, HealthLevel.FATAL};
        Act deadline = new Act.Configure(setting("health.restartAfter", dice.chance(0.5) ? 0 : dice.between(1, 10)));
        List<Scenario.Moment> all = new ArrayList<>(List.of(at(at, deadline)));
        all.addAll(chance.pair(
                at, new Act.Probe(node, levels[dice.below(levels.length)]), new Act.Probe(node, HealthLevel.HEALTHY)));
        return all;
    }

    private static SortedMap<String, String> setting(String name, long seconds) {
        return new TreeMap<>(Map.of(name, seconds + "s"));
    }

    List<Scenario.Moment> migrate(VmId vm, NodeId node, long at) {
        MoveKind[] kinds = {MoveKind.LIVE, MoveKind.LIVE, MoveKind.RESTART, MoveKind.QUICK};
        Optional<NodeId> to = dice.chance(0.7) ? Optional.of(node) : Optional.empty();
        Act move = new Act.Migrate(vm, to, kinds[dice.below(kinds.length)]);
        return dice.chance(0.15)
                ? List.of(at(at, move), at(at + dice.between(10 * MILLI, 4 * SECOND), new Act.Cancel(vm)))
                : List.of(at(at, move));
    }

    private List<Scenario.Moment> drain(NodeId node, long at) {
        if (dice.chance(0.2)) {
            return List.of(at(at, new Act.Evacuate(node)));
        }
        Optional<Duration> deadline =
                dice.chance(0.2) ? Optional.of(Duration.ofSeconds(dice.between(2, 30))) : Optional.empty();
        FailbackMode[] modes = FailbackMode.values();
        return chance.pair(
                at,
                new Act.Drain(node, Optional.empty(), deadline, dice.chance(0.3), Immovable.FAIL),
                new Act.Resume(node, modes[dice.below(modes.length)]));
    }

    private List<Scenario.Moment> fence(NodeId node, long at) {
        if (dice.chance(0.5)) {
            return List.of(at(at, new Act.Fence(node)));
        }
        // The operator confirms after checking that the host has no power.
        List<Scenario.Moment> all = new ArrayList<>();
        all.add(at(at, new Act.Power(node, false)));
        all.add(at(at + dice.between(100 * MILLI, 3 * SECOND), new Act.ConfirmDead(node, false)));
        all.add(at(at + 40 * SECOND, new Act.Power(node, true)));
        return Collections.unmodifiableList(all);
    }

    /** Keeps two voters, because the design does not tolerate losing the disk of a sole voter. */
    Act vote(NodeId node, boolean isVoter) {
        if (!isVoter && votersToSpare == 0) {
            return new Act.Vote(node, true, false);
        }
        votersToSpare -= isVoter ? 0 : 1;
        return new Act.Vote(node, isVoter, false);
    }

    /** Picks the source at random, because the VM's location at that time is not known yet. */
    List<Scenario.Moment> severedMove(NodeId target, long at) {
        NodeId source = chance.other(target);
        Act.Point[] points = {Act.Point.MIGRATING, Act.Point.ARRIVED, Act.Point.PAUSED, Act.Point.EXECUTES};
        long dies = dice.between(0, 300 * MILLI);
        Act ambush = new Act.Ambush(
                points[dice.below(points.length)],
                List.of(
                        at(0, new Act.StoreLink(target, false)),
                        at(dies, new Act.Power(source, false)),
                        at(dies + dice.between(6 * SECOND, 25 * SECOND), new Act.StoreLink(target, true)),
                        at(dies + dice.between(20 * SECOND, 40 * SECOND), new Act.Power(source, true))));
        return List.of(
                at(at, ambush), at(at + MILLI, new Act.Migrate(chance.vm(), Optional.of(target), MoveKind.LIVE)));
    }
}
