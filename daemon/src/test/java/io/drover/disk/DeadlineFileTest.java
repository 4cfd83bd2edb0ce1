package io.drover.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.engine.watchdog.Deadlines;
import io.drover.node.watchdog.WatchdogPage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeadlineFileTest {
    private static final BootMark BOOT = new BootMark(5L << 40);
    private static final Deadlines SOME = new Deadlines(7, -30, -20, Long.MAX_VALUE);

    private static final Instant START = Instant.parse("2026-12-01T12:00:00Z");

    @TempDir
    private Path folder;

    @Test
    void watchdogReadsWhatTheAgentWrote() throws IOException {
        WatchdogPage agents = DeadlineFile.open(file(), BOOT);
        WatchdogPage watchdogs = DeadlineFile.existing(file(), Optional.of(BOOT));
        assertThat(watchdogs.read()).isEmpty();

        agents.write(SOME);
        watchdogs.setHeld(true);
        agents.setStopped(true);
        watchdogs.setBeat(-5, "1");

        assertThat(watchdogs.read()).contains(SOME);
        assertThat(agents.isHeld()).isTrue();
        assertThat(watchdogs.isStopped()).isTrue();
        assertThat(agents.beat()).isEqualTo(-5);
    }

    @Test
    void nextAgentOfTheSameRunFindsWhatTheLastOneLeft() throws IOException {
        DeadlineFile.open(file(), BOOT).write(SOME);

        assertThat(DeadlineFile.open(file(), BOOT).read()).contains(SOME);
    }

    @Test
    void nothingIsLeftAfterARestartOfTheHost() throws IOException {
        WatchdogPage before = DeadlineFile.open(file(), BOOT);
        before.write(SOME);
        before.setHeld(true);
        BootMark later = new BootMark(6L << 40);

        assertThatThrownBy(() -> DeadlineFile.existing(file(), Optional.of(later)))
                .hasMessageContaining("before the host's last boot");
        WatchdogPage after = DeadlineFile.open(file(), later);
        assertThat(after.read()).isEmpty();
        assertThat(after.isHeld()).isFalse();
    }

    @Test
    void whatIsHalfWrittenIsNotRead() throws IOException {
        WatchdogPage agents = DeadlineFile.open(file(), BOOT);
        agents.write(SOME);
        try (FileChannel channel = FileChannel.open(file(), StandardOpenOption.WRITE)) {
            ByteBuffer other =
                    ByteBuffer.allocate(8).order(ByteOrder.nativeOrder()).putLong(0, 99);
            channel.write(other, 40);
        }

        assertThat(agents.read()).isEmpty();
        agents.write(SOME);
        assertThat(agents.read()).contains(SOME);
    }

    @Test
    void readerNeverSeesAMixtureOfTwoWrites() throws Exception {
        WatchdogPage agents = DeadlineFile.open(file(), BOOT);
        WatchdogPage watchdogs = DeadlineFile.existing(file(), Optional.of(BOOT));
        AtomicBoolean done = new AtomicBoolean();
        Thread writer = new Thread(() -> {
            for (long i = 1; i < 200_000; i++) {
                agents.write(new Deadlines(i, i, i, i));
            }
            done.set(true);
        });
        writer.start();
        long seen = 0;
        while (!done.get()) {
            Deadlines found = watchdogs.read().orElse(new Deadlines(0, 0, 0, 0));
            assertThat(found).isEqualTo(new Deadlines(found.killAt(), found.killAt(), found.killAt(), found.killAt()));
            seen = Math.max(seen, found.killAt());
        }
        writer.join();
        assertThat(watchdogs.read().orElseThrow().killAt()).isEqualTo(199_999).isGreaterThanOrEqualTo(seen);
    }

    // ---- where the kernel has no mark

    /** The mark by which an agent goes that starts after so much time since the host's start, at this time of day. */
    private BootMark presentRun(Duration up, Instant time) throws IOException {
        return DeadlineFile.presentRun(file(), Optional.empty(), InstantSource.fixed(time), up.toNanos());
    }

    private WatchdogPage watchdogLooks(Duration up, Instant time) throws IOException {
        WatchdogPage page = DeadlineFile.existing(file(), Optional.empty());
        page.setBeat(up.toNanos(), "1");
        page.setZeroAt(DeadlineFile.zeroAt(InstantSource.fixed(time), up.toNanos()));
        return page;
    }

    @Test
    void runIsTheSameForAsLongAsAWatchdogLivesWhateverTheClocksSay() throws IOException {
        BootMark first = presentRun(Duration.ofMinutes(1), START);
        DeadlineFile.open(file(), first).write(SOME);
        WatchdogLock watchdog = WatchdogLock.take(folder).orElseThrow();

        assertThat(presentRun(Duration.ofDays(12), START.plus(Duration.ofDays(13))))
                .isEqualTo(first);
        watchdog.close();

        assertThat(DeadlineFile.existing(file(), Optional.empty()).read()).contains(SOME);
    }

    @Test
    void clocksMayDriftForAsLongAsAWatchdogHasLived() throws IOException {
        BootMark first = presentRun(Duration.ofMinutes(1), START);
        Instant later = START.plus(Duration.ofDays(12)).plusSeconds(25);
        watchdogLooks(Duration.ofDays(12), later);

        assertThat(presentRun(Duration.ofDays(12).plusSeconds(5), later.plusSeconds(6)))
                .isEqualTo(first);
    }

    @Test
    void runThatNoWatchdogHasLivedThroughIsAnother() throws IOException {
        BootMark first = presentRun(Duration.ofMinutes(1), START);
        DeadlineFile.open(file(), first).write(SOME);
        watchdogLooks(Duration.ofHours(1), START.plus(Duration.ofHours(1)));

        BootMark second = presentRun(Duration.ofMinutes(1), START.plus(Duration.ofHours(2)));

        assertThat(second.isSame(first)).isFalse();
        assertThat(DeadlineFile.open(file(), second).read()).isEmpty();
    }

    @Test
    void hostThatHasLostItsTimeIsNotTakenForTheRunBefore() throws IOException {
        BootMark first = presentRun(Duration.ofMinutes(1), START);
        watchdogLooks(Duration.ofHours(1), START.plus(Duration.ofHours(1)));

        assertThat(presentRun(Duration.ofMinutes(1), START).isSame(first)).isFalse();
    }

    @Test
    void fileOfVersion01IsGoneOnWith() throws IOException {
        long zeroAt = START.minusSeconds(60).getEpochSecond();
        DeadlineFile.open(file(), new BootMark(zeroAt)).write(SOME);

        BootMark afterwards = presentRun(Duration.ofMinutes(5), START.plus(Duration.ofMinutes(4)));
        assertThat(afterwards).isEqualTo(new BootMark(zeroAt));
        assertThat(afterwards.isSame(new BootMark(zeroAt + 3)))
                .as("a file that an agent wrote which had started later")
                .isTrue();
        assertThat(DeadlineFile.open(file(), afterwards).read()).contains(SOME);
        assertThat(presentRun(Duration.ofMinutes(1), START.plus(Duration.ofHours(1)))
                        .isSame(afterwards))
                .isFalse();
    }

    private Path file() {
        return folder.resolve("deadlines");
    }
}
