package io.drover.runtime.process;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Passes on what gRPC logs through {@code java.util.logging}. It would otherwise write to standard error by itself, with
 * a stack trace for each connection that breaks at an odd moment.
 */
final class LibraryLog extends Handler {
    private LibraryLog() {}

    /** Replaces the handlers of {@code java.util.logging}. */
    static void takeOver() {
        java.util.logging.Logger root = java.util.logging.Logger.getLogger("");
        Stream.of(root.getHandlers()).forEach(root::removeHandler);
        root.addHandler(new LibraryLog());
    }

    @Override
    public void publish(LogRecord record) {
        if (record.getLevel().intValue() >= Level.WARNING.intValue()) {
            String cause = record.getThrown() == null ? "" : ": " + record.getThrown();
            LoggerFactory.getLogger(String.valueOf(record.getLoggerName()))
                    .warn("{}{}", new SimpleFormatter().formatMessage(record), cause);
        }
    }

    @Override
    public void flush() { // Nothing is kept here.
    }

    @Override
    public void close() { // Nothing is kept here.
    }
}
