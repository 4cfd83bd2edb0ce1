package io.drover.hyperv.wsman;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/**
 * The limits of a session.
 *
 * @param connections concurrent connections, at least 1; a call waits for one within its own timeout
 * @param connectTimeout must be positive
 * @param operationTimeout the per-request timeout sent to the host, positive; hosts cap it at 60 s
 * @param envelopeBytes the response size limit sent to the host, at least 8192
 * @param answerBytes the most bytes read of a response, at least 1; hosts sometimes exceed the envelope size
 * @param depth element nesting in a response, at least 1
 * @param elements elements per response, at least 1
 */
@RecordBuilder
public record WsmanLimits(
        int connections,
        Duration connectTimeout,
        Duration operationTimeout,
        int envelopeBytes,
        int answerBytes,
        int depth,
        int elements)
        implements WsmanLimitsBuilder.With {
    /** The defaults. */
    public static final WsmanLimits USUAL =
            new WsmanLimits(4, Duration.ofSeconds(5), Duration.ofSeconds(60), 153_600, 4 << 20, 32, 100_000);

    public WsmanLimits {
        if (connections < 1 || envelopeBytes < 8192 || answerBytes < 1 || depth < 1 || elements < 1) {
            throw new IllegalArgumentException("connections " + connections + ", envelopeBytes " + envelopeBytes
                    + ", answerBytes " + answerBytes + ", depth " + depth + ", elements " + elements
                    + " (expected: all from 1, envelopeBytes from 8192)");
        }
        if (connectTimeout.isNegative()
                || connectTimeout.isZero()
                || operationTimeout.isNegative()
                || operationTimeout.isZero()) {
            throw new IllegalArgumentException("connectTimeout " + connectTimeout + ", operationTimeout "
                    + operationTimeout + " (expected: > PT0S)");
        }
    }
}
