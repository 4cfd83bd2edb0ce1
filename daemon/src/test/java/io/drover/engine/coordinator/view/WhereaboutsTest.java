package io.drover.engine.coordinator.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.failover.UnmanagedGuestNotes;
import io.drover.engine.coordinator.requests.AwaitedReports;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.round.Round;
import io.drover.model.NodeId;
import io.drover.model.UsualReport;
import io.drover.model.UsualSettings;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.report.GuestReport;
import io.drover.model.report.GuestWait;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A host runs a guest that no record gives to it. */
class WhereaboutsTest {
    private static final NodeId HOST = new NodeId("hv1");
    private static final VmSpec VM = Specs.of("vm1", 1);
    private static final VmRecord OFF = VmRecord.added(VM, DesiredState.OFF);
    private static final NodeId OTHER = new NodeId("hv2");

    @Test
    void aNewVmBelongsToItsHostOnlyWhileTheHostExpectsItsRecord() {
        ClusterView view = view(true, 0, Map.of());
        assertThat(Whereabouts.of(view, VM.id(), Optional.empty())).isInstanceOf(Whereabouts.RunsUnheld.class);
        assertThat(Whereabouts.of(view, VM.id(), Optional.of(OTHER))).isEqualTo(new Whereabouts.Runs(HOST, 1));
    }

    @Test
    void anIsolatedHostIsNotAskedToHoldAnotherGuest() {
        assertThat(Whereabouts.of(view(false, 60, Map.of()), VM.id(), Optional.empty())
                        .isPassing())
                .isFalse();
        assertThat(Whereabouts.of(view(true, 60, Map.of()), VM.id(), Optional.empty())
                        .isPassing())
                .isTrue();
    }

    @Test
    void aStartWaitsUntilTheHostHasListedTheGuest() {
        ClusterView view = view(false, 0, Map.of(VM.id(), OFF.stopped(OTHER)));
        assertThat(AwaitedReports.listings(view, List.of(Requests.start("vm1")), HOST))
                .containsExactly(VM.id());
    }

    @Test
    void aRequestThatWillBeRefusedWaitsForNothing() {
        Request add = Requests.add(VM, DesiredState.RUNNING);
        ClusterView unreadable = view(false, 0, Map.of()).withUnreadable(new TreeMap<>(Map.of("vms/vm1", "too new")));
        assertThat(AwaitedReports.isAwaited(view(false, 0, Map.of(VM.id(), OFF)), add))
                .isFalse();
        assertThat(AwaitedReports.isAwaited(unreadable, add)).isFalse();
    }

    @Test
    void aGuestWithAnUnreadableRecordIsNotNotedAsUnmanaged() {
        Round draft = new Round(view(true, 0, Map.of()).withUnreadable(new TreeMap<>(Map.of("vms/vm1", "too new"))));
        UnmanagedGuestNotes.advance(draft);
        assertThat(draft.node(HOST).orElseThrow().unmanaged().vms()).isEmpty();
    }

    private static ClusterView view(boolean isListed, int silentSeconds, Map<VmId, VmRecord> vms) {
        Instant now = ClusterModel.START;
        GuestReport guest = new GuestReport(
                VM.id(),
                GuestState.RUNNING,
                0,
                "",
                Optional.empty(),
                isListed,
                false,
                GuestWait.NONE,
                false,
                false,
                Vitals.UNKNOWN,
                "",
                "");
        NodeView.Heard heard = new NodeView.Heard(
                UsualReport.of(HOST, 1).guests(List.of(guest)).build(), now.minusSeconds(silentSeconds));
        NodeView node = new NodeView(NodeRecord.unseen(HOST, true).joined(), Optional.empty(), Optional.of(heard));
        return new ClusterView(
                1,
                Instant.EPOCH,
                now,
                UsualSettings.NEWEST,
                new TreeMap<>(Map.of(HOST, node)),
                vms,
                new TreeMap<>(),
                VoterSet.NONE,
                new TreeMap<>());
    }
}
