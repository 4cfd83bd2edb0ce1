package io.drover.node.seat;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.UnreadableRecordException;
import io.drover.node.port.Failures;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@link KnownRecords} in sync with the store. It uses watch notifications, plus periodic full
 * reads because notifications can be lost. Runs on the node's loop.
 */
final class RecordMirror {
    private static final Duration READ_AGAIN = Duration.ofSeconds(1);

    private static final List<RecordKind<?>> KINDS =
            List.of(RecordKind.NODES, RecordKind.LIVE, RecordKind.VMS, RecordKind.OPERATIONS, RecordKind.STEPS);

    private static final List<RecordKey<?>> SINGLES = List.of(RecordKey.CONFIG, RecordKey.VOTERS);

    private final Loop loop;
    private final RecordStore store;
    private final Log log;
    private final Duration fullRead;
    private final Runnable changed;
    private final Consumer<String> useless;
    private final Set<RecordKey<?>> reading = new HashSet<>();
    private final Set<RecordKey<?>> readAgain = new HashSet<>();

    /** Records for which the full read in progress may return stale values. */
    private final Set<RecordKey<?>> changedMeanwhile = new HashSet<>();

    private KnownRecords records = new KnownRecords();
    private RecordStore.@Nullable Watch watch;
    private Loop.@Nullable Repeated fullReads;
    private int leadership;
    private int partsToRead;
    private boolean isIncomplete;
    private boolean isLoaded;

    /**
     * Creates an idle mirror.
     *
     * @param fullRead how often everything is reread, regardless of notifications
     * @param changed called after each change
     * @param useless receives the reason if this version cannot read a record that every decision needs
     */
    RecordMirror(Loop loop, RecordStore store, Log log, Duration fullRead, Runnable changed, Consumer<String> useless) {
        this.loop = loop;
        this.store = store;
        this.log = log;
        this.fullRead = fullRead;
        this.changed = changed;
        this.useless = useless;
    }

    void start() {
        stop();
        watch = store.watchAll(
                key -> loop.execute(duringThisLeadership(() -> reread(key))),
                () -> loop.execute(duringThisLeadership(this::readEverything)));
        fullReads = loop.every(fullRead, this::readEverything);
    }

    void stop() {
        leadership++;
        if (watch != null) {
            watch.close();
            watch = null;
        }
        if (fullReads != null) {
            fullReads.cancel();
            fullReads = null;
        }
        isLoaded = false;
        partsToRead = 0;
        records = new KnownRecords();
        reading.clear();
        readAgain.clear();
        changedMeanwhile.clear();
    }

    /** Returns whether all records are loaded. No decision may be based on a partial set. */
    boolean isLoaded() {
        return isLoaded;
    }

    KnownRecords records() {
        return records;
    }

    private Runnable duringThisLeadership(Runnable task) {
        int mine = leadership;
        return () -> {
            if (mine == leadership) {
                task.run();
            }
        };
    }

    private void readEverything() {
        if (partsToRead > 0) {
            // The parts read so far may predate the missed change.
            isIncomplete = true;
            return;
        }
        partsToRead = KINDS.size() + SINGLES.size();
        isIncomplete = false;
        KINDS.forEach(this::readKind);
        SINGLES.forEach(this::readSingle);
    }

    private <T> void readSingle(RecordKey<T> key) {
        int mine = leadership;
        loop.when(store.read(key), (found, failure) -> {
            if (mine == leadership) {
                if (failure == null) {
                    records.put(key, found);
                } else if (Failures.cause(failure) instanceof UnreadableRecordException) {
                    cannotDecide(key, failure);
                    return;
                }
                partRead(failure);
            }
        });
    }

    private <T> void readKind(RecordKind<T> kind) {
        int mine = leadership;
        loop.when(store.survey(kind), (found, failure) -> {
            if (mine == leadership) {
                if (failure == null) {
                    records.replace(kind, found);
                }
                partRead(failure);
            }
        });
    }

    private void cannotDecide(RecordKey<?> key, Throwable failure) {
        stop();
        useless.accept("the record '" + key.path() + "' cannot be read: "
                + Failures.cause(failure).getMessage());
    }

    private void partRead(@Nullable Throwable failure) {
        partsToRead--;
        if (failure != null) {
            isIncomplete = true;
            log.detail(() -> "the cluster database could not be read: " + failure);
        }
        if (partsToRead > 0) {
            return;
        }
        List<RecordKey<?>> stale = List.copyOf(changedMeanwhile);
        changedMeanwhile.clear();
        stale.forEach(this::reread);
        if (isIncomplete) {
            loop.after(READ_AGAIN, duringThisLeadership(this::readEverything));
        } else {
            isLoaded = true;
            changed.run();
        }
    }

    /** Rereads one record. A notification during the read triggers another read. */
    <T> void reread(RecordKey<T> key) {
        if (!KINDS.contains(key.kind()) && !SINGLES.contains(key)) {
            return;
        }
        if (partsToRead > 0) {
            changedMeanwhile.add(key);
        }
        if (!reading.add(key)) {
            readAgain.add(key);
            return;
        }
        int mine = leadership;
        loop.when(store.read(key), (found, failure) -> {
            if (mine != leadership) {
                return;
            }
            reading.remove(key);
            if (failure != null && Failures.cause(failure) instanceof UnreadableRecordException unreadable) {
                if (SINGLES.contains(key)) {
                    cannotDecide(key, unreadable);
                    return;
                }
                // Leave the record until it changes, which may have happened during the read.
                records.putUnreadable(key, String.valueOf(unreadable.getMessage()));
                changed.run();
                if (readAgain.remove(key)) {
                    reread(key);
                }
            } else if (failure != null) {
                loop.after(READ_AGAIN, duringThisLeadership(() -> reread(key)));
            } else if (readAgain.remove(key)) {
                reread(key);
            } else {
                records.put(key, found);
                changed.run();
            }
        });
    }
}
