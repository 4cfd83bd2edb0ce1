package io.drover.sim.lab;

import static io.drover.sim.lab.ReplicaPair.CHAIN;
import static io.drover.sim.lab.ReplicaPair.PRINT;
import static io.drover.sim.lab.ReplicaPair.REHEARSAL;
import static io.drover.sim.lab.ReplicaPair.TURN;
import static io.drover.sim.lab.ReplicaPair.VMS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Drains and updates restart replicated VMs on the other host, and lose no write. */
interface PlannedFailoverSteps extends ReplicaPairSteps {
    /** Goes first, because it needs hosts that have not passed the test of a planned failover. */
    @Test
    @Tag("long")
    @Order(1)
    default void theWebUiDrainsAHostByPlannedFailoversAndFailsBack() throws Exception {
        pair().awaitProtected();
        Map<String, Long> restarts = pair().restarts(CHAIN);

        Browser.of(cluster(), "planned-failover.test.js")
                .on("checkDrained", _ -> {
                    awaitWithAllWrites(CHAIN, "node2");
                    pair().assertStartedInOrderOn("node2");
                    pair().assertRestartsSince(restarts, 1);
                })
                .passes(
                        "the preview of a drain is in sight with its button, and advises what works",
                        "a drain moves the VMs, once that is allowed and tested",
                        "that was neither a problem nor a recovery, and the outages were planned",
                        "a VM's page moves it to its replica's host",
                        "VMs that a resume has left away can fail back later");

        awaitWithAllWrites(CHAIN, "node1");
        pair().assertRestartsSince(restarts, 2);
        assertThat(pair().counters().propertyNames())
                .as("the test VM is gone")
                .containsExactlyInAnyOrderElementsOf(VMS);
    }

    @Test
    default void theTestOfAPlannedFailoverHasAPreviewAndRestartsNoService() {
        assertThat(cluster().tryRun(REHEARSAL + " --restart-service --yes").code())
                .isEqualTo(2);
        assertThat(cluster().run(REHEARSAL + " --dry-run")).contains("test a planned failover between node1 and node2");
    }

    @Test
    @Tag("long")
    default void aRollingUpdateRebootsAHostAndSavesTheVmThatMayNotFailOver() throws Exception {
        allowPlannedFailoversExceptOfApp();
        List<String> moved = List.of("dc", "sql");
        Map<String, Long> ofMoved = pair().restarts(moved);
        Map<String, Long> ofOthers = pair().restarts(List.of("app", PRINT));
        pair().inbox.clear();

        cluster().run("rolling-update start --nodes node1 --immovable save --prefer-planned-failover --yes");
        cluster().until(TURN, () -> assertThat(pair().commandLog).content().contains("reboot node1"));
        awaitWithAllWrites(moved, "node2");
        cluster().reboot("node1");
        cluster()
                .until(
                        TURN,
                        () -> assertThat(pair().says("rolling-update status")).contains("node1 Done"));

        assertThat(Files.readAllLines(pair().commandLog)).containsExactly("update node1", "reboot node1");
        pair().awaitProtected();
        awaitWithAllWrites(CHAIN, "node1");
        pair().assertRestartsSince(ofMoved, 2);
        pair().assertRestartsSince(ofOthers, 0);
        pair().inbox.awaitMessageWith("1 host updated");
        assertThat(pair().inbox.messages()).singleElement().asString().doesNotContain("CRITICAL", "WARNING");
    }

    private void allowPlannedFailoversExceptOfApp() {
        pair().awaitProtected();
        // PowerShell writes $true with a capital.
        cluster().run("vm set dc sql plannedFailover=True");
        cluster().run("vm set app plannedFailover=false");
        cluster().until(TURN, () -> {
            if (pair().says("node drain node1 --dry-run").contains(REHEARSAL)) {
                cluster().run(REHEARSAL + " --yes");
            }
            assertThat(pair().says("node drain node1 --dry-run"))
                    .contains("restarts on node2 from its replica; no data is lost");
        });
    }

    /** Waits until VMs run on a node and replicate, and asserts that they have all that their guests have ever written. */
    private void awaitWithAllWrites(List<String> vms, String node) throws Exception {
        pair().awaitReplicating(vms, _ -> node);
        JsonNode counters = pair().counters();
        assertThat(vms)
                .allSatisfy(vm -> assertThat(ReplicaPair.copyOn(HypervCluster.hostOf(node), vm, counters)
                                .path("lacking")
                                .asLong(-1))
                        .isZero());
        pair().assertNoHarm();
    }
}
