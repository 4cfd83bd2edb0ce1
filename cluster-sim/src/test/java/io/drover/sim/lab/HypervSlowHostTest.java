package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.model.settings.LeaseTerms;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.storage.GuestTicks;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Self-fencing with the settings of a new cluster, on hosts that serve two calls at once and need two seconds for a pause.
 * Freezing the other nodes stands for a switch that is away. {@code -Ddrover.seed} and {@code -Ddrover.stalls} vary the
 * stalls.
 */
@WithClusters
@Tag("campaign")
@Isolated("it measures time")
class HypervSlowHostTest {
    private static final int VMS = 30;
    private static final long SEED = Long.getLong("drover.seed", 1);
    private static final int STALLS = Integer.getInteger("drover.stalls", 10);
    private static final Duration OUTAGE = Duration.ofSeconds(15);
    private static final Duration TIME_TO_PAUSE = LeaseTerms.HYPERV.timeToPause(VMS);

    /** Longer than a process that has just woken needs to act on what it saw before. */
    private static final Duration AFTERMATH = Duration.ofSeconds(5);

    private HypervCluster cluster;

    /** A signal, timed from the end of the lease. */
    private record Signal(Duration at, String name, String target, List<ProcessHandle> processes) {
        @Override
        public String toString() {
            return name + " " + target + " at " + at.toMillis() + " ms";
        }
    }

    @BeforeEach
    void fillOneHost(Clusters clusters) throws Exception {
        cluster = clusters.closeLater(
                new HypervCluster(clusters.folder(), Map.of("DROVER_SIM_EXPECTED_VMS", Integer.toString(VMS))));
        cluster.up(0);
        for (int i = 0; i < VMS; i++) {
            cluster.create("vm" + i, "node1", "&recovers=false");
        }
        cluster.awaitUnclustered("vm" + (VMS - 1), "node1");
        cluster.run("vm add --all --protection highly-available --yes --timeout 3m");
        cluster.control("queue?calls=2&ms=27");
        cluster.control("pause-time?ms=2000");
        awaitAllRunning();
    }

    @Test
    @Timeout(600)
    void allGuestsResumeWithTheirMemoryAfterTheSwitchWasAwayForFifteenSeconds() throws Exception {
        List<ProcessHandle> others = processesBesides("node1");

        Signals.send("STOP", others);
        Waits.pass(OUTAGE);
        List<String> states = cluster.report("states");
        Signals.send("CONT", others);

        assertThat(states).as("the outage is long enough for a pause").anyMatch(line -> line.contains(" PAUS"));
        awaitLastingRecovery("after the outage");
        GuestTicks truth = cluster.truth();
        assertThat(truth.vms())
                .as(cluster.log("node1"))
                .hasSize(VMS)
                .allMatch(vm -> truth.restarts(vm) == 0, "was not restarted");
    }

    @Test
    @Timeout(1800)
    void noVmStaysOffOrRunsTwiceHoweverAgentAndWatchdogStall() throws Exception {
        SplittableRandom random = new SplittableRandom(SEED);
        for (int stall = 1; stall <= STALLS; stall++) {
            String node = fullestNode();
            List<ProcessHandle> others = processesBesides(node);
            List<Signal> signals = new ArrayList<>(stall(random, "agent", cluster.agent(node)));
            signals.addAll(stall(random, "guard", cluster.service(node, "guard").orElseThrow()));
            signals.add(new Signal(Duration.ofMillis(random.nextLong(-3000, 3000)), "CONT", "the others", others));
            signals.sort(Comparator.comparing(Signal::at));

            Signals.send("STOP", others);
            Instant leaseEnd = awaitLastSeconds(node);
            for (Signal signal : signals) {
                Duration left = Duration.between(Instant.now(), leaseEnd.plus(signal.at()));
                Waits.pass(left.isNegative() ? Duration.ZERO : left);
                Signals.send(signal.name(), signal.processes());
            }

            awaitLastingRecovery("seed " + SEED + ", stall " + stall + " of " + node + ": " + signals);
        }
    }

    /** Freezes a process between shortly before the pause and shortly after the deadline, for up to ten seconds. */
    private static List<Signal> stall(SplittableRandom random, String name, ProcessHandle process) {
        Duration begins = Duration.ofMillis(random.nextLong(-TIME_TO_PAUSE.toMillis() - 500, 500));
        return List.of(
                new Signal(begins, "STOP", name, List.of(process)),
                new Signal(begins.plusMillis(random.nextLong(500, 10_000)), "CONT", name, List.of(process)));
    }

    /** Returns the end of a node's lease, a second before its pause begins. */
    private Instant awaitLastSeconds(String node) {
        return await("the lease to run out")
                .atMost(Lab.LIMIT)
                .ignoreException(NoSuchElementException.class)
                .until(
                        () -> cluster.leaseEnd(node),
                        end -> end.minus(TIME_TO_PAUSE).minusSeconds(1).isBefore(Instant.now()));
    }

    private String fullestNode() throws Exception {
        Map<String, Long> byHost = running().stream()
                .collect(Collectors.groupingBy(line -> line.substring(0, line.indexOf(' ')), Collectors.counting()));
        return HypervCluster.NODES.stream()
                .max(Comparator.comparing(node -> byHost.getOrDefault(HypervCluster.hostOf(node), 0L)))
                .orElseThrow();
    }

    private List<ProcessHandle> processesBesides(String node) throws IOException {
        List<ProcessHandle> others = new ArrayList<>();
        for (String each : HypervCluster.NODES) {
            if (!each.equals(node)) {
                others.addAll(cluster.processes(each));
            }
        }
        return others;
    }

    /** A late turn-off would come only after the VMs run again. */
    private void awaitLastingRecovery(String when) {
        try {
            awaitAllRunning();
            long restarts = restarts();
            Waits.pass(AFTERMATH);
            awaitAllRunning();
            assertThat(restarts()).as("restarts under a valid lease").isEqualTo(restarts);
            assertThat(cluster.truth().doubles()).isEmpty();
        } catch (AssertionError e) {
            throw new AssertionError(when + ": " + e.getMessage(), e);
        }
    }

    private long restarts() {
        GuestTicks truth = cluster.truth();
        return truth.vms().stream().mapToLong(truth::restarts).sum();
    }

    /** Also waits for a new tick of each guest, because only that shows whether it was restarted. */
    private void awaitAllRunning() {
        cluster.awaitAllUp();
        cluster.until(() -> {
            assertThat(running()).hasSize(VMS);
            assertThat(cluster.vms())
                    .hasSize(VMS)
                    .allMatch(vm -> vm.path("state").asString().equals("Running"));
        });
        GuestTicks before = cluster.truth();
        cluster.until(() -> {
            GuestTicks now = cluster.truth();
            assertThat(now.vms())
                    .hasSize(VMS)
                    .allMatch(vm -> now.ticks(vm).size() > before.ticks(vm).size(), "executes");
        });
    }

    private List<String> running() throws IOException, InterruptedException {
        return cluster.report("states").stream()
                .filter(line -> line.contains(" " + EnabledState.RUNNING + " "))
                .toList();
    }
}
