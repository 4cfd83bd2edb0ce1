package io.drover.hyperv.wsman;

import java.net.HttpURLConnection;
import java.net.http.HttpHeaders;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/** Authenticates each request separately, so no request depends on an earlier one. */
interface Prover {
    /**
     * Prepares the proof for one request. May block, but not past the deadline.
     *
     * @param certificate the host's, as of its last answer; empty before the first
     * @throws CimException if no credentials are available
     */
    Proof begin(Optional<X509Certificate> certificate, Deadline deadline) throws InterruptedException;

    /** Returns whether each proof must first {@link Proof#answer} a challenge, on the connection of its request. */
    default boolean needsChallenge() {
        return false;
    }

    /** Returns when the Kerberos tickets expire, if their renewal is overdue. Empty for tickets that Windows keeps. */
    default Optional<Instant> unrenewedTicketEnd() {
        return Optional.empty();
    }

    /** Releases the credentials. */
    default void close() {}

    /** The proof for one request. */
    interface Proof extends AutoCloseable {
        /** Returns the value of the {@code Authorization} header. */
        String authorization();

        /** Takes the host's challenge, which changes the authorization. */
        default void answer(byte[] challenge, Optional<X509Certificate> shown) {}

        /**
         * Called when the host has rejected the proof. Has the credentials replaced, and returns whether they predate the
         * request or were bound to another certificate than the host has shown. A new proof may be accepted then.
         */
        default boolean isOutdated(Optional<X509Certificate> shown) {
            return false;
        }

        /**
         * Checks the authentication in the response.
         *
         * @throws CimException if the host rejected the proof or its own token is wrong or required and missing
         */
        default void check(int status, HttpHeaders headers) {}

        @Override
        default void close() {}
    }

    /** Returns the prover for the configured authentication method. */
    static Prover of(WsmanSettings settings) {
        WsmanAuthentication authentication = settings.authentication();
        if (authentication instanceof WsmanAuthentication.Kerberos kerberos) {
            return new KerberosProver(kerberos, settings.endpoint().getHost(), SecurityLibrary::ofSystem);
        }
        if (authentication instanceof WsmanAuthentication.Basic basic) {
            return (certificate, deadline) -> () -> Passwords.basic(basic);
        }
        return (certificate, deadline) -> () -> WsmanNames.MUTUAL_TLS;
    }

    /**
     * Returns whether a response must carry the host's token. WinRM sends faults without one, and so does HTTP.sys with
     * its own errors. Accepting them is safe because {@link WsmanSettings} allows Kerberos only over TLS, which has
     * authenticated the host. A token that is present is always verified.
     */
    static boolean requiresToken(int status) {
        return status < HttpURLConnection.HTTP_BAD_REQUEST;
    }

    /** Returns the token from a host's response. */
    static Optional<byte[]> token(HttpHeaders headers) {
        String scheme = "Negotiate ";
        // One header can list several schemes.
        for (String each :
                String.join(",", headers.allValues("WWW-Authenticate")).split("\\s*,\\s*", -1)) {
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
