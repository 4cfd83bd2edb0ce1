package io.drover.api.events;

import io.drover.engine.history.OpenIncidents;
import io.drover.model.NodeId;
import io.drover.model.event.Event;
import io.drover.model.event.Reason;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's events. The newest are kept in memory, and a dedicated thread writes all of them as JSON lines to two
 * size-limited files in the data directory. A failing or hung disk is logged and blocks no caller: events are still
 * kept in memory. After a restart, numbering resumes where the files end.
 *
 * <p>Thread-safe.
 */
public final class EventJournal implements AutoCloseable {
    /** Size limit of each of the two files. */
    public static final long FILE_BYTES_MAX = 4 << 20;

    /** How many events are kept in memory. */
    public static final int IN_MEMORY = 1_000;

    /** The most concurrent followers. */
    public static final int FOLLOWERS_MAX = 100;

    private static final Logger LOG = LoggerFactory.getLogger(EventJournal.class);

    private final NodeId origin;
    private final InstantSource clock;
    private final JournalFiles files;
    private final JournalWriter writer;
    private final List<EventFollower> followers = new CopyOnWriteArrayList<>();
    private final Object lock = new Object();

    /** The newest events, oldest first; guarded by the lock. */
    private final ArrayDeque<Event> newest = new ArrayDeque<>();

    /** Guarded by the lock. */
    private final OpenIncidents incidents = new OpenIncidents();

    /** Number of the last event; guarded by the lock. */
    private long sequence;

    private EventJournal(NodeId origin, InstantSource clock, JournalFiles files, long sequence) {
        this.origin = origin;
        this.clock = clock;
        this.files = files;
        this.sequence = sequence;
        this.writer = new JournalWriter(files);
    }

    /**
     * Opens and continues the journal. If the files are unreadable, it logs that, starts at 1 and stays in memory until
     * they can be written.
     *
     * @param folder where the files are; created if missing
     * @param origin this node
     * @param clock the node's clock
     */
    public static EventJournal open(Path folder, NodeId origin, InstantSource clock) {
        return open(folder, origin, clock, FILE_BYTES_MAX);
    }

    static EventJournal open(Path folder, NodeId origin, InstantSource clock, long fileBytesMax) {
        JournalFiles files = new JournalFiles(folder, fileBytesMax);
        long last = 0;
        try {
            last = files.open();
        } catch (IOException e) {
            LOG.warn("events: cannot be read from {} ({}); numbering restarts at 1", folder, e.toString());
        }
        return new EventJournal(origin, clock, files, last);
    }

    /** Records an event and notifies the followers. Never blocks on the disk. */
    public Event append(Reason reason) {
        Event event;
        synchronized (lock) {
            sequence++;
            event = incidents.place(new Event(clock.instant(), origin, sequence, reason));
            newest.addLast(event);
            if (newest.size() > IN_MEMORY) {
                newest.removeFirst();
            }
            // The lock ensures that the files and followers get the events in order.
            writer.offer(event);
            followers.forEach(follower -> follower.offer(event));
        }
        followers.forEach(EventFollower::wake);
        return event;
    }

    /**
     * Returns the newest events, oldest first. Reads the files if memory holds too few.
     *
     * @param limit the most events to return; at least 0
     */
    public List<Event> latest(int limit) {
        return latest(limit, Instant.MIN, any -> true);
    }

    /**
     * Returns the newest events that are wanted, oldest first. Reads the files if memory holds too few.
     *
     * @param limit the most events to return; at least 0
     * @param horizon no earlier event is wanted, so the files are not read if memory reaches back that far
     */
    public List<Event> latest(int limit, Instant horizon, Predicate<Event> isWanted) {
        List<Event> recent;
        synchronized (lock) {
            recent = List.copyOf(newest);
        }
        List<Event> found = recent.stream().filter(isWanted).toList();
        Optional<Event> oldest = recent.stream().findFirst();
        boolean isAll = oldest.filter(
                        first -> first.sequence() == 1 || first.at().isBefore(horizon))
                .isPresent();
        if (isAll || limit <= found.size()) {
            return found.subList(Math.max(0, found.size() - limit), found.size());
        }
        long before = oldest.map(Event::sequence).orElse(Long.MAX_VALUE);
        try {
            List<Event> events = new ArrayList<>(
                    files.read(event -> event.sequence() < before && isWanted.test(event), limit - found.size()));
            events.addAll(found);
            return Collections.unmodifiableList(events);
        } catch (IOException e) {
            LOG.warn("events: the files cannot be read: {}", e.toString());
            return found;
        }
    }

    /**
     * Starts following events.
     *
     * @param backlog how many recent events to replay first; at least 0
     * @param available called after each event on the thread that records it. It must return immediately, and may call
     *     {@link EventFollower#poll} once the follower {@linkplain EventFollower#isInMemory is in memory}
     * @throws RequestException if there are already {@link #FOLLOWERS_MAX} followers
     */
    public EventFollower follow(int backlog, Runnable available) {
        synchronized (lock) {
            if (followers.size() >= FOLLOWERS_MAX) {
                throw new RequestException(RequestError.of(
                        ErrorKind.REFUSED,
                        "the events of node '" + origin + "' cannot be followed",
                        FOLLOWERS_MAX + " clients are already following them",
                        "ask another node, or close one of those clients"));
            }
            EventFollower follower = new EventFollower(backlog(backlog), available, followers::remove);
            followers.add(follower);
            return follower;
        }
    }

    /** Flushes pending events for up to two seconds. Later events are kept in memory only. */
    @Override
    public void close() {
        writer.close();
    }

    /** Returns the newest {@code limit} events, including those only on disk. The caller holds the lock. */
    private Backlog backlog(int limit) {
        List<Event> recent = List.copyOf(newest);
        long first = recent.isEmpty() ? sequence + 1 : recent.get(0).sequence();
        int older = Math.max(0, limit - recent.size());
        return new Backlog(
                files, first - older, first, recent.subList(Math.max(0, recent.size() - limit), recent.size()));
    }
}
