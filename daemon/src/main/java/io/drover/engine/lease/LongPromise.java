package io.drover.engine.lease;

import io.drover.model.TimeOrder;
import java.time.Duration;

/**
 * The longest promise a voter has made to a node, where that exceeds the usual length.
 *
 * @param incarnation the last incarnation to receive such a promise
 * @param length measured from the receipt of the request
 */
public record LongPromise(long incarnation, Duration length) {
    /** The most by which a promise may exceed the usual length. */
    public static final Duration LONGER_MOST = Duration.ofMinutes(1);

    /** Returns a promise that covers both. */
    LongPromise and(LongPromise other) {
        return new LongPromise(Math.max(incarnation, other.incarnation), TimeOrder.longer(length, other.length));
    }
}
