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
        if (reading.want()) {
            begin(subject, reading);
        }
    }

    private void begin(WatchedRecord subject, Reading reading) {
        long id = core.nextId();
        reading.begin(id, core.now());
        core.decide(new NodeDecision.Read(subject, id));
    }

    /** Returns whether a response belongs to the read in progress and should be applied. */
    boolean isAnswered(WatchedRecord subject, long id) {
        Reading reading = of(subject);
        if (!reading.awaits(id)) {
            return false;
        }
        if (reading.end()) {
            begin(subject, reading);
        }
        return true;
    }

    void failed(WatchedRecord subject, long id) {
        Reading reading = of(subject);
        if (reading.awaits(id)) {
            reading.end();
            reading.plan(core.in(BACK_OFF));
        }
    }

    /** Returns when the next read or timeout is due. */
    Instant dueAt() {
        Instant due = Instant.MAX;
        for (Reading reading : reads.values()) {
            due = TimeOrder.earlier(due, reading.dueAt());
        }
        return due;
    }

    /** Repetition reads that have timed out, and starts those that are due. */
    void tick() {
        reads.forEach((subject, reading) -> {
            if (!core.now().isBefore(reading.dueAt())) {
                begin(subject, reading);
            }
        });
    }
}
