package io.drover.sim.lab;

import static io.drover.sim.lab.ReplicaPair.CHAIN;
import static io.drover.sim.lab.ReplicaPair.copyOn;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.lab.HostLoss.Stage;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** From the alert about a dead host to the return of its VMs. */
interface LostHostSteps extends ReplicaPairSteps {
    HostLoss loss();

    @Test
    @Order(Journey.LAST)
    default void withoutQuorumTheSurvivorPreviewsAFailoverButRefusesIt() throws Exception {
        loss().reach(Stage.HOST_LOST);

        // ZooKeeper serves for a moment after the crash.
        cluster()
                .until(() -> assertThat(pair().says("quorum force --reason unplugged --dry-run --timeout=10s"))
                        .contains("ZooKeeper to continue without"));
        Command.Result refusal = cluster().tryRun("replica failover --node node1 --yes --timeout=3s");
        assertThat(refusal.code()).as(refusal.all()).isEqualTo(4);
        assertThat(refusal.all()).contains("drover quorum force");
        cluster()
                .until(() -> assertThat(pair().says("replica failover --node node1 --dry-run"))
                        .contains("dc", "writes after"));
    }

    @Test
    @Order(Journey.LAST + 1)
    default void withoutQuorumTheSurvivorsWebUiShowsWhatItKnew() throws Exception {
        loss().reach(Stage.HOST_LOST);

        Browser.of(cluster(), "survivor.test.js")
                .passes(
                        "the survivor names the lost host, and shows both hosts with the time of its knowledge",
                        "it shows what a failover would lose before quorum is forced",
                        "it has the VMs and their history");
    }

    @Test
    @Order(Journey.LAST + 2)
    default void withoutQuorumTheSurvivorAsksForADecision() throws Exception {
        loss().reach(Stage.HOST_LOST);

        pair().inbox
                .awaitMessageWith(
                        "CRITICAL", "a decision is needed", "has replicas of app, dc, sql", "drover quorum force");
        assertThat(pair().inbox.messages()).hasSize(1);
        assertThat(cluster().status()).contains("a decision is needed");
    }

    @Test
    @Order(Journey.LAST + 3)
    default void afterAForcedQuorumThePreviewCoversAllLostWrites() throws Exception {
        loss().reach(Stage.QUORUM_FORCED);

        cluster().awaitStatus("node1 is down: a decision is needed for 3 VMs");
        assertThat(cluster().status()).doesNotContain("restarted");
        cluster()
                .until(() -> assertThat(pair().json("replica failover --node node1 --dry-run")
                                .path("replicas"))
                        .hasSameSizeAs(CHAIN)
                        .allSatisfy(this::assertCoversTheLostWrites));
    }

    private void assertCoversTheLostWrites(JsonNode recovery) {
        String vm = recovery.path("vm").asString();
        assertThat(recovery.path("obstacles")).isEmpty();
        assertThat(recovery.path("startAction").asString()).isEqualTo("delayed");
        Instant safeUntil = Instant.parse(recovery.path("safeUntil").asString());
        Instant kept = Instant.parse(
                copyOn("HV2", vm, loss().countersAtLoss()).path("at").asString());
        assertThat(cluster().truth().ticks(ReplicaPair.idOf(vm)))
                .filteredOn(tick -> tick.at().isAfter(kept))
                .as("the lost writes of " + vm)
                .isNotEmpty()
                .allMatch(tick -> tick.at().isAfter(safeUntil));
    }

    @Test
    @Tag("long")
    @Order(Journey.LAST + 4)
    default void theWebUiOffersTheFailoverOnlyToAnAdministrator() throws Exception {
        loss().reach(Stage.QUORUM_FORCED);

        Browser.of(cluster(), "replicas.test.js")
                .passes(
                        "when the host has died, only an administrator is offered the failover",
                        "until the failover is ordered, the VMs stay on their host's card, and none is said to start",
                        "the preview for one VM names the VM that it would wait for");
    }

    @Test
    @Order(Journey.LAST + 5)
    default void oneCommandRecoversTheVmsInOrderAndOneMessageTellsOfIt() throws Exception {
        loss().reach(Stage.FAILED_OVER);

        pair().assertStartedInOrderOn("node2");
        pair().assertRestartsSince(loss().restartsAtLoss(), 1);
        pair().inbox
                .awaitMessageWith(
                        "node1 is down: 3 VMs recovered from replicas\n",
                        "now running on node2: app, dc, sql",
                        "dc may have lost the writes after 2");
        assertThat(pair().inbox.messages())
                .as("the messages beside the one that has asked for a decision")
                .filteredOn(message ->
                        !message.contains("a decision is needed") || message.contains("recovered from replicas"))
                .hasSize(1);
        assertThat(cluster().status()).contains("3 VMs recovered from replicas");
        assertThat(pair().says("incident")).contains("3 VMs stopped", "recovered from replicas", "may be lost");
    }

    @Test
    @Tag("long")
    @Order(Journey.LAST + 6)
    default void theOldHostReturnsAndItsCopiesStayAsItLeftThem() throws Exception {
        loss().reach(Stage.HOST_BACK);

        cluster()
                .until(() -> assertThat(pair().says("status"))
                        .contains("has no replica", "for the steps: drover replica reversal"));
        cluster()
                .until(() -> assertThat(cluster().startActions("HV1", CHAIN))
                        .as("the start actions of the old copies, where 2 means nothing")
                        .containsExactly("2", "2", "2"));
        JsonNode now = pair().counters();
        for (String vm : CHAIN) {
            assertThat(oldCopy(vm, now)).isEqualTo(oldCopy(vm, loss().countersAtLoss()));
            assertThat(loss().touchesSince(vm))
                    .contains("CALLER InitiateFailover")
                    .isSubsetOf("CALLER InitiateFailover", "CALLER RequestStateChange", "CALLER ModifySystemSettings");
        }
        pair().assertNoHarm();
    }

    /** Leaves out how it relates to the other copy, which the failover changes. */
    private static JsonNode oldCopy(String vm, JsonNode counters) {
        return ((ObjectNode) copyOn("HV1", vm, counters)).deepCopy().without(List.of("replication", "lacking"));
    }

    @Test
    @Tag("long")
    @Order(Journey.LAST + 7)
    default void theWebUiTellsOfTheRecoveryAndHasTheScriptsOfTheReversal() throws Exception {
        loss().reach(Stage.HOST_BACK);

        Browser.of(cluster(), "replicas.test.js")
                .passes(
                        "the news says what may be lost",
                        "after the return, a VM's page has the scripts that reverse its replication",
                        "one script for each host reverses all VMs");
    }

    @Test
    @Tag("long")
    @Order(Journey.LAST + 8)
    default void afterTheReversalOneCommandReturnsTheVms() throws Exception {
        loss().reach(Stage.REVERSED);

        cluster().until(() -> assertThat(cluster().status()).doesNotContain("has no replica", "-Reverse"));
        pair().awaitProtected();
        cluster().run("vm migrate dc sql app --to node1 --wait --yes");

        pair().awaitReplicating(CHAIN, _ -> "node1");
        pair().assertRestartsSince(loss().restartsAtLoss(), 2);
    }

    /** A host that shuts down hands its vote over, so the other keeps quorum, as it would with a witness. */
    @Test
    @Tag("long")
    @Order(WITH_MORE_VMS + 100)
    default void theWebUiRecoversTheVmOfAHostOnceItIsConfirmedOff() throws Exception {
        loss().end();
        pair().mend();
        cluster().until(() -> cluster().run("replica test print --dry-run"));
        cluster().shutDown("node2");

        Browser.of(cluster(), "replicas.test.js")
                .passes("nothing can fail over until the power-off is confirmed, and then one click does it");

        assertThat(copyOn("HV1", ReplicaPair.PRINT, pair().counters())
                        .path("state")
                        .asString())
                .isEqualTo("RUNNING");
        assertThat(cluster().truth().doubles()).isEmpty();
    }
}
