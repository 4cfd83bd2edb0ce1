package io.drover.api.history;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Parser;
import com.google.protobuf.Timestamp;
import io.drover.engine.history.PeriodMap;
import io.drover.engine.history.ShiftRecorder;
import io.drover.model.TimeOrder;
import io.drover.platform.files.SharedFiles;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ListWatchesResponse;
import io.drover.proto.v1.ShiftPeriod;
import io.drover.proto.v1.StoredShift;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shifts that this agent has made or copied, a file for each. Of two copies, it keeps the longer. Thread-safe; only
 * the synchronized methods wait for the disk.
 */
final class ShiftFolder implements AutoCloseable {
    private static final Duration KEPT = Duration.ofDays(400);
    private static final long BYTES_MAX = 256L << 20;
    private static final int ANSWER_BYTES = 1 << 20;

    /** The newest shift grows each second. A loss of power may cost this much of it, which the hosts' logs fill in. */
    private static final Duration WRITE_EVERY = Duration.ofSeconds(30);

    /** Reads only the period of a shift, whose two fields have the same numbers. */
    private static final Parser<ShiftPeriod> PERIOD = DiscardUnknownFieldsParser.wrap(ShiftPeriod.parser());

    private static final String SUFFIX = ".watch";
    private static final Logger LOG = LoggerFactory.getLogger(ShiftFolder.class);

    private final Path folder;
    private final InstantSource clock;
    private final Map<String, Summary> shifts = new ConcurrentHashMap<>();
    private final AtomicBoolean hasLostShifts = new AtomicBoolean();
    private volatile Optional<Growing> growing = Optional.empty();
    private volatile Optional<SegmentList> offered = Optional.empty();
    private volatile Instant droppedUntil = Instant.EPOCH;
    private StoredShift written = StoredShift.getDefaultInstance();
    private boolean isLoaded;
    private boolean isOfferOutdated = true;

    private record Summary(Instant since, Instant until, int bytes) {
        static Summary of(StoredShift shift) {
            return of(shift.getSince(), shift.getUntil(), shift.getSerializedSize());
        }

        static Summary of(Timestamp since, Timestamp until, int bytes) {
            return new Summary(Times.fromProto(since), Times.fromProto(until), bytes);
        }

        String name() {
            return since.toEpochMilli() + SUFFIX;
        }
    }

    /** The shift that a coordinator is recording. It may be longer than its file. */
    private record Growing(String name, StoredShift shift, boolean isOwn, Instant extendedAt) {}

    ShiftFolder(Path folder, InstantSource clock) {
        this.folder = folder;
        this.clock = clock;
    }

    private void load() {
        if (!isLoaded && Files.isDirectory(folder)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
                files.forEach(this::load);
            } catch (IOException | DirectoryIteratorException e) {
                LOG.warn("availability: {} cannot be read: {}", folder, e.toString());
            }
        }
        isLoaded = true;
    }

    private void load(Path file) {
        try {
            byte[] bytes = SharedFiles.retrying(() -> Files.readAllBytes(file));
            ShiftPeriod period = PERIOD.parseFrom(bytes);
            requireSound(file, period.getSince(), period.getUntil());
            Summary found = Summary.of(period.getSince(), period.getUntil(), bytes.length);
            shifts.put(found.name(), found);
        } catch (IOException e) {
            LOG.warn("availability: {} is left out: {}", file, e.toString());
        }
    }

    private static void requireSound(Path file, Timestamp since, Timestamp until) throws IOException {
        if (!Times.isValid(since)
                || !Times.isValid(until)
                || !file.endsWith(Summary.of(since, until, 0).name())) {
            throw new IOException("the file is damaged");
        }
    }

    /**
     * Takes the shift that a coordinator is recording.
     *
     * @param isOwn whether this node is that coordinator
     */
    synchronized void extend(StoredShift shift, boolean isOwn) {
        load();
        Summary next = Summary.of(shift);
        Summary known = shifts.get(next.name());
        if (known != null && known.until.isAfter(next.until)) {
            return;
        }
        if (!isGrowing(next.name())) {
            close();
        }
        growing = Optional.of(new Growing(next.name(), shift, isOwn, clock.instant()));
        shifts.put(next.name(), next);
        if (known == null) {
            dropOldest(next.until);
        }
        if (!written.getSince().equals(shift.getSince())
                || !written.getLapsesList().equals(shift.getLapsesList())
                || written.getRunsCount() != shift.getRunsCount()
                || written.getFailoversCount() != shift.getFailoversCount()
                || written.getAddedCount() != shift.getAddedCount()
                || written.getRemovedCount() != shift.getRemovedCount()
                || !next.until.isBefore(Times.fromProto(written.getUntil()).plus(WRITE_EVERY))) {
            save(shift);
        }
    }

    private boolean isGrowing(String name) {
        return growing.filter(current -> current.name.equals(name)).isPresent();
    }

    /** Returns the shift that this node is recording as the coordinator. */
    Optional<StoredShift> own() {
        return growing.filter(Growing::isOwn).map(Growing::shift);
    }

    /** Returns whether a shift from another agent's list would add anything. */
    boolean lacks(String name, String digest) {
        Summary known = shifts.get(name);
        return Long.parseLong(digest) > (known == null ? droppedUntil : known.until).toEpochMilli();
    }

    /**
     * Takes another agent's copy of a finished shift.
     *
     * @throws UncheckedIOException if it cannot be stored
     */
    synchronized void add(StoredShift shift) {
        load();
        Summary copy = Summary.of(shift);
        Summary known = shifts.get(copy.name());
        if (known != null && !copy.until.isAfter(known.until)) {
            return;
        }
        try {
            write(shift);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        growing = growing.filter(current -> !current.name.equals(copy.name()));
        shifts.put(copy.name(), copy);
        isOfferOutdated = true;
    }

    private void save(StoredShift shift) {
        try {
            write(shift);
        } catch (IOException e) {
            LOG.warn("availability: {} cannot be written: {}", folder, e.toString());
        }
        written = shift;
    }

    private void write(StoredShift shift) throws IOException {
        Files.createDirectories(folder);
        SharedFiles.keep(folder.resolve(Summary.of(shift).name()), shift.toByteArray());
    }

    private void dropOldest(Instant now) {
        long bytes = shifts.values().stream().mapToLong(Summary::bytes).sum();
        for (Summary shift : oldestFirst(any -> true)) {
            if (bytes <= BYTES_MAX && !shift.since.isBefore(now.minus(KEPT))) {
                return;
            }
            bytes -= shift.bytes;
            droppedUntil = TimeOrder.later(droppedUntil, shift.until);
            shifts.remove(shift.name());
            try {
                Files.deleteIfExists(folder.resolve(shift.name()));
            } catch (IOException e) {
                LOG.warn("availability: {} cannot be deleted: {}", folder.resolve(shift.name()), e.toString());
            }
        }
    }

    private List<Summary> oldestFirst(Predicate<Summary> isWanted) {
        return shifts.values().stream()
                .filter(isWanted)
                .sorted(Comparator.comparing(Summary::since))
                .toList();
    }

    /** Brings {@link #offered} up to date. A shift that is no longer extended counts as finished. */
    synchronized void refresh() {
        load();
        if (growing.filter(current -> clock.instant().isAfter(current.extendedAt.plus(ShiftRecorder.GAP_MAX)))
                .isPresent()) {
            close();
        }
        if (isOfferOutdated) {
            SortedMap<String, String> ends = new TreeMap<>();
            shifts.forEach((name, shift) -> ends.put(name, Long.toString(shift.until.toEpochMilli())));
            growing.ifPresent(current -> ends.remove(current.name));
            offered = Optional.of(SegmentList.of(ends));
            isOfferOutdated = false;
        }
    }

    /** Returns the finished shifts, which change only once a day in an idle cluster. Empty until the folder is read. */
    Optional<SegmentList> offered() {
        return offered;
    }

    /** Whether a shift has become unreadable since the last call, and so has to be copied again. */
    boolean takeLoss() {
        return hasLostShifts.getAndSet(false);
    }

    /** Returns until when this agent has shifts; the epoch if it has none. */
    synchronized Instant end() {
        load();
        return shifts.values().stream().map(Summary::until).reduce(Instant.EPOCH, TimeOrder::later);
    }

    /** Returns the first shifts that end after a time, without those that lie within the caller's periods. */
    synchronized ListWatchesResponse after(Instant time, List<ShiftPeriod> periods) {
        load();
        PeriodMap<Boolean> known = new PeriodMap<>();
        periods.forEach(
                period -> known.put(Times.fromProto(period.getSince()), Times.fromProto(period.getUntil()), true));
        ListWatchesResponse.Builder answer = ListWatchesResponse.newBuilder();
        long bytes = 0;
        for (Summary summary : oldestFirst(each -> each.until.isAfter(time) && !known.covers(each.since, each.until))) {
            if (bytes > ANSWER_BYTES) {
                return answer.setMore(true).build();
            }
            Optional<StoredShift> shift = read(summary.name());
            shift.ifPresent(answer::addShifts);
            bytes += shift.isPresent() ? summary.bytes : 0;
        }
        return answer.build();
    }

    /** Returns a shift, unless it is unknown or unreadable. */
    synchronized Optional<StoredShift> read(String name) {
        if (!shifts.containsKey(name)) {
            return Optional.empty();
        } else if (isGrowing(name)) {
            return growing.map(Growing::shift);
        }
        Path file = folder.resolve(name);
        try {
            StoredShift shift = StoredShift.parseFrom(SharedFiles.retrying(() -> Files.readAllBytes(file)));
            requireSound(file, shift.getSince(), shift.getUntil());
            return Optional.of(shift);
        } catch (IOException e) {
            LOG.warn("availability: {} is left out: {}", file, e.toString());
            shifts.remove(name);
            isOfferOutdated = true;
            hasLostShifts.set(true);
            return Optional.empty();
        }
    }

    /** Writes what is only in memory. The folder can still be used. */
    @Override
    public synchronized void close() {
        growing.map(Growing::shift).filter(last -> !last.equals(written)).ifPresent(this::save);
        growing = Optional.empty();
        isOfferOutdated = true;
    }
}
