package io.drover.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.NodeFaults;
import io.drover.model.problem.VmFaults;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.VmState;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class SelectionTest {
    private static GetStatusResponse.Builder cluster(int nodes, int vmsEach) {
        GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
        for (int node = 0; node < nodes; node++) {
            status.addNodesBuilder().setName("hv" + node).setState(NodeState.NODE_STATE_UP);
            for (int vm = 0; vm < vmsEach; vm++) {
                status.addVmsBuilder()
                        .setName("vm" + node + "-" + vm)
                        .setNode("hv" + node)
                        .setMemory(vm)
                        .setState(VmState.VM_STATE_RUNNING);
            }
        }
        return status;
    }

    private static List<String> names(JsonNode tree, String kind) {
        return tree.path("status").path(kind).findValuesAsString("name");
    }

    @Test
    void problemsAndTotalsOfALargeClusterAreOnTheFirstPage() {
        GetStatusResponse.Builder status = cluster(1_000, 40);
        status.getNodesBuilder(999).setState(NodeState.NODE_STATE_DOWN);
        status.getVmsBuilder(39_999).setState(VmState.VM_STATE_FAILED);

        JsonNode tree = new Selection("hosts", "", "", 0).of(status.build());

        assertThat(names(tree, "nodes")).hasSize(24).startsWith("hv999");
        assertThat(names(tree, "vms")).hasSize(24 * 24).contains("vm999-39");
        assertThat(tree.path("vms").toString()).isEqualTo("{\"Running\":39999,\"Failed\":1}");
        assertThat(tree.at("/hosted/hv999").asInt()).isEqualTo(40);
    }

    @Test
    void whatKeepsTheVmsOfADeadHostDownIsToldOnceAndNotFoldedAway() {
        GetStatusResponse.Builder status = cluster(2, 1);
        NodeId dead = new NodeId("hv1");
        Fault host = NodeFaults.ofNode(FaultKind.NODE_DOWN, dead, io.drover.model.node.NodeState.DOWN, "");
        Fault vm = VmFaults.ofVm(FaultKind.VM_DOWN, new VmId("vm1-0"), io.drover.model.vm.VmState.OFF, "it waits")
                .affecting(List.of(dead), List.of());
        FaultMessages.setProblems(status, List.of(host, vm));

        JsonNode causes = new Selection("hosts", "", "", 0).of(status.build()).path("causes");

        assertThat(causes).hasSize(1);
        assertThat(causes.at("/0/why").asString()).isEqualTo(vm.text());
        assertThat(causes.at("/0/details"))
                .map(detail -> detail.get("text").asString())
                .containsExactly(host.text());
    }

    @Test
    void aRenamedVmIsFoundByTheNameOnItsHost() {
        GetStatusResponse.Builder status = cluster(2, 2);
        status.getVmsBuilder(3).setNameOnHost("Payroll");

        assertThat(names(new Selection("vms", "payroll", "", 0).of(status.build()), "vms"))
                .containsExactly("vm1-1");
    }

    @Test
    void aVmThatArrivesFromAnotherPageIsShown() {
        GetStatusResponse.Builder status = cluster(30, 1);
        status.getVmsBuilder(29).getMoveBuilder().setSource("hv29").setTarget("hv0");

        assertThat(names(new Selection("hosts", "", "", 0).of(status.build()), "vms"))
                .contains("vm29-0")
                .doesNotContain("vm28-0");
    }

    @Test
    void theTableIsFilteredSortedAndPaged() {
        GetStatusResponse status = cluster(3, 60).build();

        assertThat(names(new Selection("vms", " HV1 running", "-memory", 0).of(status), "vms"))
                .hasSize(50)
                .startsWith("vm1-59", "vm1-58");
        JsonNode beyond = new Selection("vms", "hv1", "-memory", 7).of(status);
        assertThat(names(beyond, "vms")).hasSize(10).endsWith("vm1-0");
        assertThat(beyond.path("page").asInt()).isEqualTo(1);
        assertThat(names(new Selection("vms", "nothing", "", 0).of(status), "vms"))
                .isEmpty();
    }

    @Test
    void failoversToReplicasAreToldApart() {
        GetStatusResponse.Builder status = cluster(2, 3);
        status.addFailoversBuilder().setNode("hv1").setVms(2).setToReplicas(true);
        status.addFailoversBuilder().setNode("hv2").setVms(3);

        JsonNode page = new Selection("", "", "", 0).of(status.build());

        assertThat(page.path("failovers").findValuesAsString("node")).containsExactly("hv2");
        assertThat(page.at("/failovers/0/down").asString()).isEqualTo("0");
        assertThat(page.at("/replicaFailover/node").asString()).isEqualTo("hv1");
    }
}
