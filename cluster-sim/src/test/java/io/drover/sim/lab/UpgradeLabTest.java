package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.settings.FeatureLevel;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Upgrades a cluster of an earlier release and downgrades it again, one agent at a time, while a guest is moving. */
@WithClusters
@EnabledIfSystemProperty(named = "drover.released", matches = ".+", disabledReason = "run by deploy/check-upgrade")
class UpgradeLabTest {
    private static final Map<String, String> OLD = Map.of("CLASSPATH", System.getProperty("drover.released", ""));
    private static final Map<String, String> NEW = Map.of();
    private static final List<String> VMS = List.of("vm1", "vm2", "vm3", "moving");

    private Lab lab;

    @BeforeEach
    void startOldCluster(Clusters clusters) {
        // Old releases do not know the initial settings that a short lease needs.
        lab = clusters.lab(OLD, LabNode::setUsualLease, 512, 512, 512);
        lab.awaitVoters();
        // The first release announces no planned stop, so the lease must outlast a restart.
        lab.setLease(Duration.ofMinutes(1));
        for (int i = 0; i < VMS.size(); i++) {
            lab.addGuest(VMS.get(i), "node" + (i % 3 + 1), 32, 4);
        }
        lab.awaitAllUp();
        succeeds(OLD, "config", "set", "failover.quarantineAfter=0", "migrationBandwidth=2MiB");
        succeeds(OLD, "rules", "add", "apart", "separate", "vm1", "vm2");
        succeeds(OLD, "vm", "add", "spare", "--memory", "32MiB", "--state", "off");
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void noGuestRestartsAndNothingIsLost() throws IOException {
        String stored = backup();
        int level = Math.max(FeatureLevel.FIRST, lab.status().getSettings().getFeatureLevel());
        assertThat(level).as("the level of the release").isEqualTo(Integer.getInteger("drover.released.level", level));

        List<ProcessHandle> watchdogs = watchdogs();
        upgrade(level);
        assertThat(watchdogs).as("the old guards").noneMatch(ProcessHandle::isAlive);
        assertThat(backup()).isEqualTo(stored);
        List<OperationRecord> operations = operations();
        watchdogs = watchdogs();
        lab.nodes().forEach(node -> restart(node, OLD));
        assertThat(watchdogs).as("the new guards").noneMatch(ProcessHandle::isAlive);
        assertThat(backup()).isEqualTo(stored);
        assertThat(operations()).containsAll(operations);

        upgrade(level);
        assertThat(lab.drover("upgrade", "status").out())
                .contains("cluster functional level " + level + (level < FeatureLevel.NEWEST ? "; raise it" : ""));
        succeeds(NEW, "upgrade", "commit");
        assertThat(lab.status().getSettings().getFeatureLevel()).isEqualTo(FeatureLevel.NEWEST);
        if (level == FeatureLevel.NEWEST) {
            // The commit has changed nothing, so the way back is still open.
            restart(lab.nodes().get(0), OLD);
            assertThat(backup()).isEqualTo(stored);
        }
        Guests.assertCounting(lab, VMS);
        Guests.assertUnharmed(lab, VMS);
    }

    private List<ProcessHandle> watchdogs() {
        return lab.nodes().stream().map(node -> node.watchdog().orElseThrow()).toList();
    }

    private void upgrade(int level) {
        for (LabNode node : lab.nodes()) {
            // An old coordinator that is at its own newest level answers that nothing has to change.
            String answer = lab.drover("upgrade", "commit").all();
            assertThat(Math.max(FeatureLevel.FIRST, lab.status().getSettings().getFeatureLevel()))
                    .as("the level after a commit before %s is upgraded: %s", node, answer)
                    .isEqualTo(level);
            restart(node, NEW);
        }
    }

    /** Restarts an agent during a migration. Then both versions of the command must work against it. */
    private void restart(LabNode node, Map<String, String> version) {
        long incarnation = incarnation(lab.status(), node);
        succeeds(NEW, "vm", "migrate", "moving");
        node.stopAgent();
        node.startAgent(version);
        lab.awaitStatus(
                node + " is back",
                status -> incarnation(status, node) > incarnation
                        && Statuses.isAllUp(status, 3)
                        && status.getHealth() == ClusterHealth.CLUSTER_HEALTH_HEALTHY
                        && status.getOperationsList().stream().allMatch(OperationRecord::hasFinishedAt));
        succeeds(OLD, "--agents", node.address(), "vm", "migrate", "moving", "--wait");
        succeeds(OLD, "--agents", node.address(), "status", "-o", "json");
        succeeds(NEW, "--agents", node.address(), "events");
    }

    private static long incarnation(GetStatusResponse status, LabNode node) {
        return status.getNodesList().stream()
                .filter(each -> each.getName().equals(node.name()))
                .mapToLong(NodeStatus::getIncarnation)
                .sum();
    }

    /** Leaves out the purpose, which earlier releases keep in the record, but do not show. */
    private List<OperationRecord> operations() {
        return lab.operations().stream()
                .map(operation -> operation.toBuilder().clearPurpose().build())
                .toList();
    }

    private String backup() throws IOException {
        Path file = lab.root().resolve("cluster.backup");
        succeeds(NEW, "backup", file.toString());
        // An upgraded cluster keeps its behaviour where a new one has another default, and its backup then says so.
        return Files.readString(file)
                .replace("settings {\n  key: \"health.emptyOnFault\"\n  value: \"false\"\n}\n", "")
                .replace("settings {\n  key: \"failover.closeHandles\"\n  value: \"false\"\n}\n", "")
                .replaceFirst(", checksum \\p{XDigit}+", "");
    }

    private void succeeds(Map<String, String> version, String... arguments) {
        Map<String, String> environment = new HashMap<>(version);
        environment.put("DROVER_CLIENT_CONFIG", lab.clientFile().toString());
        try (Command command = Command.start(lab.root(), environment, List.of(arguments))) {
            Command.Result result = command.result();
            assertThat(result.code()).as(result.all()).isZero();
        }
    }
}
