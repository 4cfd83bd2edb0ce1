package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.settings.LeaseTerms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A new Hyper-V cluster whose first host is slow to pause, and serves two calls at once. The invariants of every
 * scenario include that no VM runs twice.
 */
@Execution(ExecutionMode.CONCURRENT)
class SlowPausesTest {
    private static final Optional<NodeId> SLOW_HOST = Optional.of(new NodeId("node1"));
    private static final int OUTAGE_AT = 15;

    /** Without the switch nothing can fail over. The VMs of an isolated host do, unless it is back in time. */
    enum Outage {
        SWITCH,
        ONE_HOST
    }

    record Case(String pause, int vms, boolean agentHangs, int seconds, Outage outage) {}

    static Stream<Case> table() {
        List<Case> all = new ArrayList<>();
        for (String pause : List.of("500ms", "2s", "5s")) {
            for (int vms : List.of(1, 10, 100)) {
                for (boolean agentHangs : List.of(false, true)) {
                    for (int seconds : List.of(12, 15, 30)) {
                        Stream.of(Outage.values())
                                .forEach(outage -> all.add(new Case(pause, vms, agentHangs, seconds, outage)));
                    }
                }
            }
        }
        return all.stream();
    }

    static Stream<Case> slowestOfTable() {
        return table().filter(each -> each.pause.equals("5s") && each.vms < 100 && each.seconds > 12);
    }

    @ParameterizedTest
    @MethodSource("table")
    @Tag("search")
    void noGuestRestartsUnlessItHasFailedOver(Case given) {
        Result result = play(given);

        assertThat(result.broken()).isEmpty();
        assertThat(result.vms().values()).hasSize(given.vms).allSatisfy(vm -> {
            assertThat(vm.state()).isEqualTo("running");
            assertThat(vm.restarts()).isLessThanOrEqualTo(vm.node().equals(SLOW_HOST) ? 0 : 1);
        });
        if (given.outage == Outage.SWITCH) {
            assertThat(result.vms().values()).allMatch(vm -> vm.node().equals(SLOW_HOST));
        }
    }

    @ParameterizedTest
    @MethodSource("slowestOfTable")
    void thatHoldsForTheSlowestPause(Case given) {
        noGuestRestartsUnlessItHasFailedOver(given);
    }

    @ParameterizedTest
    @CsvSource({"false, SWITCH", "true, SWITCH", "false, ONE_HOST", "true, ONE_HOST"})
    void aPauseThatNeverEndsCostsARestartAndNoSplitBrain(boolean agentHangs, Outage outage) {
        Result result = play(new Case("24h", 10, agentHangs, 30, outage));

        assertThat(result.broken()).isEmpty();
        assertThat(result.vms().values())
                .hasSize(10)
                .allMatch(vm -> vm.state().equals("running") && vm.restarts() == 1);
    }

    private static Result play(Case given) {
        String vms = IntStream.rangeClosed(1, given.vms)
                .mapToObj(number -> "  - {name: vm" + number + ", owner: node1, share: data, memory: 128MiB}\n")
                .collect(Collectors.joining());
        int end = OUTAGE_AT + given.seconds;
        String hang = """
              - {at: %ds, process: {node: node1, action: freeze}}
              - {at: %ds, process: {node: node1, action: thaw}}
            """.formatted(OUTAGE_AT, end);
        String text = """
            nodes: {count: 3}
            registrations: true
            atomicSwitchOver: true
            settings: {lease.toleratedInterruption: 10s, lease.pauseBefore: %dms, failover.closeHandles: true}
            vms:
            %s
            timeline:
              - {at: 2s, slowToStop: {node: node1, pause: %s, turnOff: 200ms}}
              - {at: 2s, queueCalls: {node: node1, atOnce: 2, each: 27ms}}
              - {at: %ds, network: %s}
              - {at: %ds, network: %s}
            %s
            until: 3m
            """.formatted(
                        LeaseTerms.HYPERV.pauseBefore().toMillis(),
                        vms,
                        given.pause,
                        OUTAGE_AT,
                        network(given.outage, false),
                        end,
                        network(given.outage, true),
                        given.agentHangs ? hang : "");
        return Play.play(ScenarioReader.read(text, Path.of("slow-pause.yaml")), 0);
    }

    private static String network(Outage outage, boolean isUp) {
        return IntStream.rangeClosed(1, outage == Outage.SWITCH ? 3 : 1)
                .mapToObj(number -> "{node: node" + number + ", up: " + isUp + "}")
                .collect(Collectors.joining(", ", "[", "]"));
    }
}
