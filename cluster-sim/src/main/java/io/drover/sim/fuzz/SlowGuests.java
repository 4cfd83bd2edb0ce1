package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.SECOND;
import static io.drover.sim.fuzz.Chance.at;

import io.drover.model.VmId;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Generates shutdowns and migrations of realistic length. Times are in nanoseconds. */
record SlowGuests(Chance chance) {
    /** How long a history has to go on for {@link #largeMigration}. */
    static final long LARGE_MIGRATION = 2_000 * SECOND;

    /** Gives every guest its times, and stops some of them. */
    List<Scenario.Moment> until(long end) {
        Dice dice = chance.dice();
        List<Scenario.Moment> all = new ArrayList<>();
        for (VmSpec vm : chance.vms()) {
            boolean installsUpdates = dice.chance(0.5);
            all.add(at(
                    SECOND,
                    new Act.SlowShutdown(
                            vm.id(),
                            Duration.ofSeconds(installsUpdates ? dice.between(130, 600) : dice.between(10, 60))),
                    new Act.SlowMigration(vm.id(), Duration.ofSeconds(dice.between(10, 90)))));
            if (dice.chance(0.4)) {
                all.add(at(dice.between(5 * SECOND, end / 2), new Act.Stop(vm.id(), false)));
            }
        }
        return all;
    }

    /** Migrates a VM as if it had 200 GiB, and the link 1 Gbit/s. */
    Scenario.Moment largeMigration(long time) {
        VmId vm = chance.vm();
        return at(
                time,
                new Act.SlowMigration(vm, Duration.ofMinutes(32)),
                new Act.Migrate(vm, Optional.empty(), MoveKind.LIVE));
    }
}
