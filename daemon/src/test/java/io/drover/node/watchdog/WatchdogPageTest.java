package io.drover.node.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.Deadlines;
import io.drover.model.VmId;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a reader takes from the page, and what it does not. */
class WatchdogPageTest {
    private static final Deadlines DEADLINES = new Deadlines(1, 10, 11, 16);

    private final ByteBuffer memory =
            ByteBuffer.allocateDirect(WatchdogPage.BYTES).order(ByteOrder.nativeOrder());
    private final WatchdogPage page = new WatchdogPage(memory);

    @Test
    void nothingIsLeftOfTheRunOfTheHostBefore() {
        page.begin(5);
        assertThat(page.boot()).isEqualTo(5);
        page.write(DEADLINES);
        page.setHeld(true);
        page.setStopped(true);
        page.setBeat(7, "1");
        page.setTerms(Duration.ofSeconds(1), Duration.ofSeconds(2));
        page.setZeroAt(8);
        assertThat(page.zeroAt()).isEqualTo(8);

        page.begin(6);

        assertThat(page.boot()).isEqualTo(6);
        assertThat(page.read()).isEmpty();
        assertThat(page.isHeld()).isFalse();
        assertThat(page.isStopped()).isFalse();
        assertThat(page.beat()).isZero();
        assertThat(page.killTime()).isZero();
        assertThat(page.fresh()).isZero();
        assertThat(page.zeroAt()).isZero();
    }

    @Test
    void everyGuestThatTheWatchdogPausedIsToldOnce() {
        List<VmId> paused = List.of(new VmId("db"), new VmId("web"));
        for (VmId vm : paused) {
            page.noteHeld(vm);
            page.setPaused(vm);
        }

        assertThat(page.takePaused().orElseThrow()).acceptsAll(paused).rejects(new VmId("other"));
        assertThat(page.takePaused()).isEmpty();
    }

    @Test
    void aHeldGuestIsKeptUntilItIsLeftOutOrTheHostBoots() {
        VmId db = new VmId("db");
        VmId web = new VmId("web");
        page.noteHeld(db);
        page.noteHeld(web);

        assertThat(new WatchdogPage(memory).keepHeld(List.of(db, new VmId("other"))))
                .containsExactly(db);
        assertThat(page.keepHeld(List.of(db, web))).containsExactly(db);

        page.begin(6);
        assertThat(page.keepHeld(List.of(db))).isEmpty();
    }

    @Test
    void theNextAgentLearnsHowLongAgoAGuestWasToBeSaved() {
        VmId db = new VmId("db");
        page.noteSave(db, Duration.ofSeconds(100).toNanos());

        WatchdogPage next = new WatchdogPage(memory);
        long now = Duration.ofSeconds(107).toNanos();
        assertThat(next.sinceSave(db, now)).contains(Duration.ofSeconds(7));
        assertThat(next.sinceSave(new VmId("web"), now)).isEmpty();
    }

    @Test
    void watchdogThatDoesNotSayItsVersionIsNotTakenForTheOneBefore() {
        page.setBeat(7, "1");
        assertThat(page.isWatchdogOf("1")).isTrue();

        page.forgetWatchdog();
        memory.putLong(80, 8);

        assertThat(page.beat()).isEqualTo(8);
        assertThat(page.isWatchdogOf("1")).isFalse();
    }

    @Test
    void memoryThatWasNeverBegunIsOfNoRun() {
        memory.putLong(8, 5);
        assertThat(page.boot()).isZero();
    }

    @Test
    void unfinishedWritesLeaveThePreviousDeadlines() {
        Deadlines next = new Deadlines(2, 20, 21, 26);
        page.writeIf(next, () -> false);
        assertThat(page.read()).isEmpty();
        page.write(DEADLINES);
        long writes = page.writes();

        page.writeIf(next, () -> false);
        page.writeIf(next, () -> false);
        page.keepHeld(List.of());
        assertThat(new WatchdogPage(memory).read()).contains(DEADLINES);
        assertThat(page.writes()).isEqualTo(writes);

        page.write(next);
        assertThat(page.read()).contains(next);
    }

    /** An earlier release makes the counter odd without a copy. */
    @Test
    void copyOfAnOlderWriteIsNotRead() {
        page.write(DEADLINES);
        page.write(new Deadlines(2, 20, 21, 26));
        memory.putLong(16, page.writes() + 1);

        assertThat(page.read()).isEmpty();
    }

    /** A page of which only a part was written, as after a loss of power, looks complete by its counter. */
    @Test
    void deadlinesOfWhichOneWordIsAnotherAreNotRead() {
        page.write(DEADLINES);
        assertThat(page.read()).contains(DEADLINES);
        for (int word = 24; word < 56; word += Long.BYTES) {
            long right = memory.getLong(word);
            memory.putLong(word, right + 1);
            assertThat(page.read()).as("byte %s", word).isEmpty();
            memory.putLong(word, right);
        }
        assertThat(page.read()).contains(DEADLINES);
    }
}
