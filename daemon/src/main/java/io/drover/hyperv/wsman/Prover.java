package io.drover.hyperv.wsman;

import io.drover.platform.polling.Deadline;
import java.net.HttpURLConnection;
import java.net.http.HttpHeaders;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Makes the proofs of a login. Over TLS each request has its own, so that none depends on an earlier one. Over HTTP each
 * connection has one, whose key encrypts the messages.
 */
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

        /** Takes the host's token during the login of a connection, and returns whether there is a new authorization. */
        default boolean proceed(byte[] token) {
            return false;
        }

        /** Returns what encrypts with the key of this login; empty until the login is complete. */
        default Optional<Seal> seal() {
            return Optional.empty();
        }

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
        return of(settings, SecurityLibrary::ofSystem);
    }

    static Prover of(WsmanSettings settings, Supplier<Optional<SecurityLibrary>> sspi) {
        String host = settings.endpoint().getHost();
        return switch (settings.authentication()) {
            case WsmanAuthentication.Kerberos kerberos -> new KerberosProver(kerberos, host, settings.isSealed(), sspi);
            case WsmanAuthentication.Negotiate negotiate -> {
                SecurityLibrary library =
                        sspi.get().orElseThrow(() -> new IllegalArgumentException("Windows' SSPI cannot be called"));
                yield (certificate, deadline) -> SspiProof.ofNegotiate(library, "HTTP/" + host, negotiate);
            }
            case WsmanAuthentication.Basic basic -> (certificate, deadline) -> () -> Passwords.basic(basic);
            case WsmanAuthentication.ClientCertificate _ -> (certificate, deadline) -> () -> WsmanNames.MUTUAL_TLS;
        };
    }

    /**
     * Returns whether a response must carry the host's token. WinRM sends faults without one, and so does HTTP.sys with
     * its own errors. Accepting them is safe because only requests over TLS are checked in this way, and TLS has
     * authenticated the host. A token that is present is always verified.
     */
    static boolean requiresToken(int status) {
        return status < HttpURLConnection.HTTP_BAD_REQUEST;
    }

    /** Returns the challenges in a host's response. One header can list several. */
    static List<String> challenges(HttpHeaders headers) {
        return List.of(String.join(",", headers.allValues("WWW-Authenticate")).split("\\s*,\\s*", -1));
    }

    /** Returns the token from a host's response. */
    static Optional<byte[]> token(HttpHeaders headers) {
        String scheme = "Negotiate ";
        for (String each : challenges(headers)) {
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
