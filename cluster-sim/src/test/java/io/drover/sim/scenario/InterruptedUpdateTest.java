package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Interrupts a rolling update in each step with each ordinary event. No VM may be down for more than a minute longer than
 * after the same event without the update, except while the only usable host reboots.
 */
class InterruptedUpdateTest {
    private static final long SEED = Long.getLong("drover.update.seed", 1);
    private static final Map<Case, Map<VmId, Duration>> WITHOUT_UPDATE = new ConcurrentHashMap<>();

    /** An event in a cluster of so many hosts. It hits host 1, which is updated first, or host 2. */
    record Case(int hosts, UpdateInterruption event, int host) {
        /** The seed varies, and with it the coordinator. */
        UpdateTrial newHistory() {
            return new UpdateTrial(hosts, SEED + event.name().hashCode());
        }
    }

    static List<Arguments> matrix() {
        List<Arguments> all = new ArrayList<>();
        for (int hosts = 2; hosts <= 3; hosts++) {
            for (UpdateInterruption event : UpdateInterruption.values()) {
                for (UpdateTrial.Step step : UpdateTrial.Step.values()) {
                    all.add(Arguments.of(hosts, event, 1, step));
                    if (!event.isClusterWide()) {
                        all.add(Arguments.of(hosts, event, 2, step));
                    }
                }
            }
        }
        return all;
    }

    @ParameterizedTest
    @MethodSource("matrix")
    @Tag("search")
    @Execution(ExecutionMode.CONCURRENT)
    void everyEventInEveryStep(int hosts, UpdateInterruption event, int host, UpdateTrial.Step step) {
        compare(new Case(hosts, event, host), step);
    }

    @ParameterizedTest
    @CsvSource({
        "2, HOST_DIES, 2, UPDATING",
        "2, CLUSTER_STOP, 1, UPDATING",
        "2, GUEST_CRASH, 1, DRAINING",
        "2, FILE_SERVER_RESTART, 1, FAILING_BACK",
        "2, BACKUP_THAT_SAVES, 2, BOOTED",
        "2, BACKUP_THAT_SAVES, 1, DRAINING",
        "3, BACKUP_THAT_SAVES, 1, DRAINING",
        "3, DISARM, 1, DRAINING",
        "3, MOVE_BY_HAND, 2, SHUTTING_DOWN",
        "3, HOST_DIES, 2, OFF",
        "3, AGENT_CRASH, 1, UPDATING"
    })
    void selectedEvents(int hosts, UpdateInterruption event, int host, UpdateTrial.Step step) {
        compare(new Case(hosts, event, host), step);
    }

    static void compare(Case given, UpdateTrial.Step step) {
        Map<VmId, Duration> without =
                WITHOUT_UPDATE.computeIfAbsent(given, _ -> given.newHistory().interrupt(given.event(), given.host()));
        UpdateTrial history = given.newHistory();
        history.updateUntil(step);

        Map<VmId, Duration> with = history.interrupt(given.event(), given.host());

        without.forEach((vm, downtime) -> assertThat(with.get(vm))
                .as(() -> history.journal() + "downtime of " + vm)
                .isLessThanOrEqualTo(downtime.plusMinutes(1)));
        assertThat(history.run().pending())
                .as(() ->
                        history.journal() + "hosts left after " + history.run().failed())
                .isEmpty();
    }
}
