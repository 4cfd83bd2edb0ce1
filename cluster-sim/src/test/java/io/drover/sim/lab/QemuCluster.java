package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.local.guest.SerialLog;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.Setting;
import io.drover.sim.samba.SambaHost;
import io.drover.sim.samba.SambaServer;
import io.drover.sim.samba.SambaSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The cluster of {@link QemuIT}. In its sound state it is healthy, and each node runs the VM with its number.
 *
 * <p>The nodes have a probe, a first network that can be cut, and a second one for leases. Only node2 has update
 * commands, and node3 has half the memory of the others. Each host reaches the files of {@link #ON_SHARE} through Samba.
 */
final class QemuCluster {
    static final List<String> VMS = List.of("vm1", "vm2", "vm3");

    /** The VM that is added just before a host is lost. */
    static final String ON_SHARE = "on-share";

    /** Three steps wait for its end, and a busy machine must not end it in the others. */
    private static final String LEASE = "15s";

    private final SambaServer samba;
    private final Lab lab;
    private final GetConfigResponse soundConfig;

    private Beginning beginning;
    private boolean isBroken;
    private @Nullable QemuHostLoss loss;

    /** The cluster as the current step found it. */
    private record Beginning(
            Instant at, GetStatusResponse status, Map<String, Process> agents, Map<String, SerialLog> guests) {}

    QemuCluster(Clusters clusters) throws IOException {
        Path share = Files.createDirectories(
                new GuestFiles(clusters.folder()).disk(ON_SHARE).getParent());
        samba = clusters.closeLater(
                SambaServer.start(clusters.folder().resolve("samba"), share, 3, SambaSettings.DEFAULT));
        lab = clusters.lab(
                node -> {
                    node.setUsualLease();
                    node.setProbed();
                    node.setProxied();
                    node.setSecondNetwork();
                    node.setMountPrefix(shareOf(node).commandPrefix(share));
                    if (node.number() == 2) {
                        node.setUpdateCommands(clusters.folder());
                    }
                },
                512,
                512,
                256);
        // A process that is blocked in a mount could not be killed.
        clusters.closeLater(() -> samba.hosts().forEach(SambaHost::powerOff));
        // A busy machine is slow to pause a guest and to hear a node, and the steps' faults would add up to a
        // quarantine.
        lab.succeeds("config", "set", "lease.pauseBefore=3s", "failover.suspectAfter=8s", "failover.quarantineAfter=0");
        lab.setSetting("lease.duration", LEASE);
        lab.awaitVoters();
        lab.nodes().forEach(node -> lab.addGuest(vmOf(node), node.name(), 64, 16));
        lab.awaitReady(VMS);
        soundConfig = config();
        beginning = begin();
    }

    /** Returns the VM that a node runs in the sound state. */
    static String vmOf(LabNode node) {
        return "vm" + node.number();
    }

    Lab lab() {
        return lab;
    }

    SambaHost shareOf(LabNode node) {
        return samba.host("HV" + node.number());
    }

    /** Returns the processes of the ZooKeeper servers. */
    List<ProcessHandle> servers() {
        return lab.nodes().stream().map(node -> node.zookeeper().orElseThrow()).toList();
    }

    /** Returns the node that was the coordinator when the step began. */
    LabNode coordinator() {
        return lab.node(beginning.status().getCoordinator());
    }

    /** Returns the other two. The last is never node1, which is asked first and so should not be frozen. */
    List<LabNode> others() {
        return lab.nodesBut(coordinator().name());
    }

    /** Brings the sound state back. A lost host stays lost, because the last steps all look at that one loss. */
    void restore() {
        if (loss != null) {
            return;
        }
        // Each further step would wait for the same thing again.
        assertThat(isBroken).as("an earlier step has left the cluster broken").isFalse();
        isBroken = true;
        lab.setCut(false);
        lab.nodes().forEach(node -> node.setProbe("0", "well"));
        lab.reviveNodes();
        awaitRestartedAgents();
        restoreConfig();
        endRollingUpdateAndSuspension();
        restorePlaces();
        lab.awaitReady(VMS);
        awaitHealthy();
        beginning = begin();
        isBroken = false;
    }

    private Beginning begin() {
        return new Beginning(
                Instant.now(),
                lab.awaitAllUp(),
                lab.nodes().stream().collect(Collectors.toMap(LabNode::name, LabNode::agent)),
                VMS.stream()
                        .collect(Collectors.toMap(vm -> vm, vm -> lab.truth(vm).said())));
    }

    private GetConfigResponse config() {
        return lab.ask(stub -> stub.getConfig(GetConfigRequest.getDefaultInstance()));
    }

    private void restoreConfig() {
        GetConfigResponse config = config();
        config.getRulesList()
                .forEach(rule -> lab.succeeds("rules", "remove", rule.getRule().getName()));
        config.getRacksList().forEach(rack -> lab.succeeds("rack", "remove", rack.getName()));
        Map<String, String> values =
                config.getSettingsList().stream().collect(Collectors.toMap(Setting::getName, Setting::getValue));
        soundConfig.getSettingsList().stream()
                .filter(setting -> !setting.getValue().equals(values.get(setting.getName())))
                .forEach(setting -> lab.setSetting(setting.getName(), setting.getValue()));
    }

    /** Only a step that has failed leaves these behind. A command that finds nothing to do is refused. */
    private void endRollingUpdateAndSuspension() {
        if (lab.status().getHealth() != ClusterHealth.CLUSTER_HEALTH_HEALTHY) {
            var _ = lab.drover("failover", "resume", "--yes");
            var _ = lab.drover("rolling-update", "cancel", "--yes");
            var _ = lab.drover("rolling-update", "dismiss", "node1,node2,node3", "--yes");
        }
    }

    private void restorePlaces() {
        GetStatusResponse left = awaitIdle();
        for (LabNode node : lab.nodes()) {
            if (Statuses.node(left, node.name()).getState() == NodeState.NODE_STATE_PAUSED) {
                lab.succeeds("node", "resume", node.name(), "--failback", "immediate", "--wait", "--yes");
            }
        }
        lab.awaitAllUp();
        GetStatusResponse resumed = awaitIdle();
        for (LabNode node : lab.nodes()) {
            if (!Statuses.on(resumed, node.name()).contains(vmOf(node))) {
                lab.succeeds("vm", "migrate", vmOf(node), "--to", node.name(), "--wait", "--yes");
            }
        }
    }

    /** Waits until no operation runs. */
    @CanIgnoreReturnValue
    GetStatusResponse awaitIdle() {
        return lab.awaitStatus(
                "no operation runs",
                status -> status.getQuorate()
                        && status.getOperationsList().stream().allMatch(OperationRecord::hasFinishedAt));
    }

    void awaitHealthy() {
        lab.awaitStatus("the cluster is healthy", status -> status.getHealth() == ClusterHealth.CLUSTER_HEALTH_HEALTHY);
    }

    /** Waits until each agent that this step has started has joined. For a moment the status still shows its predecessor. */
    void awaitRestartedAgents() {
        List<String> restarted = lab.nodes().stream()
                .filter(node -> !node.agent().equals(beginning.agents().get(node.name())))
                .map(LabNode::name)
                .toList();
        lab.awaitStatus(
                "the new agents of " + restarted + " have joined",
                status -> restarted.stream()
                        .allMatch(name -> Statuses.node(status, name).getIncarnation()
                                > Statuses.node(beginning.status(), name).getIncarnation()));
    }

    /** Waits until a VM is on its way, and some of it has been sent. Returns the target. */
    @CanIgnoreReturnValue
    LabNode awaitMoving(String vm) {
        GetStatusResponse moving = lab.awaitStatus(
                vm + " is on its way",
                status -> Statuses.vm(status, vm).getMove().getBytesSent() > 0);
        return lab.node(Statuses.vm(moving, vm).getMove().getTarget());
    }

    /** Waits until the lease of every node ends so much later than it does now. */
    void awaitRenewals(Duration later) {
        Map<LabNode, Long> ends = lab.nodes().stream().collect(Collectors.toMap(node -> node, QemuCluster::leaseEnd));
        await("all leases are renewed for " + later)
                .atMost(Lab.LIMIT)
                .until(() -> ends.entrySet().stream()
                        .allMatch(end -> leaseEnd(end.getKey()) - end.getValue() >= later.toNanos()));
    }

    private static long leaseEnd(LabNode node) {
        // There is nothing to read while a renewal is being written.
        return await().atMost(Lab.LIMIT)
                .pollDelay(Duration.ZERO)
                .until(() -> WatchdogDeadlines.read(node.dataFolder()), Optional::isPresent)
                .orElseThrow()
                .holdAt();
    }

    /** Returns the events since the step began. */
    List<Event> events() {
        return lab.events().stream()
                .filter(event -> Times.fromProto(event.getAt()).isAfter(beginning.at()))
                .toList();
    }

    /** Returns the operations that were created since the step began. */
    List<OperationRecord> operations() {
        return lab.operations().stream()
                .filter(operation -> Times.fromProto(operation.getCreatedAt()).isAfter(beginning.at()))
                .toList();
    }

    /** Returns how often a guest has booted since the step began. */
    int boots(String vm) {
        return lab.truth(vm).said().boots() - beginning.guests().get(vm).boots();
    }

    /** Asserts that all guests count, and that none has restarted, repeated a tick or lost one since the step began. */
    void assertUnharmed() {
        assertUnharmedBut("");
    }

    void assertUnharmedBut(String restarted) {
        Guests.assertCounting(lab, VMS);
        for (String vm : VMS) {
            SerialLog before = beginning.guests().get(vm);
            if (vm.equals(restarted)) {
                assertThat(boots(vm)).as("starts of %s", vm).isOne();
            } else if (before.boots() == 1) {
                Guests.assertUnharmed(lab, List.of(vm));
            } else {
                // The disk of a guest that has once restarted has the ticks of two runs.
                SerialLog now = lab.truth(vm).said();
                assertThat(now.boots()).as("starts of %s", vm).isEqualTo(before.boots());
                assertThat(now.breaks())
                        .as("ticks of %s missing or repeated", vm)
                        .isEqualTo(before.breaks());
            }
        }
    }

    /** Returns the loss of the coordinator's host, which happens at the first call. */
    QemuHostLoss loss() {
        if (loss == null) {
            isBroken = true;
            loss = QemuHostLoss.of(this);
        }
        return loss;
    }
}
