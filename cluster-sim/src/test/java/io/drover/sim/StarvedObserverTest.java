package io.drover.sim;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationStep;
import io.drover.proto.v1.StepState;
import io.drover.sim.lab.GuestObserver;
import io.drover.sim.lab.ReportVerification;
import io.drover.sim.lab.TickObservation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guest writes on the observer's own thread, so the observer sees nothing of a step until all of it is done. */
class StarvedObserverTest {
    private static final String FIRST = "node2/guests/vm1/serial-1.log";
    private static final String SECOND = "node1/guests/vm1/serial-1.log";
    private static final String THIRD = "node0/guests/vm1/serial-1.log";

    @TempDir
    Path root;

    @BeforeEach
    void createLogs() {
        write(FIRST, "");
        write(SECOND, "");
    }

    @Test
    void seesOneMoveToALogThatItReadsFirst() {
        TickObservation.Guest guest = observe(() -> count(FIRST, 1, 20), () -> {
            count(FIRST, 21, 22);
            count(SECOND, 23, 30);
        });

        assertFlawless(guest, 30, "22>23");
    }

    @Test
    void seesTwoMovesAtOnceAndALogThatAppearsAtTheEnd() {
        TickObservation.Guest guest = observe(() -> {
            write(FIRST, "BOOT\n");
            count(FIRST, 1, 5);
            count(SECOND, 6, 9);
            count(THIRD, 10, 12);
        });

        assertFlawless(guest, 12, "5>6", "9>10");
    }

    @Test
    void catchesUpWithMoreThanItsBufferHolds() {
        TickObservation.Guest guest = observe(() -> {
            count(FIRST, 1, 30_000);
            count(SECOND, 30_001, 30_002);
        });

        assertFlawless(guest, 30_002, "30000>30001");
    }

    @Test
    void doesNotTakeARestartForAMove() {
        TickObservation.Guest guest = observe(() -> {
            count(FIRST, 100, 102);
            write(SECOND, "BOOT\n");
            count(SECOND, 1, 5);
        });

        assertFlawless(guest, 8);
        assertThat(guest.boots()).isEqualTo(1);
    }

    @Test
    void stillSeesTicksThatCameTwice() {
        TickObservation.Guest guest = observe(() -> {
            count(FIRST, 1, 12);
            count(SECOND, 11, 20);
        });

        assertThat(guest.repeated()).isPositive();
    }

    @Test
    void stillSeesAnOldCopyRunOnBesideARestartedOne() {
        TickObservation.Guest guest = observe(
                () -> count(FIRST, 100, 102),
                () -> write(SECOND, "BOOT\n00000001\n"),
                () -> {},
                () -> count(FIRST, 103, 104),
                () -> {},
                () -> count(SECOND, 2, 3));

        assertThat(guest.repeated()).isPositive();
    }

    @Test
    void stillSeesMissingTicks() {
        TickObservation.Guest guest = observe(() -> {
            count(FIRST, 1, 5);
            count(FIRST, 8, 9);
            count(SECOND, 20, 21);
        });

        assertThat(faultsOfOneInstantMove(guest)).containsExactly("2 ticks are missing", "ticks 10 to 19 are missing");
    }

    @Test
    void doesNotBlameTheGuestForTheTimeThatItLookedAway() {
        TickObservation.Guest guest = observe(() -> count(FIRST, 1, 1), () -> count(SECOND, 2, 2));

        assertThat(faultsOfOneInstantMove(guest)).isEmpty();
    }

    @Test
    void blamesTheGuestForASilenceThatItWatched() {
        TickObservation.Guest guest = observe(() -> count(FIRST, 1, 1), () -> {}, () -> {}, () -> count(SECOND, 2, 2));

        assertThat(faultsOfOneInstantMove(guest)).singleElement().asString().startsWith("it stood still");
    }

    private TickObservation.Guest observe(Runnable... steps) {
        Iterator<Runnable> left = List.of(steps).iterator();
        TickObservation seen = new GuestObserver(root).observe(() -> {
            left.next().run();
            return !left.hasNext();
        });
        return seen.guest("vm1").orElseThrow();
    }

    private static void assertFlawless(TickObservation.Guest guest, long ticks, String... moves) {
        assertThat(guest.moves())
                .map(move -> move.before() + ">" + move.after())
                .containsExactly(moves);
        assertThat(guest.ticks()).isEqualTo(ticks);
        assertThat(guest.repeated()).isZero();
        assertThat(guest.lost()).isZero();
    }

    /** Allows only half a millisecond for the ticks around the move, which is less than the observer's own pause. */
    private static List<String> faultsOfOneInstantMove(TickObservation.Guest guest) {
        OperationRecord move = OperationRecord.newBuilder()
                .addSteps(OperationStep.newBuilder()
                        .setVm("vm1")
                        .setState(StepState.STEP_STATE_DONE)
                        .setBlackout(com.google.protobuf.Duration.getDefaultInstance()))
                .build();
        return ReportVerification.of(new TickObservation(List.of(guest)), List.of(move), Duration.ofNanos(250_000))
                .rows()
                .get(0)
                .faults();
    }

    private void count(String log, int from, int to) {
        write(
                log,
                IntStream.rangeClosed(from, to).mapToObj("%08x 00\n"::formatted).collect(Collectors.joining()));
    }

    private void write(String log, String text) {
        try {
            Files.createDirectories(root.resolve(log).getParent());
            Files.writeString(root.resolve(log), text, CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
