package io.drover.engine.agent;

import io.drover.model.TimeOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** Reads the non-VM records, one read at a time for each. A notification during a read triggers one more. */
final class WatchedRecords {
    private static final Duration BACK_OFF = Duration.ofSeconds(2);

    private final CoreState core;
    private final Map<WatchedRecord, Reading> reads = new EnumMap<>(WatchedRecord.class);

    /** The read state of one record. */
    private static final class Reading {
        private long id;
        private boolean isAgain;
        private Instant dueAt = Instant.MAX;
    }

    WatchedRecords(CoreState core) {
        this.core = core;
        for (WatchedRecord subject : WatchedRecord.values()) {
            reads.put(subject, new Reading());
        }
    }

    private Reading of(WatchedRecord subject) {
        return Objects.requireNonNull(reads.get(subject));
    }

    void readAll() {
        reads.keySet().forEach(this::read);
    }

    void read(WatchedRecord subject) {
        Reading reading = of(subject);
        if (reading.id != 0) {
            reading.isAgain = true;
            return;
        }
        begin(subject, reading);
    }

    private void begin(WatchedRecord subject, Reading reading) {
        reading.isAgain = false;
        reading.id = core.nextId();
        reading.dueAt = core.in(Timeouts.RESPONSE);
        core.decide(new NodeDecision.Read(subject, reading.id));
    }

    /** Returns whether a response belongs to the read in progress and should be applied. */
    boolean isAnswered(WatchedRecord subject, long id) {
        Reading reading = of(subject);
        if (reading.id != id) {
            return false;
        }
        reading.id = 0;
        reading.dueAt = Instant.MAX;
        if (reading.isAgain) {
            begin(subject, reading);
        }
        return true;
    }

    void failed(WatchedRecord subject, long id) {
        Reading reading = of(subject);
        if (reading.id == id) {
            reading.id = 0;
            reading.isAgain = false;
            reading.dueAt = core.in(BACK_OFF);
        }
    }

    /** Returns when the next read or timeout is due. */
    Instant dueAt() {
        Instant due = Instant.MAX;
        for (Reading reading : reads.values()) {
            due = TimeOrder.earlier(due, reading.dueAt);
        }
        return due;
    }

    /** Retries reads that have timed out, and starts those that are due. */
    void tick() {
        reads.forEach((subject, reading) -> {
            if (!core.now.isBefore(reading.dueAt)) {
                begin(subject, reading);
            }
        });
    }
}
