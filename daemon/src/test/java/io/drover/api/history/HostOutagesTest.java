package io.drover.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.codec.HistoryCodec;
import io.drover.engine.history.Timelines;
import io.drover.model.history.Outage.Ending;
import io.drover.model.history.RecordedOutages;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GuestRun;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.StoredShift;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostOutagesTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private static Lapse.Builder lapse(String cause, int fromSecond, int toSecond) {
        return Lapse.newBuilder()
                .setVm("db")
                .setHost("hv2")
                .setCause(cause)
                .setSince(Times.toProto(START.plusSeconds(fromSecond)))
                .setUntil(Times.toProto(START.plusSeconds(toSecond)));
    }

    @ParameterizedTest
    @CsvSource({"paused", "hung", "storage"})
    void aVmThatWasNotWorkingStillGoesDownWithItsHost(String cause) {
        Instant end = START.plusSeconds(900);
        StoredShift shift = StoredShift.newBuilder()
                .setSince(Times.toProto(START))
                .setUntil(Times.toProto(end))
                .addLapses(lapse(cause, 100, 200))
                .addLapses(lapse("host_lost", 200, 500))
                .addLapses(lapse("not_started", 500, 520))
                .build();
        Uptimes uptimes = new Uptimes(StoredShifts.index(List.of(shift)), Set.of("db"), START, end, ZoneOffset.UTC);

        assertThat(told(uptimes.outages().latest(10).ofLostHosts()))
                .containsExactly(lapse("host_lost", 200, 520).build());
        assertThat(uptimes.of("db", 10).getOutagesList()).hasSize(1);
    }

    private static GuestRun.Builder run(String host, double fromSecond, double toSecond) {
        return GuestRun.newBuilder()
                .setVm("db")
                .setHost(host)
                .setSince(Times.toProto(START.plusMillis(Math.round(fromSecond * 1000))))
                .setUntil(Times.toProto(START.plusMillis(Math.round(toSecond * 1000))));
    }

    private static List<Lapse> outages(StoredShift.Builder shift) {
        Instant end = START.plusSeconds(900);
        shift.setSince(Times.toProto(START)).setUntil(Times.toProto(end));
        return told(new Uptimes(StoredShifts.index(List.of(shift.build())), Set.of("db"), START, end, ZoneOffset.UTC)
                .outages()
                .latest(10)
                .unplanned());
    }

    private static List<Lapse> told(List<io.drover.model.history.Outage> outages) {
        return HistoryCodec.toProto(new RecordedOutages(outages, List.of())).getUnplannedList().stream()
                .map(outage -> outage.toBuilder().clearEnding().build())
                .toList();
    }

    @Test
    void aHostThatAnEarlierReleasePresumedDeadIsUnknownTime() {
        assertThat(outages(StoredShift.newBuilder()
                        .addLapses(lapse("unseen", 200, 280).setPresumedDown(true))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"stopped, STOPPED", "unseen, UNKNOWN"})
    void anOutageSaysWhatEndedIt(String next, Ending ending) {
        StoredShift shift = StoredShift.newBuilder()
                .setSince(Times.toProto(START))
                .setUntil(Times.toProto(START.plusSeconds(900)))
                .addLapses(lapse("host_lost", 100, 200))
                .addLapses(lapse(next, 200, 900))
                .build();

        assertThat(Timelines.outagesOf(StoredShifts.index(List.of(shift)), Instant.MAX)
                        .orElseThrow()
                        .latest(1)
                        .unplanned())
                .singleElement()
                .matches(outage -> outage.ending() == ending);
    }

    @Test
    void aHostThatOutlivesItsAgentDoesNotFailWithItsLastReport() {
        StoredShift.Builder shift = StoredShift.newBuilder()
                .addLapses(lapse("unseen", 200, 280).setHostAliveUntil(Times.toProto(START.plusSeconds(260))))
                .addRuns(run("hv2", 0, 200).setEnd("host_lost"));

        assertThat(outages(shift)).containsExactly(lapse("host_lost", 260, 280).build());
    }

    @Test
    void aStartWhoseReportIsHeldUpEndsTheOutage() {
        StoredShift.Builder shift = StoredShift.newBuilder()
                .addLapses(lapse("host_lost", 200, 240).setBackOn("hv3"))
                .addRuns(run("hv3", 230, 300));

        assertThat(outages(shift))
                .containsExactly(lapse("host_lost", 200, 230).setBackOn("hv3").build());
    }

    @Test
    void aMomentOnAWakingHostDoesNotSplitAnOutageThatChangesItsCauseThere() {
        StoredShift.Builder shift = StoredShift.newBuilder()
                .addLapses(lapse("host_lost", 200, 220))
                .addLapses(lapse("paused", 220, 240).setBackOn("hv3"));
        List<Lapse> told = outages(shift);
        assertThat(told).hasSize(1);

        shift.addRuns(run("hv2", 219.5, 219.501).setEnd("paused"));

        assertThat(outages(shift)).isEqualTo(told);
    }

    @Test
    void aMomentOfWorkSplitsNoOutageThatOnlyTheHostsLogShows() {
        StoredShift.Builder shift = StoredShift.newBuilder()
                .addLapses(lapse("unseen", 200, 260).setBackOn("hv2"))
                .addRuns(run("hv2", 0, 200).setEnd("paused"))
                .addRuns(run("hv2", 220, 220.3).setEnd("paused"))
                .addRuns(run("hv2", 260, 880));

        assertThat(outages(shift))
                .containsExactly(lapse("paused", 200, 260).setBackOn("hv2").build());
    }

    @Test
    void anOutageEndsWithAStartAfterWhichTheAgentDies() {
        StoredShift.Builder shift = StoredShift.newBuilder()
                .addLapses(lapse("host_lost", 200, 210))
                .addLapses(lapse("unseen", 210, 260).setBackOn("hv3"))
                .addRuns(run("hv3", 209.99, 209.99).setEnd("unseen"))
                .addRuns(run("hv3", 260, 880));

        assertThat(outages(shift))
                .extracting(Lapse::getUntil)
                .containsExactly(lapse("host_lost", 200, 210).getUntil());
    }

    @Test
    void momentsOfWorkCountOnceTheyAddUp() {
        StoredShift.Builder shift = StoredShift.newBuilder()
                .addLapses(lapse("paused", 200, 260).setBackOn("hv2"))
                .addRuns(run("hv2", 210, 211.5).setEnd("paused"))
                .addRuns(run("hv2", 212, 213.5).setEnd("paused"));

        assertThat(outages(shift))
                .extracting(outage ->
                        Duration.between(Times.fromProto(outage.getSince()), Times.fromProto(outage.getUntil())))
                .containsExactly(Duration.ofSeconds(10), Duration.ofMillis(500), Duration.ofMillis(46_500));
    }

    @Test
    void anOutageStaysAsItWasToldIfTheRunAfterItTurnsOutToBeAMoment() {
        StoredShift.Builder shift = StoredShift.newBuilder()
                .addLapses(lapse("unseen", 200, 260).setBackOn("hv2"))
                .addRuns(run("hv2", 0, 200).setEnd("paused"))
                .addRuns(run("hv2", 220, 221));
        Lapse told = outages(shift).get(0);

        shift.addRuns(run("hv2", 220, 221.5).setEnd("paused")).addRuns(run("hv2", 260, 880));

        assertThat(outages(shift)).hasSize(2).first().isEqualTo(told);
    }

    @Test
    void theLogOfAHostThatTheVmHadJustLeftDoesNotRenameItsOutage() {
        StoredShift.Builder shift = StoredShift.newBuilder()
                .addLapses(lapse("unseen", 200, 208))
                .addLapses(lapse("host_lost", 208, 210).setBackOn("hv3"));
        List<Lapse> told = outages(shift);

        shift.addRuns(run("hv1", 0, 199).setEnd("host_lost"));

        assertThat(outages(shift)).isEqualTo(told).hasSize(1);
    }

    @Test
    void theCauseOfAnOutageDoesNotWaitForTheRestOfTheRunAfterIt() {
        StoredShift.Builder shift = StoredShift.newBuilder()
                .addLapses(lapse("unseen", 190, 226))
                .addLapses(lapse("host_lost", 226, 230))
                .addRuns(run("hv2", 0, 200).setEnd("paused"))
                .addRuns(run("hv3", 224, 227));
        Lapse told = outages(shift).get(0);

        shift.addRuns(run("hv3", 224, 880));

        assertThat(outages(shift)).containsExactly(told);
    }

    @Test
    void theRunThatEndsAnOutageIsNoMomentOfIt() {
        StoredShift.Builder shift = StoredShift.newBuilder()
                .addLapses(lapse("paused", 200, 260).setBackOn("hv2"))
                .addRuns(run("hv2", 210, 211.5).setEnd("paused"))
                .addRuns(run("hv2", 258.5, 259.999));

        assertThat(outages(shift))
                .containsExactly(lapse("paused", 200, 260).setBackOn("hv2").build());
    }

    @Test
    void aLateReportOfTheReturnDoesNotMoveTheEndOfAnOutage() {
        StoredShift.Builder shift = StoredShift.newBuilder()
                .addLapses(lapse("host_lost", 200, 230))
                .addLapses(lapse("unseen", 230, 300))
                .addRuns(run("hv3", 228.5, 880));
        List<Lapse> told = outages(shift);

        shift.setLapses(1, lapse("unseen", 230, 300).setBackOn("hv3"));

        assertThat(outages(shift)).isEqualTo(told).hasSize(1);
    }

    @Test
    void laterCopiesOfTheHostsLogsDoNotMoveAnOutage() {
        StoredShift.Builder shift =
                StoredShift.newBuilder().addLapses(lapse("host_lost", 200, 500)).addRuns(run("hv3", 230, 510));
        List<Lapse> told = outages(shift);
        assertThat(told)
                .containsExactly(lapse("host_lost", 200, 230).setBackOn("hv3").build());

        // The dead host had polled once more after its last report, and the other's clock has drifted.
        shift.addRuns(run("hv2", 0, 200.8).setEnd("host_lost")).addRuns(run("hv3", 226, 880));

        assertThat(outages(shift)).isEqualTo(told);
    }
}
