package io.drover.runtime.process;

import io.drover.model.event.Reason;
import io.drover.node.port.Log;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes messages to the log, and reasons to the event journal as well. Thread-safe. */
public final class Reasons implements Log {
    private static final Logger LOG = LoggerFactory.getLogger("drover");

    private final Consumer<Reason> journal;

    /** Creates a log that feeds this node's event journal. */
    public Reasons(Consumer<Reason> journal) {
        this.journal = journal;
    }

    @Override
    public void detail(Supplier<String> text) {
        if (LOG.isDebugEnabled()) {
            LOG.debug("{}", text.get());
        }
    }

    @Override
    public void defect(String what, Throwable failure) {
        LOG.error("{}", what, failure);
    }

    @Override
    public void tell(Reason reason) {
        String name = reason.topic().name().toLowerCase(java.util.Locale.ROOT);
        String who = reason.actor().map(actor -> " actor=" + actor).orElse("")
                + reason.operation().map(operation -> " operation=" + operation).orElse("");
        switch (reason.severity()) {
            case INFO -> LOG.info("{} {}: {}{}", name, reason.subject(), reason.text(), who);
            case WARNING -> LOG.warn("{} {}: {}{}", name, reason.subject(), reason.text(), who);
            case ERROR -> LOG.error("{} {}: {}{}", name, reason.subject(), reason.text(), who);
        }
        journal.accept(reason);
    }
}
