package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.MILLI;
import static io.drover.sim.fuzz.Chance.SECOND;
import static io.drover.sim.fuzz.Chance.at;

import io.drover.model.NodeId;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.text.DurationText;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.shell.ClusterPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Lengthens leases and shortens them again, as administrators do for network maintenance. */
final class LeaseLengths {
    private static final Duration USUAL = LeaseTerms.UNSTORED.duration();

    private final Chance chance;
    private final Commands commands;
    private final Dice dice;

    LeaseLengths(Chance chance, Commands commands) {
        this.chance = chance;
        this.commands = commands;
        this.dice = chance.dice();
    }

    /** Lengthens leases and later shortens them. The voters may also change. */
    List<Scenario.Moment> change(long at) {
        Duration longer = Duration.ofSeconds(dice.between(4, 30));
        long back = at + dice.between(5 * SECOND, 40 * SECOND);
        List<Scenario.Moment> all = new ArrayList<>();
        // Derived from the values above, so that other histories keep their random numbers.
        if (longer.toSeconds() % 3 == 0) {
            Optional<Duration> length = Optional.of(Duration.ofMillis((back - at) / MILLI));
            all.add(at(at, new Act.Disarm(length, "work on a switch", Optional.of(longer))));
        } else {
            all.add(at(at, lasting(longer)));
            all.add(at(back, lasting(USUAL)));
        }
        if (dice.chance(0.5)) {
            all.add(at(back + dice.between(0, 5 * SECOND), commands.vote(chance.node(), false)));
            all.add(at(back + dice.between(4 * SECOND, 15 * SECOND), commands.vote(chance.node(), true)));
        }
        return all;
    }

    /**
     * A node holds a long lease from a bare majority, misses the change to shorter leases, and is cut off. One of its
     * voters then loses its disk, and can make up for the lost state only by waiting long enough.
     */
    List<Scenario.Moment> changeUnheard(NodeId holder, long at) {
        List<NodeId> others = new ArrayList<>(chance.nodes()
                .subList(0, ClusterPlan.usualServers(chance.nodes().size())));
        int unasked = others.size() / 2;
        others.remove(holder);
        Duration longer = Duration.ofSeconds(dice.between(25, 50));
        List<Scenario.Moment> all = new ArrayList<>();
        all.add(at(at, lasting(longer)));
        for (NodeId voter : others.subList(0, unasked)) {
            all.add(at(at, new Act.Link(holder, voter, false)));
        }
        // Those voters' promises have expired by then.
        long shorter = at + longer.toNanos() + dice.between(SECOND, 5 * SECOND);
        all.add(at(shorter - dice.between(100 * MILLI, SECOND), new Act.StoreLink(holder, false)));
        all.add(at(shorter, lasting(USUAL)));
        long cut = shorter + dice.between(50 * MILLI, 2 * SECOND);
        NodeId forgetful = others.getLast();
        all.add(at(
                cut,
                new Act.Network(holder, false),
                new Act.ProcessFault(forgetful, Act.ProcessAct.KILL),
                new Act.WipeDisk(forgetful)));
        all.add(at(
                cut + dice.between(100 * MILLI, 3 * SECOND), new Act.ProcessFault(forgetful, Act.ProcessAct.RESTART)));
        all.add(at(
                cut + dice.between(20 * SECOND, 60 * SECOND),
                new Act.Heal(),
                new Act.Network(holder, true),
                new Act.StoreLink(holder, true)));
        return all;
    }

    private static Act lasting(Duration length) {
        return new Act.Configure(new TreeMap<>(Map.of("lease.duration", DurationText.format(length))));
    }
}
