package io.drover.sim.lab;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Tails the serial logs of all guests under a directory and records when each tick arrives. A guest prints a counter on
 * every tick, so the gap between consecutive ticks is what the guest experienced: across a migration, its blackout.
 * Output written before the observation starts is ignored. An observer that gets no processor for a while measures less
 * exactly, and says so, but it sees the same ticks and moves.
 *
 * <p>Observes once. Not thread-safe.
 */
public final class GuestObserver {
    /** Interval between scans for new log files, which are read from the start. */
    private static final long RESCAN_NANOS = Duration.ofMillis(20).toNanos();

    /** Polling interval, and so the resolution of arrival times. */
    private static final long PAUSE_NANOS = Duration.ofMillis(1).toNanos();

    private final Path root;
    private final Map<Path, Log> logs = new TreeMap<>();
    private final Map<String, TickTrack> tracks = new TreeMap<>();
    private final byte[] buffer = new byte[64 << 10];
    private long scannedAt;

    /** Watches every {@code <node>/guests/<vm>/serial-N.log} under a directory. */
    public GuestObserver(Path root) {
        this.root = root;
    }

    /**
     * Watches until {@code stop} returns true.
     *
     * @throws UncheckedIOException if a log cannot be read
     */
    public TickObservation observe(BooleanSupplier stop) {
        try {
            scannedAt = System.nanoTime();
            scan(true);
            while (!stop.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
                if (System.nanoTime() - scannedAt >= RESCAN_NANOS) {
                    catchUp();
                } else {
                    logs.values().forEach(this::read);
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            // The first reads the last lines, and the second judges them.
            catchUp();
            catchUp();
            return new TickObservation(
                    tracks.values().stream().map(TickTrack::result).toList());
        } finally {
            logs.values().forEach(Log::close);
        }
    }

    /** Judges the lines read so far, after a look at every log has brought in all that was written before them. */
    private void catchUp() {
        long began = System.nanoTime();
        scan(false);
        logs.values().forEach(this::read);
        tracks.values().forEach(track -> track.judgeLinesReadBy(began));
    }

    private void scan(boolean first) {
        long began = System.nanoTime();
        SerialLogs.below(root, 5).stream()
                .filter(file -> !logs.containsKey(file))
                .forEach(file -> logs.put(file, open(file, first)));
        scannedAt = began;
    }

    private Log open(Path file, boolean skipPast) {
        String vm = file.getName(file.getNameCount() - 2).toString();
        try {
            RandomAccessFile input = new RandomAccessFile(file.toFile(), "r");
            input.seek(skipPast ? input.length() : 0);
            return new Log(
                    file, input, tracks.computeIfAbsent(vm, TickTrack::new).addCopy(), scannedAt);
        } catch (IOException e) {
            throw new UncheckedIOException("serial log " + file, e);
        }
    }

    private void read(Log log) {
        try {
            long began = System.nanoTime();
            if (log.input.length() < log.input.getFilePointer()) {
                // The agent has rotated it.
                log.input.seek(0);
            }
            int count;
            do {
                count = log.input.read(buffer);
                log.take(buffer, count, System.nanoTime());
            } while (count == buffer.length);
            log.exhaustedAt = began;
        } catch (IOException e) {
            throw new UncheckedIOException("serial log " + log.file, e);
        }
    }

    /** A log file being tailed. */
    private static final class Log {
        private final Path file;
        private final RandomAccessFile input;
        private final TickTrack.Copy copy;
        private final StringBuilder line = new StringBuilder();

        /** Whatever is still unread was written after this time. */
        private long exhaustedAt;

        Log(Path file, RandomAccessFile input, TickTrack.Copy copy, long exhaustedAt) {
            this.file = file;
            this.input = input;
            this.copy = copy;
            this.exhaustedAt = exhaustedAt;
        }

        void take(byte[] bytes, int count, long now) {
            for (int i = 0; i < count; i++) {
                if (bytes[i] != '\n') {
                    line.append((char) bytes[i]);
                    continue;
                }
                copy.add(line.toString(), exhaustedAt, now);
                line.setLength(0);
            }
        }

        void close() {
            try {
                input.close();
            } catch (IOException e) {
                throw new UncheckedIOException("serial log " + file, e);
            }
        }
    }
}
