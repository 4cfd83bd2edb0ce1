package io.drover.node.watchdog;

import io.drover.disk.BootMark;
import io.drover.disk.DeadlineFile;
import io.drover.engine.watchdog.Deadlines;
import io.drover.model.VmId;
import io.drover.node.TestLog;
import io.drover.node.TestLoop;
import io.drover.node.watchdog.FakeGuests.State;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** In virtual time, with the file that agent and watchdog process share. Times are seconds since the beginning of each test. */
abstract class WatchdogFixture {
    static final BootMark BOOT = new BootMark(5L << 40);
    static final VmId ONE = new VmId("one");
    static final VmId TWO = new VmId("two");
    static final Duration POLL_EVERY = Duration.ofMillis(25);

    final TestLoop loop = new TestLoop();
    final TestLog log = new TestLog();
    final long beginning = loop.nanos();
    final FakeGuests guests = new FakeGuests(loop);
    final Deadlines deadlines = deadlines(10, 11, 16);

    @TempDir
    Path folder;

    WatchdogPage file;

    @BeforeEach
    void begin() throws IOException {
        file = DeadlineFile.open(folder.resolve("deadlines"), BOOT);
        guests.states.put(ONE, State.RUNS);
        guests.states.put(TWO, State.RUNS);
    }

    Watchdog watchdog() {
        Watchdog watchdog = new Watchdog(loop, file, guests, HardwareWatchdog.NONE, Duration.ZERO, "1", log);
        watchdog.start(POLL_EVERY);
        return watchdog;
    }

    Deadlines deadlines(double holdAt, double killAt, double clearAt) {
        return new Deadlines(1, at(holdAt), at(killAt), at(clearAt));
    }

    long at(double seconds) {
        return beginning + (long) (seconds * 1_000_000_000L);
    }

    void until(double seconds) {
        loop.passUntil(Duration.ofNanos(at(seconds) - beginning));
    }
}
