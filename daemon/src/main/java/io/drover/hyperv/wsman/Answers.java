package io.drover.hyperv.wsman;

import io.drover.platform.polling.Deadline;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** Where a session's answers come from: a host, or a recording of one. Thread-safe. */
interface Answers {
    /** As {@link HttpExchanges#send}. */
    HttpExchanges.Answer send(Envelopes.Request request, boolean repeatable, Deadline deadline);

    /** See {@link CimSession#certificate}. */
    default Optional<X509Certificate> certificate() {
        return Optional.empty();
    }

    /** See {@link CimSession#kerberosOutage}. */
    default Optional<String> kerberosOutage() {
        return Optional.empty();
    }

    default void close() {}
}
