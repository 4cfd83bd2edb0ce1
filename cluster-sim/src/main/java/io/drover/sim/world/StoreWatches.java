package io.drover.sim.world;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore.Watch;
import io.drover.sim.kernel.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The watches of one client of the simulated ZooKeeper. */
final class StoreWatches {
    private static final long MILLI = 1_000_000L;
    private final List<WatchEntry> watches = new ArrayList<>();

    private final class WatchEntry implements Watch {
        private final @Nullable RecordKey<?> key;
        private final Consumer<RecordKey<?>> hint;
        private final Runnable everything;
        private boolean isEnded;

        WatchEntry(@Nullable RecordKey<?> key, Consumer<RecordKey<?>> hint, Runnable everything) {
            this.key = key;
            this.hint = hint;
            this.everything = everything;
        }

        @Override
        public void close() {
            isEnded = true;
            watches.remove(this);
        }
    }

    private final StoreLink link;
    private final Program program;

    StoreWatches(StoreLink link, Program program) {
        this.link = link;
        this.program = program;
    }

    /** Watches one record, or all of them if the key is null. */
    Watch add(@Nullable RecordKey<?> key, Consumer<RecordKey<?>> hint, Runnable everything) {
        WatchEntry entry = new WatchEntry(key, hint, everything);
        watches.add(entry);
        if (link.isConnected()) {
            program.after(MILLI, () -> {
                if (!entry.isEnded) {
                    entry.everything.run();
                }
            });
        }
        return entry;
    }

    void changed(int at, List<Ensemble.Changed> changes) {
        if (at != link.server || !link.isConnected()) {
            return;
        }
        for (WatchEntry entry : List.copyOf(watches)) {
            for (Ensemble.Changed change : changes) {
                if (entry.key == null || entry.key.equals(change.key())) {
                    int mine = link.connection;
                    link.answers.send(() -> program.run(() -> {
                        if (!entry.isEnded && mine == link.connection) {
                            entry.hint.accept(change.key());
                        }
                    }));
                }
            }
        }
    }

    void everythingChanged(int at) {
        if (at == link.server && link.isConnected()) {
            int mine = link.connection;
            program.run(() -> {
                for (WatchEntry entry : List.copyOf(watches)) {
                    if (!entry.isEnded && mine == link.connection) {
                        entry.everything.run();
                    }
                }
            });
        }
    }

    /** Anything may have changed while there was no connection. */
    void reconnected() {
        List.copyOf(watches).forEach(entry -> {
            if (!entry.isEnded) {
                entry.everything.run();
            }
        });
    }

    void clear() {
        watches.clear();
    }
}
