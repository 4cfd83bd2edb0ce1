package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.codec.PolicyCodec;
import io.drover.model.node.OlderAgents;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.FeatureLevel;
import io.drover.platform.backup.BackupFile;
import io.drover.proto.v1.Backup;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.OperationRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Upgrades a cluster of an earlier release. From the previous release, that goes one agent at a time while a guest is
 * moving, and back. From an older release, all agents are stopped. {@link Release} says how to choose one.
 */
@Journey
@Order(4)
@Needs(Tool.QEMU)
class UpgradeIT {
    private static final Map<String, String> NEW = Map.of();
    private static final List<String> VMS = List.of("vm1", "vm2", "vm3", "moving");

    private Release release;
    private Map<String, String> old;
    private Lab lab;

    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void startOldCluster(Clusters clusters) throws IOException, InterruptedException {
        release = Release.chosen(clusters.folder());
        old = release.environment();
        // Old releases do not know the initial settings that a short lease needs.
        lab = clusters.lab(old, LabNode::setUsualLease, 512, 512, 512);
        lab.awaitVoters();
        // The first release announces no planned stop, so the lease must outlast a restart.
        lab.setLease(Duration.ofMinutes(1));
        for (int i = 0; i < VMS.size(); i++) {
            lab.addGuest(VMS.get(i), "node" + (i % 3 + 1), 32, 4);
        }
        lab.awaitAllUp();
        oldSucceeds("config", "set", "failover.quarantineAfter=0", "migrationBandwidth=2MiB");
        oldSucceeds("rules", "add", "apart", "separate", "vm1", "vm2");
        oldSucceeds("vm", "add", "spare", "--memory", "32MiB", "--state", "off");
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void noGuestRestartsAndNothingIsLost() throws IOException {
        Backup stored = backup();
        int level = Math.max(FeatureLevel.FIRST, lab.status().getSettings().getFeatureLevel());
        assertThat(level)
                .as("the level of the release")
                .isEqualTo(release.level().orElse(level));

        if (level == FeatureLevel.NEWEST
                && !OlderAgents.isTooOld(lab.status().getNodes(0).getVersion())) {
            upgradeAndDowngrade(stored);
        } else {
            upgradeWithAllStopped();
        }

        assertNothingIsLost(stored);
        assertThat(lab.status().getSettings().getFeatureLevel()).isEqualTo(FeatureLevel.NEWEST);
        assertThat(backup().getSettingsMap())
                .containsEntry("failover.closeHandles", "true")
                .containsEntry("health.emptyOnFault", "true");
        lab.succeeds("upgrade", "commit");
        lab.succeeds("vm", "migrate", "moving", "--wait");
        Guests.assertCounting(lab, VMS);
        Guests.assertUnharmed(lab, VMS);
    }

    private void upgradeAndDowngrade(Backup stored) throws IOException {
        restartInTurn(NEW);
        assertNothingIsLost(stored);
        List<OperationRecord> operations = lab.operations();
        restartInTurn(old);
        assertNothingIsLost(stored);
        assertThat(lab.operations()).containsAll(operations);

        // Every mix of the two versions has run by now. This only shows that what the downgrade wrote opens too.
        GetStatusResponse before = lab.status();
        restartAtOnce();
        lab.awaitStatus(
                "all are back",
                status -> isAtRest(status)
                        && lab.nodes().stream()
                                .allMatch(node -> incarnation(status, node) > incarnation(before, node)));
    }

    private void restartAtOnce() {
        lab.nodes().forEach(LabNode::stopAgent);
        lab.nodes().forEach(node -> node.startAgent(NEW));
    }

    private void upgradeWithAllStopped() {
        LabNode first = lab.nodes().get(0);
        first.stopAgent();
        first.startAgent(NEW);
        await().atMost(Lab.LIMIT)
                .untilAsserted(() -> assertThat(Files.readString(first.log()))
                        .contains("does not join", "install release 0.8", "stop all agents"));

        restartAtOnce();

        lab.awaitStatus(
                "the cluster is upgraded",
                status -> status.getSettings().getFeatureLevel() == FeatureLevel.NEWEST && isAtRest(status));
    }

    private static boolean isAtRest(GetStatusResponse status) {
        return Statuses.isAllUp(status, 3)
                && status.getHealth() == ClusterHealth.CLUSTER_HEALTH_HEALTHY
                && status.getOperationsList().stream().allMatch(OperationRecord::hasFinishedAt);
    }

    /** A later release has more settings, and says more about each VM. */
    private void assertNothingIsLost(Backup stored) throws IOException {
        Backup now = backup();
        Map<String, String> chosen = new HashMap<>(stored.getSettingsMap());
        chosen.keySet().retainAll(List.of("failover.quarantineAfter", "migrationBandwidth", "lease.duration"));
        assertThat(now.getSettingsMap()).containsAllEntriesOf(chosen);
        assertThat(chosen).hasSize(3);
        assertThat(rulesOf(now)).isEqualTo(rulesOf(stored));
        assertThat(now.getStoppedVmsList()).containsExactly("spare");
        assertThat(now.getVmsList())
                .zipSatisfy(
                        stored.getVmsList(),
                        (vm, before) -> assertThat(vm.toString().lines())
                                .containsSubsequence(before.toString().lines().toList()));
    }

    /** Decoded, because 0.7.0 leaves out the default scope. */
    private static List<AffinityRule> rulesOf(Backup backup) {
        return backup.getRulesList().stream().map(PolicyCodec::fromProto).toList();
    }

    private void restartInTurn(Map<String, String> version) {
        List<ProcessHandle> watchdogs =
                lab.nodes().stream().map(node -> node.watchdog().orElseThrow()).toList();
        lab.nodes().forEach(node -> restart(node, version));
        assertThat(watchdogs).as("the other version's watchdog processes").noneMatch(ProcessHandle::isAlive);
        oldSucceeds("status", "-o", "json");
    }

    /** Restarts an agent during a migration. Then both versions of the command must work against it. */
    private void restart(LabNode node, Map<String, String> version) {
        long incarnation = incarnation(lab.status(), node);
        lab.succeeds("vm", "migrate", "moving");
        node.stopAgent();
        node.startAgent(version);
        lab.awaitStatus(node + " is back", status -> incarnation(status, node) > incarnation && isAtRest(status));
        oldSucceeds("--agents", node.address(), "vm", "migrate", "moving", "--wait");
        lab.succeeds("--agents", node.address(), "events");
    }

    private static long incarnation(GetStatusResponse status, LabNode node) {
        return status.getNodesList().stream()
                .filter(each -> each.getName().equals(node.name()))
                .mapToLong(NodeStatus::getIncarnation)
                .sum();
    }

    private Backup backup() throws IOException {
        Path file = lab.root().resolve("cluster.backup");
        lab.succeeds("backup", file.toString());
        return BackupFile.read(file);
    }

    private void oldSucceeds(String... arguments) {
        Map<String, String> environment = new HashMap<>(old);
        environment.put("DROVER_CLIENT_CONFIG", lab.clientFile().toString());
        try (Command command = Command.start(lab.root(), environment, List.of(arguments))) {
            Command.Result result = command.result();
            assertThat(result.code()).as(result.all()).isZero();
        }
    }
}
