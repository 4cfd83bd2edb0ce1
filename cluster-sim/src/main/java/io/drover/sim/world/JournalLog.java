package io.drover.sim.world;

import io.drover.model.event.Reason;
import io.drover.node.port.Log;
import io.drover.sim.kernel.Journal;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Writes a process's log to the world's journal.
 *
 * @param who the process name
 */
public record JournalLog(Journal journal, String who, Consumer<Reason> events) implements Log {
    @Override
    public void tell(Reason reason) {
        events.accept(reason);
        if (journal.isKept()) {
            journal.note("[" + who + "] " + reason.subject() + " " + reason.text());
        }
    }

    @Override
    public void detail(Supplier<String> text) {
        // The world already writes these details to the journal.
    }

    @Override
    public void defect(String what, Throwable failure) {
        throw new IllegalStateException("[" + who + "] " + what, failure);
    }
}
