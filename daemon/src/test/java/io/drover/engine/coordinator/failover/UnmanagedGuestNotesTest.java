package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.round.Round;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmRecord;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which guests of a host are put on record as nobody's. */
class UnmanagedGuestNotesTest {
    private static final NodeId HV1 = new NodeId("hv1");
    private static final NodeId HV3 = new NodeId("hv3");
    private static final VmId VM = new VmId("vm1");

    private final ClusterModel cluster = ClusterModel.of(3);
    private final VmRecord off = VmRecord.added(Specs.of("vm1", 4), DesiredState.OFF);

    /** What is noted of the third host, which executes the VM, while its record says this. */
    private Set<VmId> noted(VmRecord vm) {
        cluster.put(vm);
        return noted();
    }

    private Set<VmId> noted() {
        cluster.host("hv3").guest("vm1", GuestState.RUNNING, 4);
        cluster.hear();
        Round draft = new Round(cluster.view());
        UnmanagedGuestNotes.advance(draft);
        return draft.node(HV3).orElseThrow().unmanaged().vms();
    }

    @Test
    void whatHasNoRecordIsNobodys() {
        assertThat(noted()).containsExactly(VM);
    }

    @Test
    void whatANodeOwnsIsNot() {
        assertThat(noted(off.assignedTo(HV3).claimedBy(HV3, 1))).isEmpty();
        assertThat(noted(off.assignedTo(HV1).claimedBy(HV1, 1))).isEmpty();
    }

    @Test
    void aGuestOfAStoppedVmIsUnmanagedUnlessItsHostJustStoppedIt() {
        assertThat(noted(off.stopped(HV1))).containsExactly(VM);
        assertThat(noted(off.stopped(HV3))).isEmpty();
    }

    @Test
    void aRemovedVmThatItsHostMayStillStartIsUnmanaged() {
        cluster.host("hv3").mayStart("vm2", true);
        assertThat(noted()).containsExactly(VM, new VmId("vm2"));

        cluster.host("hv3").mayStart("vm2", false);
        assertThat(noted()).containsExactly(VM);
    }

    @Test
    void whatAHostIsAboutToStartByItsRecordIsNot() {
        cluster.host("hv3").mayStart("vm1", true);

        assertThat(noted(off.assignedTo(HV3).claimedBy(HV3, 1))).isEmpty();
    }

    @Test
    void whatNobodyHasClaimedYetIsNobodys() {
        assertThat(noted(off.assignedTo(HV1))).containsExactly(VM);
    }
}
