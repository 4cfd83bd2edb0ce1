package io.drover.sim.lab;

import static io.drover.sim.lab.QemuCluster.vmOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.RecordKey;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.VmState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Agents, ZooKeeper or a network go away while the leases are still renewed. No guest notices. */
interface QemuKeptLeaseSteps extends QemuSteps {

    @Test
    default void anAgentStopsOnASignalAndTheNextOneAdoptsItsGuest() {
        LabNode node = cluster().others().getLast();
        ProcessHandle guest = node.guest(vmOf(node)).orElseThrow();

        node.agent().destroy();

        assertThat(node.agentExit()).succeedsWithin(Duration.ofSeconds(30));
        assertThat(node.agent().exitValue())
                .as("exit code; 143: ended by SIGTERM")
                .isIn(0, 143);
        assertThat(node.zookeeper()).as("its ZooKeeper server").isEmpty();
        node.startAgent();
        assertNobodyNoticed();
        assertThat(node.guest(vmOf(node))).contains(guest);
    }

    @Test
    default void theWatchdogProcessRenewsForAHungAgentWhoseVmIsShownAsUnmonitored() {
        LabNode node = cluster().others().getLast();
        int logged = node.watchdogLog().length();

        node.freezeAgent();

        cluster().awaitRenewals(Duration.ofSeconds(3));
        assertThat(node.watchdogLog().substring(logged)).contains("the watchdog process renews the lease");
        GetStatusResponse silent = lab().awaitStatus(
                        node + " is isolated, and only its VM is unmonitored",
                        status -> Statuses.node(status, node.name()).getState() == NodeState.NODE_STATE_ISOLATED
                                && status.getVmsList().stream()
                                        .allMatch(vm -> vm.getState()
                                                == (vm.getName().equals(vmOf(node))
                                                        ? VmState.VM_STATE_UNMONITORED
                                                        : VmState.VM_STATE_RUNNING)));
        assertThat(silent.getHealth()).isEqualTo(ClusterHealth.CLUSTER_HEALTH_DEGRADED);
        assertThat(exits(1, "status").out()).contains("Isolated", "Unmonitored");
        lab().reviveNodes();
        assertNobodyNoticed();
    }

    @Test
    default void leasesAreRenewedOverTheSecondNetworkWhileTheFirstIsDown() {
        lab().setCut(true);

        cluster().awaitRenewals(Duration.ofSeconds(4));

        lab().setCut(false);
        assertNobodyNoticed();
    }

    @Test
    @Tag("long")
    default void leasesAreRenewedWithoutZooKeeperEvenIfAnAgentRestarts() {
        LabNode node = cluster().coordinator();
        int logged = node.watchdogLog().length();
        List<ProcessHandle> servers = cluster().servers();
        Signals.send("STOP", servers);
        // By then the sessions would have expired.
        cluster().awaitRenewals(Duration.ofSeconds(5));

        node.killAgent();
        await("the stand-in")
                .atMost(Lab.LIMIT)
                .until(() -> node.watchdogLog().substring(logged).contains("the agent is silent"));
        node.startAgent();

        await("the new agent's own renewals")
                .atMost(Lab.LIMIT)
                .until(() -> node.watchdogLog().substring(logged).contains("the agent is back"));
        cluster().awaitRenewals(Duration.ofSeconds(2));
        // Their agents start them again.
        servers.forEach(ProcessHandle::destroyForcibly);
        lab().awaitVoters();
        assertNobodyNoticed();
    }

    @Test
    @Tag("long")
    default void aNodeThatIsFencedDuringAMigrationRejoinsInTheSameProcess() {
        LabNode node = cluster().others().getFirst();
        ProcessHandle server = node.zookeeper().orElseThrow();
        lab().setBandwidth(QemuMigrationSteps.SLOW);
        done("vm", "migrate", vmOf(node), "--yes");
        cluster().awaitMoving(vmOf(node));

        long fenced = fence(node);
        lab().setBandwidth(0);

        lab().awaitStatus(
                        node + " has rejoined",
                        status -> Statuses.node(status, node.name()).getIncarnation() > fenced);
        lab().awaitAllUp();
        cluster().awaitIdle();
        assertThat(node.agentRuns()).isTrue();
        assertThat(node.zookeeper()).contains(server);
        cluster().assertUnharmed();
    }

    /** Writes what a coordinator would write, and returns the incarnation that it names. */
    private long fence(LabNode node) {
        return lab().zookeeper().withRecords(records -> {
            Versioned<NodeRecord> stored = records.read(RecordKey.of(new NodeId(node.name())))
                    .toCompletableFuture()
                    .join()
                    .orElseThrow();
            NodeRecord fencing = stored.value().withFencing(FencingState.FENCING, "a test");
            assertThat(records.commit(Transaction.ofAgent(new Change.Update<>(stored, fencing))))
                    .succeedsWithin(Lab.LIMIT)
                    .isInstanceOf(CommitOutcome.Committed.class);
            return fencing.incarnation();
        });
    }

    private void assertNobodyNoticed() {
        cluster().awaitRestartedAgents();
        lab().awaitAllUp();
        cluster().assertUnharmed();
        assertThat(cluster().events())
                .noneMatch(event -> event.getText().contains(QemuLostLeaseSteps.PAUSED_BY_AGENT))
                .noneMatch(event -> event.getText().startsWith("is resumed on"));
    }
}
