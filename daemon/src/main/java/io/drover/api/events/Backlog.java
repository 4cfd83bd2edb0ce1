package io.drover.api.events;

import io.drover.model.event.Event;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The events that predate a follower, oldest first. The files are read a few events at a time, so even a long backlog
 * or a slow reader needs little memory. Use from one thread at a time.
 */
final class Backlog {
    private static final Logger LOG = LoggerFactory.getLogger(Backlog.class);

    private final JournalFiles files;
    private final long from;
    private final long before;
    private final Iterator<Event> recent;
    private final ArrayDeque<Event> page = new ArrayDeque<>();
    private Optional<JournalFiles.Place> place;
    private volatile boolean isInMemory;

    /**
     * Yields events from the files first, then from memory.
     *
     * @param from first event number to read from the files
     * @param before first event number not to read from them
     * @param recent the events that follow, shared with the journal
     */
    Backlog(JournalFiles files, long from, long before, List<Event> recent) {
        this.files = files;
        this.from = from;
        this.before = before;
        this.recent = recent.iterator();
        this.place = from < before ? Optional.of(JournalFiles.Place.FIRST) : Optional.empty();
        this.isInMemory = place.isEmpty();
    }

    /** Whether {@link #next} never waits for the disk. Thread-safe. */
    boolean isInMemory() {
        return isInMemory;
    }

    /** The next event; empty after the last one. */
    Optional<Event> next() {
        while (page.isEmpty() && place.isPresent()) {
            place = turn(place.get());
        }
        if (!page.isEmpty()) {
            return Optional.of(page.removeFirst());
        }
        isInMemory = true;
        return recent.hasNext() ? Optional.of(recent.next()) : Optional.empty();
    }

    private Optional<JournalFiles.Place> turn(JournalFiles.Place at) {
        try {
            JournalFiles.Page found = files.read(at);
            for (Event event : found.events()) {
                if (event.sequence() >= before) {
                    return Optional.empty();
                }
                if (event.sequence() >= from) {
                    page.addLast(event);
                }
            }
            return found.next();
        } catch (IOException e) {
            LOG.warn("events: the files cannot be read: {}", e.toString());
            return Optional.empty();
        }
    }
}
