package io.drover.hyperv.wsman;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads, lists and invokes one host's management objects. All calls block, fail only with {@link CimException}, and
 * return within their timeout whatever the host does. An interrupt ends a call with {@link CimException.Kind#CANCELLED}
 * and leaves the thread interrupted. {@link #close} cancels all calls with the same kind. Thread-safe.
 */
public interface CimSession extends AutoCloseable {
    /**
     * Reads an object.
     *
     * @param within a positive timeout
     * @throws CimException of kind {@link CimException.Kind#NOT_FOUND} if there is no such object
     */
    CimInstance get(CimReference target, Duration within);

    /**
     * Streams objects to the consumer, keeping at most one batch in memory. If the consumer throws, the listing ends
     * and the exception propagates. Rows delivered before a failure are valid, but others may be missing.
     *
     * @param within a positive timeout for the whole listing
     */
    void enumerate(CimQuery query, Duration within, Consumer<? super CimInstance> each);

    /** Collects all objects in memory; see {@link #enumerate(CimQuery, Duration, Consumer)}. */
    default List<CimInstance> enumerate(CimQuery query, Duration within) {
        List<CimInstance> rows = new ArrayList<>();
        enumerate(query, within, rows::add);
        return List.copyOf(rows);
    }

    /**
     * Lists references instead of objects.
     *
     * @param within a positive timeout for the whole listing
     */
    List<CimReference> references(CimQuery query, Duration within);

    /**
     * Invokes a method and never retries. After a failure, {@link CimException#isOutcomeUnknown} says whether it may
     * have run.
     *
     * @param within a positive timeout
     * @return the result, even if the method refused
     */
    CimResult invoke(CimInvocation invocation, Duration within);

    /**
     * Sends an authenticated Identify request.
     *
     * @param within a positive timeout
     */
    CimIdentity identify(Duration within);

    /** Returns the certificate that the host has shown last; empty before its first answer, and without TLS. */
    default Optional<X509Certificate> certificate() {
        return Optional.empty();
    }

    /** Returns when the Kerberos tickets expire, if their renewal is overdue. Empty for tickets that Windows keeps. */
    default Optional<Instant> unrenewedTicketEnd() {
        return Optional.empty();
    }

    /** Returns why Kerberos gives no ticket, while the session uses a local login instead. */
    default Optional<String> kerberosOutage() {
        return Optional.empty();
    }

    /** Cancels calls in progress and releases the connections. */
    @Override
    void close();
}
