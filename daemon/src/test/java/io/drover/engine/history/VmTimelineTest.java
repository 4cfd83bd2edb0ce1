package io.drover.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.event.OutageCause;
import io.drover.model.history.DecidedFailover;
import io.drover.model.history.GuestRun;
import io.drover.model.history.Lapse;
import io.drover.model.history.LostGuest;
import io.drover.model.history.VmFact;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VmTimelineTest {
    private final List<VmHistory.Entry> entries = new ArrayList<>();

    private static Instant at(double seconds) {
        return Instant.ofEpochMilli(Math.round(1000 * seconds));
    }

    private void add(VmFact fact, double since, double until) {
        entries.add(new VmHistory.Entry(null, fact, at(since), at(until)));
    }

    private static GuestRun run(String host) {
        return GuestRun.of("", host, Instant.EPOCH, Instant.EPOCH);
    }

    private static GuestRun run(String host, OutageCause end) {
        return run(host).withEnd(Optional.of(end));
    }

    private static Lapse lapse(OutageCause cause, String host, String backOn) {
        return new Lapse("", Instant.EPOCH, Optional.empty(), cause, host, backOn, Optional.empty());
    }

    private VmTimeline withoutCoordinator(double from, double to) {
        return new VmTimeline(entries, List.of(new PeriodMap.Part<>(at(from), at(to), DownReason.UNKNOWN)));
    }

    @Test
    void aGuestThatItsNewHostSawOffHasNotArrivedLive() {
        add(run("hv1", OutageCause.HOST_LOST), 0, 100);
        add(run("hv2"), 160, 200);
        assertThat(withoutCoordinator(90, 170).down().at(at(130))).contains(DownReason.UNKNOWN);

        entries.removeLast();
        add(run("hv2").withOffSince(Optional.of(at(159))), 160, 200);
        assertThat(withoutCoordinator(90, 170).down().at(at(130)))
                .contains(new DownReason(OutageCause.HOST_LOST, "hv1"));
    }

    @Test
    void aFailoverCountsOnceHoweverManyCoordinatorsCopyIt() {
        DecidedFailover failover = new DecidedFailover(
                "", Instant.EPOCH, "hv1", Optional.of(at(118)), true, false, Optional.empty(), List.of());
        add(failover, 119, 119);
        add(failover, 121, 121);

        assertThat(withoutCoordinator(120, 130).failovers()).containsExactly(failover.withAt(at(119)));
    }

    @Test
    void aMomentThatIsHeardOfLateDoesNotSplitAnOutageAfterALongerRun() {
        add(run("hv1", OutageCause.PAUSED), 30, 39.4);
        add(run("hv1", OutageCause.PAUSED), 40.9, 43.4);
        add(lapse(OutageCause.PAUSED, "hv1", "hv2"), 42, 73);
        List<PeriodMap.Part<DownReason>> told =
                withoutCoordinator(35, 42).down().parts(at(44), at(72));

        add(run("hv1", OutageCause.PAUSED), 45.3, 46.9);

        assertThat(withoutCoordinator(35, 42).down().parts(at(44), at(72)))
                .hasSize(1)
                .isEqualTo(told);
    }

    @Test
    void aGuestThatDisappearedIsDownWhileItsNextHostSeesItOff() {
        add(run("hv1", OutageCause.UNSEEN), 0, 30);
        add(run("hv2").withOffSince(Optional.of(at(45))), 140, 200);

        PeriodMap<DownReason> down = withoutCoordinator(20, 150).down();

        assertThat(down.at(at(40))).contains(DownReason.UNKNOWN);
        assertThat(down.at(at(50))).contains(new DownReason(OutageCause.NOT_STARTED, "hv1"));
    }

    @Test
    void aStaleRegistrationShowsNoOutage() {
        add(run("hv1", OutageCause.UNSEEN), 0, 30);
        add(run("hv2").withOffSince(Optional.of(at(10))), 140, 200);

        assertThat(withoutCoordinator(20, 150).down().at(at(100))).contains(DownReason.UNKNOWN);
    }

    @Test
    void anEarlierLossOfAnotherHostDoesNotExplainASilence() {
        add(new LostGuest("", "hv1", Instant.EPOCH, Optional.empty()), 59, 59);
        add(run("hv2", OutageCause.UNSEEN), 60, 66);
        add(lapse(OutageCause.HOST_LOST, "hv1", "hv2"), 78.5, 78.8);
        add(run("hv2").withEarliestStart(Optional.of(at(66))), 78.8, 100);

        assertThat(withoutCoordinator(50, 78.5).down().at(at(70))).contains(DownReason.UNKNOWN);
    }

    @Test
    void aLogThatComesOnlyAfterAVmIsAddedAgainProvesNoEarlierOutage() {
        add(VmFact.Membership.ADDED, 106, 106);
        add(run("hv1", OutageCause.HOST_LOST), 3, 8);

        assertThat(withoutCoordinator(8, 98).down().at(at(12))).contains(DownReason.UNKNOWN);
    }

    @Test
    void aPauseThatHasEndedDoesNotExplainTheNextSilence() {
        add(run("hv1", OutageCause.PAUSED), 0, 61);
        add(lapse(OutageCause.PAUSED, "hv1", ""), 61, 66);

        assertThat(withoutCoordinator(73, 80).down().at(at(75))).contains(DownReason.UNKNOWN);
    }

    @Test
    void whatAFormerHostFindsWhenItWakesChangesNoOutage() {
        add(run("hv1", OutageCause.UNSEEN), 1, 14);
        add(run("hv2", OutageCause.PAUSED), 34, 47);
        add(run("hv2"), 160, 200);
        List<PeriodMap.Part<DownReason>> told =
                withoutCoordinator(40, 170).down().parts();

        add(run("hv1", OutageCause.PAUSED), 99.999, 100);

        assertThat(told)
                .containsExactly(new PeriodMap.Part<>(at(47), at(160), new DownReason(OutageCause.PAUSED, "hv2")));
        assertThat(withoutCoordinator(40, 170).down().parts()).isEqualTo(told);
    }
}
