package io.drover.hyperv.wsman;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.security.spec.PSSParameterSpec;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Ties a login to the host's certificate, so that nobody can pass it on: tls-server-end-point of RFC 5929. */
final class TlsBinding {
    private static final byte[] KIND = "tls-server-end-point:".getBytes(StandardCharsets.US_ASCII);
    private static final Pattern STRONGER_HASH = Pattern.compile("SHA-?(384|512)");

    /** Eight numbers of 32 bits. The first six are for addresses, which TLS does not use. */
    private static final int HEADER_BYTES = 32;

    private static final int ADDRESS_BYTES = 24;

    private TlsBinding() {}

    /** Returns the binding as the structure SEC_CHANNEL_BINDINGS of Windows. */
    static byte[] of(X509Certificate certificate) {
        byte[] hash = hash(certificate);
        return ByteBuffer.allocate(HEADER_BYTES + KIND.length + hash.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .position(ADDRESS_BYTES)
                .putInt(KIND.length + hash.length)
                .putInt(HEADER_BYTES)
                .put(KIND)
                .put(hash)
                .array();
    }

    /** The hash is that of the certificate's signature, but no weaker than SHA-256. */
    private static byte[] hash(X509Certificate certificate) {
        try {
            String signature = certificate.getSigAlgName();
            if (signature.equals("RSASSA-PSS")) {
                AlgorithmParameters parameters = AlgorithmParameters.getInstance(signature);
                parameters.init(certificate.getSigAlgParams());
                signature = parameters.getParameterSpec(PSSParameterSpec.class).getDigestAlgorithm();
            }
            Matcher stronger = STRONGER_HASH.matcher(signature);
            return MessageDigest.getInstance("SHA-" + (stronger.find() ? stronger.group(1) : "256"))
                    .digest(certificate.getEncoded());
        } catch (GeneralSecurityException | IOException e) {
            throw CimException.of(CimException.Kind.TLS, "the host's certificate cannot be hashed")
                    .cause(e)
                    .build();
        }
    }
}
