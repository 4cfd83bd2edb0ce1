package io.drover.tls;

import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.util.AdvancedTlsX509TrustManager;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An invitation for one host, written {@code SECRET.FINGERPRINT@ADDRESS}. The secret proves the host to the agent, and the
 * fingerprint of the agent's key proves the agent to the host.
 *
 * @param address host:port of the agent that created it
 */
public record JoinToken(String secret, String fingerprint, String address) {
    private static final int SECRET_BYTES = 16;
    private static final Pattern FORM = Pattern.compile("([0-9a-f]{32})\\.([\\w-]{43})@(.+:\\d+)");

    /** Creates a token with a random secret. */
    public static JoinToken create(X509Certificate agent, String address) {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return new JoinToken(HexFormat.of().formatHex(secret), fingerprintOf(agent), address);
    }

    /** Parses the text of {@link #format}, ignoring the white space that copying adds. Empty if it is malformed. */
    public static Optional<JoinToken> parse(String text) {
        Matcher parts = FORM.matcher(text.replaceAll("\\s", ""));
        return parts.matches()
                ? Optional.of(new JoinToken(parts.group(1), parts.group(2), parts.group(3)))
                : Optional.empty();
    }

    public String format() {
        return secret + "." + fingerprint + "@" + address;
    }

    /** Returns credentials that show no certificate, and trust only the agent that created the token. */
    public ChannelCredentials channelCredentials() {
        PeerCheck pinned = peer -> {
            if (!fingerprintOf(peer).equals(fingerprint)) {
                throw new CertificateException("its key is not the one that the token names; create a new token");
            }
        };
        try {
            return TlsChannelCredentials.newBuilder()
                    .trustManager(AdvancedTlsX509TrustManager.newBuilder()
                            // The host knows no authority yet. The pinned key takes the place of the chain.
                            .setVerification(AdvancedTlsX509TrustManager.Verification.INSECURELY_SKIP_ALL_VERIFICATION)
                            .setSslSocketAndEnginePeerVerifier(pinned)
                            .build())
                    .build();
        } catch (CertificateException e) {
            throw new AssertionError("no certificate was loaded", e);
        }
    }

    private static String fingerprintOf(X509Certificate certificate) {
        return Sha256.of(certificate.getPublicKey().getEncoded());
    }

    /** Leaves out the secret. */
    @Override
    public String toString() {
        return "a token of " + address;
    }
}
