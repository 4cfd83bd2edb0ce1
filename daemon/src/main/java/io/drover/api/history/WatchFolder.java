package io.drover.api.history;

import io.drover.platform.files.SharedFiles;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ListWatchesResponse;
import io.drover.proto.v1.Watch;
import io.drover.proto.v1.WatchedPeriod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The watches that this agent has made or copied, a file for each. Blocks on the disk; thread-safe. */
public final class WatchFolder implements AutoCloseable {
    private static final Duration KEPT = Duration.ofDays(400);
    private static final long BYTES_MAX = 256L << 20;
    private static final int ANSWER_BYTES = 1 << 20;

    /** The newest watch grows each second. A loss of power may cost this much of it, which the hosts' logs fill in. */
    private static final Duration WRITE_EVERY = Duration.ofSeconds(30);

    private static final Pattern NAME = Pattern.compile("([0-9]{1,15})\\.watch");
    private static final Logger LOG = LoggerFactory.getLogger(WatchFolder.class);

    private final Path folder;
    private Optional<Watch> newest = Optional.empty();
    private Watch written = Watch.getDefaultInstance();

    public WatchFolder(Path folder) {
        this.folder = folder;
    }

    /** Takes a new watch, or a longer copy of the newest. */
    public synchronized void put(Watch watch) {
        if (newest.filter(known -> !known.getSince().equals(watch.getSince())).isPresent()) {
            close();
        }
        newest = Optional.of(watch);
        boolean isNew = !written.getSince().equals(watch.getSince());
        if (isNew
                || !written.getLapsesList().equals(watch.getLapsesList())
                || written.getRunsCount() != watch.getRunsCount()
                || written.getAddedCount() != watch.getAddedCount()
                || written.getRemovedCount() != watch.getRemovedCount()
                || !end(watch).isBefore(end(written).plus(WRITE_EVERY))) {
            write(watch, isNew);
        }
    }

    private static Instant end(Watch watch) {
        return Times.fromProto(watch.getUntil());
    }

    private void write(Watch watch, boolean isNew) {
        try {
            Files.createDirectories(folder);
            SharedFiles.keep(
                    folder.resolve(Times.fromProto(watch.getSince()).toEpochMilli() + ".watch"), watch.toByteArray());
            if (isNew) {
                dropOldest(end(watch));
            }
        } catch (IOException e) {
            LOG.warn("availability: {} cannot be written: {}", folder, e.toString());
        }
        written = watch;
    }

    private void dropOldest(Instant now) throws IOException {
        long bytes = 0;
        for (Map.Entry<Instant, Path> file : files().descendingMap().entrySet()) {
            bytes += Files.size(file.getValue());
            if (bytes > BYTES_MAX || file.getKey().isBefore(now.minus(KEPT))) {
                Files.delete(file.getValue());
            }
        }
    }

    /** Returns until when this agent has watches; the epoch if it has none. */
    public synchronized Instant end() {
        return newest.or(() -> Optional.ofNullable(files().lastEntry()).flatMap(file -> read(file.getValue())))
                .map(WatchFolder::end)
                .orElse(Instant.EPOCH);
    }

    /** Returns the first watches that end after a time, without those that lie within the caller's periods. */
    public synchronized ListWatchesResponse after(Instant time, List<WatchedPeriod> periods) {
        ListWatchesResponse.Builder answer = ListWatchesResponse.newBuilder();
        if (newest.filter(last -> !Times.fromProto(last.getSince()).isAfter(time))
                .isPresent()) {
            newest.filter(last -> end(last).isAfter(time)).ifPresent(answer::addWatches);
            return answer.build();
        }
        NavigableMap<Instant, Path> files = files();
        long bytes = 0;
        PeriodMap<Boolean> known = new PeriodMap<>();
        periods.forEach(
                period -> known.put(Times.fromProto(period.getSince()), Times.fromProto(period.getUntil()), true));
        for (Map.Entry<Instant, Path> file : files.tailMap(Objects.requireNonNullElse(files.floorKey(time), time))
                .entrySet()) {
            Instant next = files.higherKey(file.getKey());
            // The names are rounded down to milliseconds.
            if (next != null && known.covers(file.getKey().plusMillis(1), next)) {
                continue;
            }
            if (bytes > ANSWER_BYTES) {
                return answer.setMore(true).build();
            }
            Optional<Watch> watch = read(file.getValue())
                    .map(stored -> newest.filter(last -> last.getSince().equals(stored.getSince()))
                            .orElse(stored))
                    .filter(found ->
                            end(found).isAfter(time) && !known.covers(Times.fromProto(found.getSince()), end(found)));
            watch.ifPresent(answer::addWatches);
            bytes += watch.map(Watch::getSerializedSize).orElse(0);
        }
        return answer.build();
    }

    private NavigableMap<Instant, Path> files() {
        NavigableMap<Instant, Path> found = new TreeMap<>();
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            files.forEach(file -> {
                Matcher name = NAME.matcher(file.getFileName().toString());
                if (name.matches()) {
                    found.put(Instant.ofEpochMilli(Long.parseLong(name.group(1))), file);
                }
            });
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("availability: {} cannot be read: {}", folder, e.toString());
        }
        return found;
    }

    private static Optional<Watch> read(Path file) {
        try {
            return Optional.of(Watch.parseFrom(Files.readAllBytes(file)));
        } catch (IOException e) {
            LOG.warn("availability: {} is left out: {}", file, e.toString());
            return Optional.empty();
        }
    }

    /** Writes what is only in memory. The folder can still be used. */
    @Override
    public synchronized void close() {
        newest.filter(last -> !last.equals(written)).ifPresent(last -> write(last, false));
    }
}
