package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.storage.Tick;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two hosts with local disks and no witness. As in an installed cluster, each has a vote and a ZooKeeper server. */
@WithClusters
class HypervReplicaFailoverTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Each tier starts after the first VM of the one before it. That is the reverse of the order of their names. */
    private static final List<List<String>> TIERS = List.of(
            List.of("dc1", "dc2"), List.of("db1", "db2", "db3"), List.of("app1", "app2", "app3", "app4", "app5"));

    private static final List<String> VMS = TIERS.stream().flatMap(List::stream).toList();

    private HypervCluster cluster;

    @Test
    @Timeout(900)
    void oneCommandRecoversTheVmsOfADeadHost(Clusters clusters) throws Exception {
        cluster = clusters.hyperv(0, Duration.ofSeconds(15), "--nodes", "2");
        replicate();
        aTestLeavesNothingBehind();
        cluster.until(() -> assertThat(cluster.vms().findValues("safeUntil")).hasSameSizeAs(VMS));

        cluster.until(
                () -> assertThat(cluster.vms().findValuesAsText("startAction")).containsOnly("delayed"));
        cluster.crash("node1");
        forceQuorum();
        JsonNode atDeath = counters();

        cluster.until(() -> theLossIsWithinThePreview(atDeath));
        allStartInOrderWithinAMinute();
        theOldHostReturns();
        theNewCopiesRunAfterAReboot();
        nothingWasDestroyed(atDeath);
        reversingClearsTheProblem();
    }

    /** Every setting has its default. Two voters are too few for prepareReplica. */
    private void replicate() throws Exception {
        for (String vm : VMS) {
            cluster.create(vm, "node1", "&folder=D:\\vms\\" + vm);
            cluster.control("vm/copy?as=replica&to=hv2&seconds=30&vm=" + vm);
            cluster.control("vm/replication?host=hv2&do=connect&vm=" + vm);
        }
        VMS.forEach(vm -> cluster.awaitUnclustered(vm, "node1"));
        cluster.run("vm add --all");
        for (int tier = 1; tier < TIERS.size(); tier++) {
            for (String vm : TIERS.get(tier)) {
                cluster.run(
                        "vm set " + vm + " startAfter=" + TIERS.get(tier - 1).get(0));
            }
        }
        cluster.awaitStatus("(?s)2 of 2 answer.*10 Running");
        assertThat(cluster.tryRun("vm set dc1 prepareReplica=true").code()).isEqualTo(3);
    }

    private void aTestLeavesNothingBehind() throws Exception {
        cluster.until(() -> cluster.run("replica test db1 --dry-run"));

        cluster.run("replica test db1 --wait --yes");

        assertThat(counters().fieldNames()).toIterable().containsExactlyInAnyOrderElementsOf(VMS);
        assertThat(cluster.truth().vms()).as("the guests that have run").hasSize(VMS.size() + 1);
        assertThat(cluster.vms().findValues("lastTest"))
                .singleElement()
                .matches(test -> test.path("passed").asBoolean());
        assertThat(cluster.tryRun("replica failover --node node1 --yes").code())
                .as("while the host is up")
                .isEqualTo(3);
    }

    private void forceQuorum() throws Exception {
        // ZooKeeper serves for a moment after the crash.
        await().atMost(Lab.LIMIT)
                .untilAsserted(
                        () -> assertThat(cluster.tryRun("quorum force --reason unplugged --dry-run --timeout=10s")
                                        .all())
                                .contains("ZooKeeper to continue without"));
        var refusal = cluster.tryRun("replica failover --node node1 --yes --timeout=10s");
        assertThat(refusal.code()).as(refusal.all()).isEqualTo(4);
        assertThat(refusal.all()).contains("drover quorum force");
        // On a busy machine, the server restarts so slowly that the command asks to be run again.
        cluster.until(Duration.ofMinutes(3), () -> cluster.run("quorum force --reason unplugged --yes --timeout=2m"));
    }

    private void theLossIsWithinThePreview(JsonNode counters) throws IOException {
        JsonNode preview = JSON.readTree(
                        cluster.succeeds("replica", "failover", "--node", "node1", "--dry-run", "-o", "json")
                                .out())
                .path("replicas");

        assertThat(preview).hasSameSizeAs(VMS).allSatisfy(recovery -> {
            String vm = recovery.path("vm").asText();
            long kept = copyOn("HV2", vm, counters).path("counter").asLong();
            assertThat(recovery.path("obstacles")).isEmpty();
            assertThat(recovery.path("startAction").asText()).isEqualTo("delayed");
            Instant safeUntil = Instant.parse(recovery.path("safeUntil").asText());
            assertThat(ticks(vm))
                    .filteredOn(tick -> tick.counter() > kept)
                    .as("the lost writes of " + vm)
                    .isNotEmpty()
                    .allMatch(tick -> tick.at().isAfter(safeUntil));
        });
    }

    private void allStartInOrderWithinAMinute() throws Exception {
        Instant begun = Instant.now();
        cluster.run("replica failover --node node1 --yes --wait");
        Duration took = Duration.between(begun, Instant.now());
        System.out.println("ten VMs ran on their replicas after " + took.toMillis() + " ms");

        assertThat(took).isLessThan(Duration.ofMinutes(1));
        Map<String, Instant> started = cluster.report("states").stream()
                .filter(line -> line.startsWith("HV2 RUNNING "))
                .map(line -> line.split(" ", -1))
                .collect(Collectors.toMap(words -> words[3], words -> Instant.parse(words[2])));
        assertThat(started).containsOnlyKeys(VMS);
        for (int tier = 1; tier < TIERS.size(); tier++) {
            Instant needed = started.get(TIERS.get(tier - 1).get(0));
            TIERS.get(tier).forEach(vm -> assertThat(started.get(vm)).as(vm).isAfter(needed));
        }
        VMS.forEach(vm -> cluster.awaitTruth(vm, "restarts 1 hosts HV1>HV2"));
    }

    private void theOldHostReturns() throws Exception {
        cluster.revive("node1");
        cluster.awaitStatus("(?s)2 of 2 answer.*nodes +2: 2 Up");
        cluster.awaitStatus("has no replica");
        cluster.until(() -> assertThat(JSON.readTree(cluster.report("vms").get(0))
                        .path("HV1")
                        .findValuesAsText("AutomaticStartupAction"))
                .as("the start actions of the old copies")
                .hasSameSizeAs(VMS)
                .containsOnly("2"));

        cluster.until(() -> assertThat(cluster.status().replaceAll("\\s+", " "))
                .contains("for the steps: drover replica reversal"));
    }

    private void theNewCopiesRunAfterAReboot() throws Exception {
        cluster.crash("node2");
        cluster.revive("node2");

        VMS.forEach(vm -> cluster.awaitTruth(vm, "restarts 2 hosts HV1>HV2"));
    }

    /** The old copies are as their host left them. This must be checked before the reversal overwrites them. */
    private void nothingWasDestroyed(JsonNode atDeath) throws Exception {
        JsonNode now = counters();
        for (String vm : VMS) {
            assertThat(stateAndDisk(copyOn("HV1", vm, now))).isEqualTo(stateAndDisk(copyOn("HV1", vm, atDeath)));
            assertThat(cluster.touches(vm))
                    .filteredOn(touch -> !touch.startsWith("- Test "))
                    .contains("CALLER InitiateFailover 1")
                    .allMatch(
                            touch -> touch.matches(
                                    "CALLER (InitiateFailover|TestReplicaSystem|RequestStateChange|ModifySystemSettings) \\d+"));
        }
        assertThat(cluster.report("truth")).noneMatch(line -> line.startsWith("LOST") || line.startsWith("DOUBLE"));
    }

    private void reversingClearsTheProblem() throws Exception {
        for (String vm : VMS) {
            cluster.control("vm/replication?host=hv2&do=reverse&vm=" + vm);
        }

        cluster.until(
                () -> assertThat(cluster.status()).contains("10 Running").doesNotContain("has no replica", "-Reverse"));
        cluster.until(() -> assertThat(cluster.vms().findValues("replicaRecovery"))
                .hasSameSizeAs(VMS)
                .allMatch(recovery -> recovery.path("target").asText().equals("node1")
                        && recovery.path("obstacles").isEmpty()));
    }

    private List<Tick> ticks(String vm) {
        return cluster.truth().ticks(EmulatedHosts.spec(vm).id());
    }

    private JsonNode counters() throws Exception {
        return JSON.readTree(cluster.report("counters").get(0));
    }

    /** Leaves out how a copy relates to the other one, which the failover changes. */
    private static JsonNode stateAndDisk(JsonNode copy) {
        return copy.<ObjectNode>deepCopy().without(List.of("replication", "lacking"));
    }

    private static JsonNode copyOn(String host, String vm, JsonNode counters) {
        return counters.path(vm).findParents("host").stream()
                .filter(copy -> copy.path("host").asText().equals(host))
                .findFirst()
                .orElseThrow();
    }
}
