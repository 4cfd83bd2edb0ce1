package io.drover.node.move;

import io.drover.engine.migration.MigrationEvent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Forwards a source's messages, buffering them until its offer has a session. Runs on the node's loop. */
final class MessageBuffer {
    /** Before its offer is answered, a source only needs to send a cancel and end the stream. */
    private static final int MOST = 16;

    private final List<MigrationEvent.ForTarget> kept = new ArrayList<>();
    private @Nullable MoveSession session;
    private boolean hasEnded;

    /**
     * Handles a message from the source.
     *
     * @param atNanos the arrival time on the monotonic clock
     */
    void heard(MigrationEvent.ForTarget event, long atNanos) {
        hasEnded |= event instanceof MigrationEvent.StreamBroken;
        if (session != null) {
            session.hear(event, atNanos);
        } else if (kept.size() < MOST) {
            kept.add(event);
        }
    }

    /** Returns whether the stream has ended. */
    boolean hasEnded() {
        return hasEnded;
    }

    /** Directs buffered and future messages to this session. */
    void goTo(MoveSession next, long nowNanos) {
        session = next;
        kept.forEach(event -> next.hear(event, nowNanos));
        kept.clear();
    }
}
