package io.drover.api.history;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.platform.files.SharedFiles;
import io.drover.platform.messages.Times;
import io.drover.proto.client.EventFilter;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.EventSegment;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.Severity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores this node's events and those copied from other nodes. They are grouped into segments by origin and sequence
 * number, with one file for each. Adding events forms the union with those stored, so copies may arrive in any order
 * and any number of times, and a new host with an old name overwrites nothing.
 *
 * <p>One thread loads, adds and flushes; any thread may read. Methods block on the disk. Disk errors are logged and
 * never thrown.
 */
public final class EventArchive {
    /** A search may have to read all of it within the deadline of a call between agents. */
    private static final long BYTES_MAX = 32L << 20;

    /** All versions must agree on this, because agents compare segments by name. */
    private static final int SEQUENCES_PER_SEGMENT = 500;

    private static final String SUFFIX = ".events";
    private static final Logger LOG = LoggerFactory.getLogger(EventArchive.class);

    private final Path folder;
    private final long bytesMax;
    private final Map<String, Summary> segments = new ConcurrentHashMap<>();

    /** Encoded segments that are newer than their files. Other nodes can copy them even if this disk is full. */
    private final Map<String, byte[]> unsaved = new ConcurrentHashMap<>();

    private final AtomicBoolean hasLostSegments = new AtomicBoolean();
    private boolean isFailing;

    /** By origin, the time of the newest event that was trimmed or lost. */
    private final Map<String, Instant> droppedUntil = new ConcurrentHashMap<>();

    private volatile Optional<Event> lastOwn = Optional.empty();

    /**
     * What is known of a segment without reading it.
     *
     * @param warnings its warnings and errors as an encoded segment: they are few, and each incident needs those of all time
     */
    private record Summary(
            String name, String origin, Instant oldest, Instant newest, int bytes, ByteString warnings, String digest) {
        static Summary of(String name, EventSegment segment) {
            List<Event> events = segment.getEventsList();
            return new Summary(
                    name,
                    originOf(events.get(0)),
                    NewestEvents.time(events.get(0)),
                    NewestEvents.time(events.getLast()),
                    segment.getSerializedSize(),
                    EventSegment.newBuilder()
                            .addAllEvents(events.stream()
                                    .filter(event -> event.getSeverityValue() >= Severity.SEVERITY_WARNING_VALUE)
                                    .toList())
                            .build()
                            .toByteString(),
                    digestOf(events.stream()
                            .map(event ->
                                    event.getSequence() + " " + event.getAt().getSeconds() + " "
                                            + event.getAt().getNanos())));
        }

        /** Equal on two agents if they have the same events in this segment. */
        String version() {
            return name + " " + digest;
        }

        EventSegment decodedWarnings() {
            try {
                return EventSegment.parseFrom(warnings);
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError("this process has encoded them", e);
            }
        }

        boolean overlaps(ListEventsRequest request) {
            return !(request.hasSince()
                            && newest.getEpochSecond() < request.getSince().getSeconds())
                    && !(request.hasUntil()
                            && oldest.getEpochSecond() > request.getUntil().getSeconds());
        }
    }

    /** Does not touch the disk. The folder is created when it is first needed. */
    public EventArchive(Path folder) {
        this(folder, BYTES_MAX);
    }

    EventArchive(Path folder, long bytesMax) {
        this.folder = folder;
        this.bytesMax = bytesMax;
    }

    /** Finds the segments that earlier runs have stored. */
    void load() {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                EventSegment segment = read(name);
                if (segment.getEventsCount() > 0) {
                    segments.put(name, Summary.of(name, segment));
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            LOG.warn("events: {} cannot be read: {}", folder, e.toString());
        }
    }

    /** Adds the events that are new. They can be read at once, and are on the disk after {@link #flush}. */
    void add(List<Event> events) {
        events.stream()
                .filter(EventArchive::isValid)
                .collect(Collectors.groupingBy(EventArchive::segmentOf))
                .forEach(this::merge);
        trim();
    }

    /** Like {@link #add}, for the next events of this node's journal, of which there must be at least one. */
    void addOwn(List<Event> events) {
        add(events);
        lastOwn = Optional.of(events.getLast());
    }

    /** Returns from when on, at {@code since} or later, this node's journal may have events that a search does not find. */
    public Instant lacksOwnFrom(Instant since) {
        return lastOwn.filter(last -> Optional.ofNullable(droppedUntil.get(originOf(last)))
                        .map(since::isAfter)
                        .orElse(true))
                .map(last -> TimeOrder.later(since, NewestEvents.time(last)))
                .orElse(since);
    }

    private void merge(String name, List<Event> events) {
        NewestEvents union = new NewestEvents(Integer.MAX_VALUE);
        read(name).getEventsList().forEach(union::add);
        events.forEach(union::add);
        EventSegment merged =
                EventSegment.newBuilder().addAllEvents(union.toList()).build();
        Summary summary = Summary.of(name, merged);
        if (!summary.equals(segments.get(name))) {
            unsaved.put(name, merged.toByteArray());
            segments.put(name, summary);
        }
    }

    /** Trims the node that uses the most space, so that a flood of events cannot displace a dead host's history. */
    private void trim() {
        while (segments.values().stream().mapToLong(Summary::bytes).sum() > bytesMax) {
            Map<String, Long> used = segments.values().stream()
                    .collect(Collectors.groupingBy(Summary::origin, Collectors.summingLong(Summary::bytes)));
            segments.values().stream()
                    .min(Comparator.comparingLong((Summary each) -> -used.getOrDefault(each.origin(), 0L))
                            .thenComparing(Summary::newest))
                    .ifPresent(this::delete);
        }
    }

    private void delete(Summary segment) {
        String name = segment.name();
        droppedUntil.merge(segment.origin(), segment.newest(), TimeOrder::later);
        segments.remove(name);
        unsaved.remove(name);
        try {
            boolean _ = SharedFiles.retrying(() -> Files.deleteIfExists(folder.resolve(name)));
        } catch (IOException e) {
            LOG.warn("events: {} cannot be deleted: {}", folder.resolve(name), e.toString());
        }
    }

    /** Writes the changed segments. Those that fail stay in memory for the next call. */
    void flush() {
        try {
            for (Map.Entry<String, byte[]> segment : Map.copyOf(unsaved).entrySet()) {
                Files.createDirectories(folder);
                SharedFiles.keep(folder.resolve(segment.getKey()), segment.getValue());
                unsaved.remove(segment.getKey());
            }
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                LOG.warn("events: {} cannot be written ({}); new copies are kept in memory", folder, e.toString());
            }
            isFailing = true;
        }
    }

    /**
     * Adds the events that pass a request's filters. Reads only the segments that can change the result.
     *
     * @return the segments that it has read, for the {@code searched_segments} of a request to other agents
     */
    @CanIgnoreReturnValue
    public List<String> search(ListEventsRequest request, NewestEvents found) {
        Set<String> searchedByCaller = Set.copyOf(request.getSearchedSegmentsList());
        List<String> searched = new ArrayList<>();
        EventFilter filter = new EventFilter(request);
        List<Summary> newestFirst = segments.values().stream()
                .filter(segment -> segment.overlaps(request) && !searchedByCaller.contains(segment.version()))
                .sorted(Comparator.comparing(Summary::newest).reversed())
                .toList();
        for (Summary segment : newestFirst) {
            if (found.cutOff().filter(segment.newest()::isBefore).isEmpty()) {
                EventSegment events = request.getLeastSeverityValue() >= Severity.SEVERITY_WARNING_VALUE
                        ? segment.decodedWarnings()
                        : segment(segment.name());
                events.getEventsList().stream().filter(filter).forEach(found::add);
                // A damaged segment is empty, and has to come from another agent.
                if (events.getEventsCount() > 0) {
                    searched.add(segment.version());
                }
            }
        }
        return searched;
    }

    /** Returns the digest of each segment by name, without reading the disk. */
    SortedMap<String, String> digests() {
        SortedMap<String, String> digests = new TreeMap<>();
        segments.forEach((name, summary) -> digests.put(name, summary.digest()));
        return digests;
    }

    /** Returns whether a segment from another agent's list may add anything. */
    boolean lacks(String name, String digest) {
        Summary known = segments.get(name);
        return known == null || !known.digest().equals(digest);
    }

    /** Returns a segment, which is empty if it is unknown or unreadable. */
    EventSegment segment(String name) {
        return segments.containsKey(name) ? read(name) : EventSegment.getDefaultInstance();
    }

    /** Whether a segment has become unreadable since the last call, and so has to be copied again. */
    boolean takeLoss() {
        return hasLostSegments.getAndSet(false);
    }

    private EventSegment read(String name) {
        Summary expected = segments.get(name);
        byte[] pending = unsaved.get(name);
        Path file = folder.resolve(name);
        if (expected == null && !Files.exists(file)) {
            return EventSegment.getDefaultInstance();
        }
        try {
            EventSegment segment = EventSegment.parseFrom(
                    pending != null ? pending : SharedFiles.retrying(() -> Files.readAllBytes(file)));
            if (segment.getEventsCount() == 0
                    || !segment.getEventsList().stream().map(Event::getAt).allMatch(Times::isValid)) {
                throw new IOException("the file is damaged");
            }
            return segment;
        } catch (IOException e) {
            LOG.warn("events: {} is skipped: {}", file, e.toString());
            if (expected != null && segments.remove(name, expected)) {
                droppedUntil.merge(expected.origin(), expected.newest(), TimeOrder::later);
                hasLostSegments.set(true);
            }
            return EventSegment.getDefaultInstance();
        }
    }

    /** The origin becomes part of a file name. */
    private static boolean isValid(Event event) {
        try {
            var _ = new NodeId(event.getOrigin());
            return Times.isValid(event.getAt());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The number comes first, because Windows reserves file names such as "aux". */
    private static String segmentOf(Event event) {
        return event.getSequence() / SEQUENCES_PER_SEGMENT + "-" + originOf(event) + SUFFIX;
    }

    /** File names ignore case on Windows. */
    private static String originOf(Event event) {
        return event.getOrigin().toLowerCase(Locale.ROOT);
    }

    static String digestOf(Stream<String> parts) {
        return UUID.nameUUIDFromBytes(parts.collect(Collectors.joining(",")).getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
