package io.drover.model.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeState;
import io.drover.model.vm.VmState;
import io.drover.platform.messages.RemedyText;
import java.util.List;
import org.junit.jupiter.api.Test;

class FaultGroupTest {
    private static final NodeId HV2 = new NodeId("hv2");

    private static Fault unseen(String vm) {
        return VmFaults.ofVm(FaultKind.VM_UNMONITORED, new VmId(vm), VmState.UNMONITORED, "")
                .affecting(List.of(HV2), List.of());
    }

    @Test
    void aDeadHostIsOneCauseAndVmsWithOneComplaintAreAnother() {
        List<FaultGroup> groups = FaultGroup.of(List.of(
                VmFaults.vmUnsafe(new VmId("a"), "no room"),
                NodeFaults.weakQuorum(0, List.of(HV2), "2 of 3 voters answer"),
                NodeFaults.ofNode(FaultKind.NODE_DOWN, HV2, NodeState.ISOLATED, ""),
                unseen("web1"),
                unseen("web2"),
                VmFaults.vmUnsafe(new VmId("b"), "no room")));

        assertThat(groups)
                .map(FaultGroup::title)
                .containsExactly("hv2 is unresponsive", "2 VMs would not be able to fail over");
        assertThat(groups.get(0).effects())
                .containsExactly("One more failure would cost Drover its quorum", "2 VMs are unmonitored");
        assertThat(groups).map(FaultGroup::vms).containsExactly(List.of("web1", "web2"), List.of("a", "b"));
    }

    @Test
    void aVmThatWaitsSinceItsHostDiedBelongsToThatHost() {
        List<FaultGroup> groups = FaultGroup.of(List.of(
                NodeFaults.ofNode(FaultKind.NODE_DOWN, HV2, NodeState.DOWN, "")
                        .because(Cause.HOST_DOWN)
                        .affecting(List.of(), List.of(new VmId("orphan"))),
                VmFaults.ofVm(FaultKind.VM_DOWN, new VmId("orphan"), VmState.OFF, ""),
                VmFaults.ofVm(FaultKind.VM_DOWN, new VmId("other"), VmState.FAILED, "")));

        assertThat(groups).map(FaultGroup::title).containsExactly("hv2 is down", "other is down");
    }

    @Test
    void aPausedCriticalVmIsNotCalledHung() {
        Fault stalled = VmFaults.vmStalled(new VmId("db"), "");

        assertThat(FaultGroup.of(List.of(stalled))).map(FaultGroup::title).containsExactly("db is Paused-Critical");
        assertThat(RemedyText.of(stalled.toDo())).contains("storage").doesNotContain("console");
    }
}
