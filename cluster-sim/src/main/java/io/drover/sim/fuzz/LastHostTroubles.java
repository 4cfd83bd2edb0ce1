package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.SECOND;
import static io.drover.sim.fuzz.Chance.at;

import io.drover.model.NodeId;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Generates a cluster that goes on without the host that was the last to shut down. An operator forces the quorum on the
 * replicas' host and fails over. The last host then returns with an ensemble of its own. Times are in nanoseconds.
 */
final class LastHostTroubles {
    private static final long LONGEST_BOOT = 41 * SECOND;
    private static final long LONGEST_SHUTDOWN = 60 * SECOND;
    private static final long RETRY = 10 * SECOND;
    private static final int TRIES = 3;

    private final Dice dice;
    private final List<Scenario.Moment> moments;
    private final NodeId last;
    private final NodeId survivor;
    private final List<NodeId> others;

    LastHostTroubles(Chance chance, Dice dice, List<Scenario.Moment> moments) {
        this.dice = dice;
        this.moments = moments;
        this.last = chance.nodes().get(0);
        this.survivor = chance.nodes().get(1);
        this.others = chance.nodes().subList(2, chance.nodes().size());
    }

    /** Adds the moments, and returns when the faults should end. */
    long generate() {
        return returnOfTheLast(failOver(shutDownInTurn()));
    }

    private long shutDownInTurn() {
        List<NodeId> first = new ArrayList<>(others);
        first.add(dice.below(first.size() + 1), survivor);
        long at = dice.between(8 * SECOND, 20 * SECOND);
        for (NodeId node : first) {
            moments.add(at(at, new Act.Shutdown(node)));
            at += dice.between(15 * SECOND, 40 * SECOND);
        }
        moments.add(at(at, dice.chance(0.7) ? new Act.Shutdown(last) : new Act.Power(last, false)));
        return at + LONGEST_SHUTDOWN;
    }

    private long failOver(long begin) {
        moments.add(at(begin, new Act.Power(survivor, true)));
        others.stream()
                .filter(node -> dice.chance(0.4))
                .forEach(node -> moments.add(at(begin, new Act.Power(node, true))));
        long forcedAt = begin + LONGEST_BOOT;
        moments.add(at(forcedAt, new Act.ForceQuorum(Optional.of(survivor))));
        for (int i = 1; i <= TRIES; i++) {
            moments.add(at(forcedAt + (i + 1) * RETRY, new Act.ConfirmDead(last, false)));
            moments.add(at(forcedAt + (i + 2) * RETRY, new Act.FailOverReplicas(List.of(), Optional.of(last))));
        }
        return forcedAt + (TRIES + 3) * RETRY;
    }

    /** Mostly, a switch port comes up late. Other nodes may be on either side of it. */
    private long returnOfTheLast(long begin) {
        Set<NodeId> cutOff = new HashSet<>(Set.of(last));
        Set<NodeId> rest = new HashSet<>(Set.of(survivor));
        others.forEach(node -> (dice.chance(0.5) ? cutOff : rest).add(node));
        if (dice.chance(0.8)) {
            moments.add(at(begin, new Act.Partition(List.of(cutOff, rest))));
        }
        moments.add(at(begin, new Act.Power(last, true)));
        others.forEach(node -> moments.add(at(begin + dice.between(0, LONGEST_BOOT), new Act.Power(node, true))));
        long end = begin + LONGEST_BOOT + dice.between(0, 60 * SECOND);
        if (dice.chance(0.25)) {
            moments.add(at(
                    end, dice.chance(0.5) ? new Act.Reboot(last) : new Act.ProcessFault(last, Act.ProcessAct.RESTART)));
            end += LONGEST_SHUTDOWN + LONGEST_BOOT;
        }
        return end;
    }
}
