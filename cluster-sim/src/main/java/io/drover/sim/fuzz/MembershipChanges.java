package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.MILLI;
import static io.drover.sim.fuzz.Chance.SECOND;
import static io.drover.sim.fuzz.Chance.at;

import io.drover.model.NodeId;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Generates membership changes: VMs are removed and added back, and hosts come and go under node names. */
final class MembershipChanges {
    private final Chance chance;
    private final Commands commands;
    private final Dice dice;

    MembershipChanges(Chance chance, Commands commands) {
        this.chance = chance;
        this.commands = commands;
        this.dice = chance.dice();
    }

    /** Some VMs are added back before every node has seen the removal. Refused requests are retried. */
    List<Scenario.Moment> takeOut(NodeId node, long at) {
        VmSpec vm = chance.spec();
        List<Scenario.Moment> all = new ArrayList<>();
        all.add(at(at, new Act.Remove(vm.id())));
        if (dice.chance(0.6)) {
            all.addAll(cutOff(node, at + dice.between(-5 * SECOND, 5 * SECOND)));
        }
        if (dice.chance(0.2)) {
            all.add(at(at + dice.between(0, 5 * SECOND), new Act.GuestCrash(vm.id())));
        }
        Optional<NodeId> wanted = dice.chance(0.3) ? Optional.of(node) : Optional.empty();
        boolean isRunning = dice.chance(0.8);
        long back = at + (dice.chance(0.4) ? dice.between(100 * MILLI, 2 * SECOND) : chance.length());
        for (int i = 0; i < 3; i++) {
            all.add(at(back, new Act.Add(vm, wanted, isRunning, false)));
            back += dice.between(6 * SECOND, 30 * SECOND);
        }
        return all;
    }

    /** Starts a second agent, often while the first cannot report that it is alive. */
    List<Scenario.Moment> namesake(NodeId node, long at) {
        List<Scenario.Moment> all = new ArrayList<>();
        if (dice.chance(0.6)) {
            all.addAll(cutOff(node, at - dice.between(0, 5 * SECOND)));
        }
        all.add(at(at, new Act.Namesake(node, chance.other(node))));
        return all;
    }

    /** A reinstalled voter has lost its state and must be removed and re-added. Not every operator does that. */
    List<Scenario.Moment> reinstall(NodeId node, long at) {
        List<Scenario.Moment> all = new ArrayList<>();
        all.add(at(at, new Act.Reinstall(node)));
        if (dice.chance(0.5)) {
            long later = at + dice.between(5 * SECOND, 30 * SECOND);
            all.add(at(later, commands.vote(node, false)));
            all.add(at(later + dice.between(5 * SECOND, 15 * SECOND), commands.vote(node, true)));
        }
        return all;
    }

    /** Retries the removal, which is refused until the node is gone and nothing needs it. */
    List<Scenario.Moment> removeNode(NodeId node, long at) {
        List<Scenario.Moment> all = new ArrayList<>();
        all.add(at(at, dice.chance(0.5) ? new Act.Power(node, false) : new Act.Shutdown(node)));
        all.add(at(at + dice.between(0, 5 * SECOND), commands.vote(node, false)));
        long removed = at + dice.between(6 * SECOND, 15 * SECOND);
        for (int i = 0; i < 3; i++) {
            all.add(at(removed, new Act.RemoveNode(node, false)));
            removed += dice.between(3 * SECOND, 10 * SECOND);
        }
        all.add(at(removed, new Act.Power(node, true)));
        return all;
    }

    /** Some hosts return while the operator is still at work. All are switched on once that is over. */
    List<Scenario.Moment> force(NodeId survivor, long at) {
        List<Scenario.Moment> all = new ArrayList<>();
        long forced = at + dice.between(0, 15 * SECOND);
        all.add(at(forced, new Act.ForceQuorum()));
        for (NodeId node : chance.nodes()) {
            if (!node.equals(survivor) && dice.chance(0.8)) {
                all.add(at(at + dice.between(0, 2 * SECOND), new Act.Power(node, false)));
            }
            all.add(at(forced + dice.between(5 * SECOND, 60 * SECOND), new Act.Power(node, true)));
            all.add(at(forced + 120 * SECOND, new Act.Power(node, true)));
        }
        return all;
    }

    /** Cuts a node off from everything, or only from the store. */
    private List<Scenario.Moment> cutOff(NodeId node, long at) {
        return dice.chance(0.5)
                ? chance.pair(at, new Act.Network(node, false), new Act.Network(node, true))
                : chance.pair(at, new Act.StoreLink(node, false), new Act.StoreLink(node, true));
    }
}
