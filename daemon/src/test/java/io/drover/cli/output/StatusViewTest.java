package io.drover.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.node.NodeState;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.NodeFaults;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.VmState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusViewTest {
    private static final String MESSAGE = "drain failed: 0 of 1 moved";

    @Test
    void theStatusTellsTheProblemOfANodeOnceAndTheListOfNodesTellsItToo() {
        GetStatusResponse.Builder status = GetStatusResponse.newBuilder()
                .addNodes(NodeStatus.newBuilder().setName("hv1").setMessage(MESSAGE));
        FaultMessages.setProblems(
                status,
                List.of(NodeFaults.ofNode(FaultKind.DRAIN_FAILED, new NodeId("hv1"), NodeState.PAUSED, MESSAGE)));
        StatusView view = new StatusView(status.build(), false);

        assertThat(String.join("\n", view.lines())).containsOnlyOnce(MESSAGE);
        assertThat(String.join("\n", view.nodes())).containsOnlyOnce(MESSAGE);
    }

    @Test
    void problemsThatFindNoRoomAreStillTold() {
        GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
        List<Fault> problems = new ArrayList<>();
        for (String node : List.of("hv1", "hv2", "hv3", "hv4")) {
            status.addNodes(NodeStatus.newBuilder().setName(node).setMessage(node + " is silent"));
            problems.add(NodeFaults.ofNode(FaultKind.NODE_DOWN, new NodeId(node), NodeState.DOWN, node + " is silent"));
        }
        problems.add(Fault.of(FaultKind.QUORUM_FORCED, "", "the quorum is forced to continue"));
        FaultMessages.setProblems(status, problems);

        List<String> lines = new StatusView(status.build(), false).lines();

        assertThat(lines.getFirst()).endsWith("the quorum is forced");
        assertThat(lines).anyMatch(line -> line.matches("hv3 .*see above"));
        assertThat(lines).anyMatch(line -> line.matches("hv4 .*hv4 is silent"));
    }

    @Test
    void aLargeClusterShowsWhatNeedsAttentionAndCountsTheRest() {
        GetStatusResponse.Builder status = cluster(64, 2_000);
        status.getVmsBuilder(7).setState(VmState.VM_STATE_FAILED);
        status.getVmsBuilder(8).setState(VmState.VM_STATE_OFF).setDesired(DesiredState.DESIRED_STATE_OFF);

        List<String> lines = new StatusView(status.build(), false).lines();

        assertThat(lines)
                .filteredOn(line -> line.matches("(vm|hv)\\d.*"))
                .singleElement()
                .asString()
                .startsWith("vm7 ");
        assertThat(lines).contains("64 nodes   see: drover status --all", "1999 more VMs   see: drover status --all");
        assertThat(new StatusView(status.build(), false, true).lines())
                .filteredOn(line -> line.matches("(vm|hv)\\d.*"))
                .hasSize(2_064);
    }

    @Test
    void aLargeClusterInWhichEverythingFailsStillFitsOnAScreen() {
        GetStatusResponse.Builder status = cluster(64, 2_000);
        status.getVmsBuilderList().forEach(vm -> vm.setState(VmState.VM_STATE_FAILED));
        status.getNodesBuilderList().forEach(node -> node.setMessage(MESSAGE).addOtherVms("other"));
        status.getVmsList()
                .forEach(vm -> status.addOperationsBuilder().setState(OperationState.OPERATION_STATE_RUNNING));
        FaultMessages.setProblems(
                status,
                status.getNodesList().stream()
                        .map(node -> NodeFaults.ofNode(
                                FaultKind.DRAIN_FAILED, new NodeId(node.getName()), NodeState.PAUSED, MESSAGE))
                        .toList());

        assertThat(new StatusView(status.build(), false).lines())
                .hasSizeLessThanOrEqualTo(50)
                .contains("1992 more VMs   see: drover status --all");
    }

    private static GetStatusResponse.Builder cluster(int nodes, int vms) {
        GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
        for (int node = 0; node < nodes; node++) {
            status.addNodesBuilder().setName("hv" + node).setState(io.drover.proto.v1.NodeState.NODE_STATE_UP);
        }
        for (int vm = 0; vm < vms; vm++) {
            status.addVmsBuilder()
                    .setName("vm" + vm)
                    .setState(VmState.VM_STATE_RUNNING)
                    .setDesired(DesiredState.DESIRED_STATE_RUNNING);
        }
        return status;
    }
}
