package io.drover.node.port;

import io.drover.engine.migration.Attempt;
import io.drover.engine.migration.MigrationAction;
import io.drover.engine.migration.MigrationEvent;
import io.drover.engine.migration.MigrationOffer;
import java.time.Duration;
import java.util.function.Consumer;

/** The streams over which the agents of source and target negotiate a move. */
public interface MoveStreams {
    /**
     * Opens a stream from the source to a target and offers a guest.
     *
     * @param address host:port of the target's agent
     * @param longest how long the stream may be needed
     * @param heard receives the target's messages and one end-of-stream event, in order, on any thread
     */
    Stream open(
            String address,
            MigrationOffer offer,
            Attempt attempt,
            Duration longest,
            Consumer<MigrationEvent.ForSource> heard);

    /** One end of a stream. Messages sent after it has ended are lost, as if in transit. */
    interface Stream {
        /** Sends a message to the other side. */
        void send(MigrationAction.Message message);

        /** Ends the stream cleanly. */
        void end();

        /** Ends the stream with an error. */
        void cut(String why);
    }

    /** Receives offers on the target. */
    interface Offers {
        /**
         * Handles a source's offer. Thread-safe.
         *
         * @return a consumer for the source's later messages and one end-of-stream event, in order, on any thread
         */
        Consumer<MigrationEvent.ForTarget> offered(MigrationOffer offer, Stream stream);
    }
}
