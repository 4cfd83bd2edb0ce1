package io.drover.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/**
 * A private key with its certificate. They share one file, so that a renewal replaces both at once.
 *
 * @param chain the key's certificate, then those of its issuers
 */
public record CertifiedKey(PrivateKey key, List<X509Certificate> chain) {
    public CertifiedKey {
        chain = List.copyOf(chain);
    }

    /** Parses PEM text, and fails unless the key belongs to the first certificate. */
    public static CertifiedKey parse(String pem) throws GeneralSecurityException {
        CertifiedKey parsed = new CertifiedKey(Pem.key(pem), Pem.certificates(pem));
        Signature signature = Signature.getInstance(parsed.signatureAlgorithm());
        signature.initSign(parsed.key);
        byte[] signed = signature.sign();
        signature.initVerify(parsed.certificate().getPublicKey());
        if (!signature.verify(signed)) {
            throw new CertificateException("the key does not belong to the first certificate");
        }
        return parsed;
    }

    /** Reads a PEM file. The message of a failure names the file and the cause. */
    public static CertifiedKey read(Path file) throws IOException {
        try {
            return parse(Pem.read(file));
        } catch (GeneralSecurityException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    public X509Certificate certificate() {
        return chain.get(0);
    }

    /** Returns when the first certificate in the chain expires, which may be an issuer's. */
    public Instant expires() {
        return Issuers.expiryOf(Issuers.firstToExpire(chain));
    }

    String signatureAlgorithm() {
        return key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA";
    }

    public String toPem() {
        return Pem.format(key) + Pem.format(chain);
    }

    /** Leaves out the key. */
    @Override
    public String toString() {
        return certificate().getSubjectX500Principal().getName();
    }
}
