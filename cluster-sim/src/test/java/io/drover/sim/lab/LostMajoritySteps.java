package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.drover.sim.hyperv.storage.Tick;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Most hosts go, at once or in turn. Outages that no coordinator has seen appear in {@code drover uptime} afterwards. */
interface LostMajoritySteps extends OnJoinedHosts {
    /** A guest also writes nothing while it boots, and a busy host notices changes late. */
    double TOLERANCE_SECONDS = 10;

    @Test
    @Tag("long")
    @Order(9)
    default void theLastHostIsForcedToGoOnAndTheOthersFollowIt() throws Exception {
        HypervCluster cluster = cluster();
        hosts().place(DB, "node1");
        hosts().place(WEB, "node2");
        assertThat(cluster.tryRun("quorum force --reason early --yes").all())
                .contains("exit code 3", "a majority of the voters answers");
        long restarts = restarts(DB);
        int ticks = ticks(DB).size();

        hosts().cutPower("node2");
        hosts().cutPower("node3");
        cluster.until(() ->
                assertThat(cluster.report("states")).anyMatch(line -> line.matches("HV1 (PAUSED|SAVED) .* " + DB)));
        cluster.until(() -> assertThat(cluster.run("quorum force --reason unplugged --dry-run --timeout=10s"))
                .contains("ZooKeeper to continue without"));
        assertThat(cluster.tryRun("quorum force --reason unplugged").all())
                .contains("exit code 2", "needs confirmation");
        procedure("troubleshooting: Force quorum").follow();

        cluster.awaitRunning(DB, "node1");
        cluster.awaitRunning(WEB, "node1");
        assertThat(cluster.status()).contains("quorum is forced");
        assertThat(cluster.run("events --limit 200"))
                .contains("is forced to continue without", "the quorum was forced by");

        hosts().makeWhole();

        cluster.until(
                () -> assertThat(cluster.status()).contains("3 of 3 answer").doesNotContain("quorum is forced"));
        assertThat(cluster.field(WEB, "node")).isEqualTo("node1");
        awaitOutage(DB, "paused", ticks);
        assertThat(restarts(DB)).isEqualTo(restarts);
    }

    @Test
    @Tag("long")
    @Order(8)
    default void hostsShutDownInTurnWithoutAPauseAndTheLastStartsAlone() throws Exception {
        HypervCluster cluster = cluster();
        hosts().place(DB, "node1");
        hosts().place(WEB, "node3");
        List<Long> restarts = List.of(restarts(DB), restarts(WEB));
        List<String> stateChanges = stateChanges();

        hosts().shutDown("node2");
        // A drained host has no migrations that would give the vote time to move.
        cluster.run("node drain node3 --wait --yes");
        hosts().shutDown("node3");

        Instant renewedAlone = cluster.leaseEnd("node1").plusSeconds(2);
        cluster.until(() -> assertThat(cluster.leaseEnd("node1")).isAfter(renewedAlone));
        cluster.awaitRunning(WEB, "node1");
        assertThat(stateChanges()).isEqualTo(stateChanges);

        hosts().shutDown("node1");
        hosts().start("node1");

        awaitWorking(DB);
        awaitWorking(WEB);
        assertThat(List.of(restarts(DB), restarts(WEB))).isEqualTo(restarts);
        hosts().makeWhole();
    }

    /** It follows the departures only because fewer hosts start sooner. */
    @Test
    @Tag("long")
    @Order(Journey.LAST + 2)
    default void aPowerCutOfAllHostsIsUnplannedDowntime() throws Exception {
        int ticks = ticks(DB).size();
        long restarts = restarts(DB);

        for (String node : hosts().nodes()) {
            hosts().cutPower(node);
        }
        hosts().makeWhole();

        awaitWorking(DB);
        assertThat(restarts(DB)).isEqualTo(restarts + 1);
        awaitOutage(DB, "host_lost", ticks);
        assertThat(cluster().run("incident")).containsPattern("\\d VMs? stopped");
    }

    private List<String> stateChanges() throws IOException, InterruptedException {
        return cluster().report("touches").stream()
                .filter(line -> line.matches("(" + DB + "|" + WEB + ") CALLER RequestStateChange.*"))
                .toList();
    }

    /** Waits until a VM's latest outage is as long as the longest gap in its guest's writes after so many. */
    private void awaitOutage(String vm, String cause, int ticksBefore) {
        double seconds = ticks(vm).stream()
                        .skip(ticksBefore - 1)
                        .map(Tick::at)
                        .gather(Gatherers.windowSliding(2))
                        .mapToLong(pair -> Duration.between(pair.getFirst(), pair.getLast())
                                .toMillis())
                        .max()
                        .orElseThrow()
                / 1000.0;
        cluster()
                .until(() -> assertThat(hosts().json("uptime " + vm).at("/vms/0/outages"))
                        .filteredOn(outage -> !outage.path("planned").asBoolean())
                        .last()
                        .satisfies(outage -> {
                            assertThat(outage.path("cause").asString()).isEqualTo(cause);
                            assertThat(outage.path("length").asDouble()).isCloseTo(seconds, within(TOLERANCE_SECONDS));
                        }));
        assertThat(cluster().run("uptime " + vm + " --csv outages")).contains(",unplanned," + cause + ",");
    }
}
