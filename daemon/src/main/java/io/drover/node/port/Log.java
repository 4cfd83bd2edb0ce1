package io.drover.node.port;

import io.drover.model.event.Reason;
import java.util.function.Supplier;

/** A node's log for operators. Thread-safe and non-blocking. */
public interface Log {
    /** Logs the reason for a decision or event. */
    void tell(Reason reason);

    /** Logs a debugging detail. The text is built only if it is wanted. */
    void detail(Supplier<String> text);

    /** Logs a failure that should be impossible and so indicates a bug in Drover. */
    void defect(String what, Throwable failure);
}
