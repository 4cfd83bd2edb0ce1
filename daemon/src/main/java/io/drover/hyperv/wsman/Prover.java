package io.drover.hyperv.wsman;

import java.net.http.HttpHeaders;
import java.util.Base64;
import java.util.Optional;

/** Authenticates each request separately, so it does not matter which connection a request uses. */
interface Prover {
    /**
     * Prepares the proof for one request. May block, but not past the deadline.
     *
     * @throws CimException if no credentials are available
     */
    Proof begin(Deadline deadline) throws InterruptedException;

    /** Releases the credentials. */
    default void close() {}

    /** The proof for one request. */
    interface Proof extends AutoCloseable {
        /** Returns the value of the {@code Authorization} header. */
        String authorization();

        /**
         * Called when the host has rejected the proof. Discards the credentials and returns whether they predate the
         * request, in which case a new proof may be accepted.
         */
        default boolean isOutdated() {
            return false;
        }

        /**
         * Checks the authentication in the response.
         *
         * @throws CimException if the host rejected the proof or did not send its own
         */
        default void check(int status, HttpHeaders headers) {}

        @Override
        default void close() {}
    }

    /** Returns the prover for the configured authentication method. */
    static Prover of(WsmanSettings settings) {
        WsmanAuthentication authentication = settings.authentication();
        if (authentication instanceof WsmanAuthentication.Kerberos kerberos) {
            return new KerberosProver(kerberos, settings.endpoint().getHost());
        }
        if (authentication instanceof WsmanAuthentication.Basic basic) {
            return deadline -> () -> Passwords.basic(basic);
        }
        return deadline -> () -> WsmanNames.MUTUAL_TLS;
    }

    /** Returns the token from a host's response. */
    static Optional<byte[]> token(HttpHeaders headers) {
        String scheme = "Negotiate ";
        for (String each : headers.allValues("WWW-Authenticate")) {
            if (each.regionMatches(true, 0, scheme, 0, scheme.length())) {
                try {
                    return Optional.of(Base64.getDecoder()
                            .decode(each.substring(scheme.length()).strip()));
                } catch (IllegalArgumentException e) {
                    throw CimException.of(
                                    CimException.Kind.PROTOCOL, "the host's header WWW-Authenticate is not in base64")
                            .cause(e)
                            .build();
                }
            }
        }
        return Optional.empty();
    }
}
