package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.SECOND;
import static io.drover.sim.fuzz.Chance.at;

import io.drover.model.update.Immovable;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.scenario.WindowsActs;
import io.drover.sim.shell.ClusterPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** Generates roles that cannot leave their nodes, and troubles aimed at their stop and their return. */
final class PinnedRoles {
    private static final List<Act.Point> POINTS =
            List.of(Act.Point.ROLE_STOPPING, Act.Point.ROLE_OFF, Act.Point.ROLE_STARTING, Act.Point.ROLE_BACK);

    private final Dice dice;
    private final ClusterPlan.Windows windows;

    PinnedRoles(Dice dice, ClusterPlan.Windows windows) {
        this.dice = dice;
        this.windows = windows;
    }

    /**
     * Returns nothing for most histories.
     *
     * @param hasUpdate false if a person is to drain the node instead
     * @param trouble returns one that begins at a virtual time in nanoseconds
     */
    List<Scenario.Moment> moments(boolean hasUpdate, LongFunction<List<Scenario.Moment>> trouble) {
        List<Scenario.Moment> moments = new ArrayList<>();
        if (!dice.chance(0.4)) {
            return moments;
        }
        ClusterPlan.Role first = windows.roles().getFirst();
        windows.roles().stream()
                .filter(role -> role.equals(first) || dice.chance(0.2))
                .forEach(role -> pin(role, moments));
        if (!hasUpdate) {
            Immovable way = List.of(Immovable.values()).get(dice.below(Immovable.values().length));
            moments.add(at(20 * SECOND, new Act.Drain(first.owner(), Optional.empty(), Optional.empty(), false, way)));
        }
        for (long left = dice.between(0, 2); left > 0; left--) {
            long delay = dice.between(0, 5 * SECOND);
            List<Scenario.Moment> then = switch (dice.below(5)) {
                case 0 -> List.of(at(delay, new Act.ProcessFault(first.owner(), Act.ProcessAct.RESTART)));
                // Windows then gives the role to another node while its own reboots.
                case 1 -> List.of(at(delay, new WindowsActs.PossibleOwners(first.id(), List.of())));
                default -> trouble.apply(delay);
            };
            moments.add(at(SECOND, new Act.Ambush(POINTS.get(dice.below(POINTS.size())), then)));
        }
        return moments;
    }

    private void pin(ClusterPlan.Role role, List<Scenario.Moment> moments) {
        moments.add(at(0, new WindowsActs.PossibleOwners(role.id(), List.of(role.owner()))));
        if (dice.chance(0.9)) {
            moments.add(at(9 * SECOND, new Act.SetVm(role.id(), new TreeMap<>(Map.of("stopForMaintenance", "true")))));
        }
        if (dice.chance(0.3)) {
            moments.add(at(SECOND, new Act.SlowShutdown(role.id(), Duration.ofSeconds(dice.between(10, 120)))));
        }
    }
}
