package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.VmSelection;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.host.VmTemplate;
import io.drover.sim.hyperv.storage.GuestTicks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real agents, guards and ZooKeeper servers on emulated Hyper-V hosts. It needs no program but Java. */
@WithClusters
@Tag("smoke")
class DrainAndFailoverTest {
    private static final long NODE_MIB = 8192;

    private EmulatedHosts hosts;
    private Lab lab;

    @BeforeEach
    void startWithOneVmOnEachHost(Clusters clusters) throws IOException {
        Path password = Files.writeString(clusters.folder().resolve("password"), EmulatedHosts.USER);
        hosts = clusters.closeLater(EmulatedHosts.start(
                EmulatedHostsSettings.usual(clusters.folder().resolve("hosts")).of(3, 3)));
        lab = clusters.lab(
                node -> {
                    node.setUsualLease();
                    node.setHypervisor(HypervGuests.section(hosts, hostOf(node), NODE_MIB, password));
                },
                NODE_MIB,
                NODE_MIB,
                NODE_MIB);
        lab.awaitVoters();
        // On a busy machine a healthy node can be silent for longer than the default.
        lab.setSetting("failover.suspectAfter", "8s");
        lab.awaitStatus(
                "each node has found its VM",
                status -> Statuses.isAllUp(status, 3)
                        && status.getNodesList().stream().allMatch(node -> node.getOtherVmsCount() == 1));
        lab.succeeds("vm", "add", "--all", "--yes");
        awaitProtected();
    }

    @Test
    void aDrainRestartsNoVmAndAFailoverRestartsOnlyTheLostOnes() {
        LabNode coordinator = lab.node(lab.status().getCoordinator());
        LabNode drained = lab.nodesBut(coordinator.name()).get(0);
        LabNode bystander = lab.nodesBut(coordinator.name()).get(1);

        lab.succeeds("node", "drain", drained.name(), "--to", coordinator.name(), "--wait", "--yes");

        assertThat(Statuses.on(lab.status(), drained.name())).isEmpty();
        assertHistory(0, drained, coordinator);
        assertHistory(0, coordinator);
        assertAQuestionAboutOneVmGetsOnlyThat(vmOf(drained), coordinator);
        lab.succeeds("node", "resume", drained.name(), "--failback", "none", "--yes");
        awaitProtected();

        coordinator.kill();
        hosts.powerOff(hostOf(coordinator));

        GetStatusResponse after = lab.awaitStatus(
                "all VMs run on the other nodes",
                status -> status.getVmsCount() == 3
                        && Statuses.on(status, coordinator.name()).isEmpty()
                        && status.getVmsList().stream().allMatch(vm -> vm.getState() == VmState.VM_STATE_RUNNING));
        assertHistory(1, drained, coordinator, owner(after, vmOf(drained)));
        assertHistory(1, coordinator, owner(after, vmOf(coordinator)));
        assertHistory(0, bystander);
        assertThat(hosts.truth().doubles()).isEmpty();
        assertThat(hosts.losses()).isEmpty();
    }

    private void assertAQuestionAboutOneVmGetsOnlyThat(VmTemplate vm, LabNode host) {
        GetStatusResponse part = lab.ask(stub -> stub.getStatus(GetStatusRequest.newBuilder()
                .setOnly(VmSelection.newBuilder().addNames(vm.name().toUpperCase(Locale.ROOT)))
                .build()));

        assertThat(part.getVmsList())
                .extracting(VmStatus::getName, VmStatus::getNode)
                .containsExactly(tuple(vm.name(), host.name()));
        assertThat(part.getNodesCount()).isEqualTo(3);
        assertThat(lab.drover("vm", "show", vm.name() + "x").err()).contains("did you mean '" + vm.name() + "'");
    }

    private void awaitProtected() {
        lab.awaitStatus(
                "every VM could fail over",
                status -> Statuses.isAllUp(status, 3)
                        && status.getVmsCount() == 3
                        && status.getVmsList().stream()
                                .allMatch(vm -> vm.getState() == VmState.VM_STATE_RUNNING
                                        && vm.getFailover().getPossible()));
    }

    /** Checks on its own disk that the VM of the first node runs now, and has run on exactly these nodes. */
    private void assertHistory(int restarts, LabNode... nodes) {
        VmTemplate vm = vmOf(nodes[0]);
        Instant now = hosts.now();
        GuestTicks truth = await(vm.name() + " writes to its disk")
                .atMost(Lab.LIMIT)
                .until(
                        hosts::truth,
                        ticks -> ticks.lastAt(vm.id()).filter(now::isBefore).isPresent());
        assertThat(truth.hosts(vm.id()))
                .as("hosts of %s", vm.name())
                .isEqualTo(Stream.of(nodes).map(DrainAndFailoverTest::hostOf).toList());
        assertThat(truth.restarts(vm.id())).as("restarts of %s", vm.name()).isEqualTo(restarts);
    }

    private LabNode owner(GetStatusResponse status, VmTemplate vm) {
        return lab.node(Statuses.vm(status, vm.name()).getNode());
    }

    /** Returns the VM that a node had at the start. */
    private static VmTemplate vmOf(LabNode node) {
        return EmulatedHosts.spec(node.number());
    }

    private static String hostOf(LabNode node) {
        return "HV" + node.number();
    }
}
