package io.drover.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.OutageCause;
import io.drover.model.history.Lapse;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmRecordBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LapseTrackerTest {
    private final ClusterModel cluster =
            ClusterModel.of(3).running("web", "hv2", 4).running("db", "hv3", 4).ticks(4);

    @Test
    void timeBeforeTheFirstConfirmationIsNotUptime() {
        List<Lapse> ended = new ArrayList<>();
        Instant elected = cluster.now();
        ClusterView confirming = cluster.view();
        ClusterView withoutReports = confirming.with().nodes(new TreeMap<>()).build();
        LapseTracker tracker = new LapseTracker(new VmId("web"), elected, false, ended::add);

        tracker.poll(cluster.vm("web"), withoutReports, new WindowsClusters(withoutReports), elected);
        tracker.poll(cluster.vm("web"), confirming, new WindowsClusters(confirming), elected.plusSeconds(4));

        assertThat(ended).map(Lapse::cause).containsExactly(OutageCause.UNSEEN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailoverBetweenTwoPollsIsBlamedOnTheFormerHost(boolean isFailureRecorded) {
        Instant now = cluster.now();
        ClusterView withoutReports =
                cluster.view().with().nodes(new TreeMap<>()).build();
        VmRecord before = cluster.vm("web");
        VmRecord after = VmRecordBuilder.builder(before)
                .phase(new Phase.Assigned(new NodeId("hv1")))
                .build();
        VmFailure failure = VmFailure.failover(now, new NodeId("hv2"), before.generation());
        LapseTracker tracker = new LapseTracker(before.id(), now, false, ended -> {});

        tracker.poll(before, withoutReports, new WindowsClusters(withoutReports), now);
        tracker.poll(
                isFailureRecorded ? after.withFailure(failure) : after,
                withoutReports,
                new WindowsClusters(withoutReports),
                now.plusSeconds(1));

        assertThat(tracker.current(now.plusSeconds(2)).orElseThrow())
                .extracting(Lapse::cause, Lapse::host)
                .containsExactly(OutageCause.HOST_LOST, "hv2");
    }

    @Test
    void aFailureThatIsStoredAfterTheRestartIsNoSecondOutage() {
        List<Lapse> ended = new ArrayList<>();
        Instant start = cluster.now();
        ClusterView view = cluster.view();
        ClusterView withoutReports = view.with().nodes(new TreeMap<>()).build();
        WindowsClusters windows = new WindowsClusters(view);
        NodeId host = new NodeId("hv2");
        VmRecord running = cluster.vm("web");
        LapseTracker tracker = new LapseTracker(running.id(), start, false, ended::add);

        tracker.poll(
                VmRecordBuilder.builder(running).phase(new Phase.Assigned(host)).build(),
                withoutReports,
                windows,
                start);
        tracker.poll(running, view, windows, start.plusSeconds(4));
        tracker.poll(running, view, windows, start.plusSeconds(7));
        VmFailure late = new VmFailure(view.now().minusSeconds(7), host, "crash");
        tracker.poll(running.withFailure(late), view, windows, start.plusSeconds(10));

        assertThat(ended).map(Lapse::cause).containsExactly(OutageCause.NOT_STARTED);
        assertThat(tracker.current(start.plusSeconds(10))).isEmpty();
    }
}
