package io.drover.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A cluster's own certificate authority. Keys are ECDSA P-256. Thread-safe. */
public record CertificateAuthority(CertifiedKey root) {
    /** How long the certificates of nodes last, and by default those of people. */
    public static final Duration LIFETIME = Duration.ofDays(365);

    private static final Duration ROOT_LIFETIME = LIFETIME.multipliedBy(30);

    /** Certificates are backdated, so that a host whose clock is days behind still accepts them. */
    private static final Duration BACKDATING = Duration.ofDays(30);

    private static final int SERIAL_BITS = 96;

    /** So many of those bits repeat the end of the issuer's serial number, because the ledger has no field for the issuer. */
    private static final int ISSUER_BITS = 32;

    private static final int KEY_BITS = 256;

    /** Creates the authority of a new cluster. */
    public static CertificateAuthority create(String cluster, AuthorityNames names, Instant now) {
        return selfSigned(cluster, "Drover authority", Optional.of(names.constraints()), now);
    }

    /** Creates an authority for the same names. Its own name differs, because trust stores keep one certificate for each. */
    public CertificateAuthority successor(String cluster, Instant now) {
        return selfSigned(
                cluster,
                "Drover authority " + HexFormat.of().toHexDigits(newSerial().intValue()),
                AuthorityNames.constraintsOf(root.certificate()),
                now);
    }

    /** Parses a key and its certificate. Throws {@link IllegalArgumentException} if the PEM text is unusable. */
    public static CertificateAuthority parse(String pem) {
        try {
            return new CertificateAuthority(CertifiedKey.parse(pem));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the authority is unusable: " + e.getMessage(), e);
        }
    }

    public String serial() {
        return CertificateLedger.serialOf(root.certificate());
    }

    public boolean hasIssued(X509Certificate certificate) {
        return Issuers.hasSigned(root.certificate(), certificate);
    }

    /** Goes by the serial number, and so is false for what releases up to 0.5.0 have issued. */
    public boolean hasIssued(CertificateLedger.Line line) {
        return hasIssued(root.certificate(), line);
    }

    static boolean hasIssued(X509Certificate root, CertificateLedger.Line line) {
        return issuerBits(new BigInteger(line.serial(), 16)).equals(issuerBits(root.getSerialNumber()));
    }

    private static BigInteger issuerBits(BigInteger serial) {
        return serial.mod(BigInteger.ONE.shiftLeft(ISSUER_BITS));
    }

    private static BigInteger newSerial() {
        return new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(SERIAL_BITS - 1);
    }

    private static CertificateAuthority selfSigned(
            String cluster, String commonName, Optional<NameConstraints> limits, Instant now) {
        X500Principal name = new X500Principal("CN=" + commonName + ",O=" + Rdn.escapeValue(cluster));
        try {
            KeyPair pair = newKeyPair();
            X509v3CertificateBuilder builder = builder(name, newSerial(), name, pair, now, ROOT_LIFETIME)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            if (limits.isPresent()) {
                builder.addExtension(Extension.nameConstraints, true, limits.get());
            }
            X509Certificate signed = sign(builder, new CertifiedKey(pair.getPrivate(), List.of()));
            return new CertificateAuthority(new CertifiedKey(pair.getPrivate(), List.of(signed)));
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalStateException("this Java cannot create certificates", e);
        }
    }

    /**
     * Creates a key and certifies it.
     *
     * @param hosts the names and addresses under which the holder serves; empty for a client. Those outside the
     *     {@link AuthorityNames} are left out, because they would make the whole certificate invalid.
     */
    public CertifiedKey issue(CertificateSubject subject, Collection<String> hosts, Instant now, Duration lifetime) {
        X509Certificate issuer = root.certificate();
        // A host whose clock is ahead must not issue a certificate that the others take for one of the future.
        Instant from =
                Collections.min(List.of(now, issuer.getNotBefore().toInstant().plus(BACKDATING)));
        try {
            KeyPair pair = newKeyPair();
            KeyPurposeId[] purposes = hosts.isEmpty()
                    ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
                    : new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth};
            X509v3CertificateBuilder builder = builder(
                            issuer.getSubjectX500Principal(),
                            newSerial()
                                    .shiftRight(ISSUER_BITS)
                                    .shiftLeft(ISSUER_BITS)
                                    .or(issuerBits(issuer.getSerialNumber())),
                            subject.toPrincipal(),
                            pair,
                            from,
                            Duration.between(from, now.plus(lifetime)))
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    // QEMU refuses a critical key usage without key encipherment, which EC keys cannot have.
                    .addExtension(Extension.keyUsage, false, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
                    .addExtension(
                            Extension.authorityKeyIdentifier,
                            false,
                            new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(issuer.getPublicKey()));
            if (!hosts.isEmpty()) {
                builder.addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(hosts.stream()
                                .filter(host -> AuthorityNames.covers(issuer, host))
                                .map(AuthorityNames::nameOf)
                                .toArray(GeneralName[]::new)));
            }
            return new CertifiedKey(pair.getPrivate(), List.of(sign(builder, root), issuer));
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalStateException("no certificate can be issued to " + subject.name(), e);
        }
    }

    private static KeyPair newKeyPair() throws GeneralSecurityException, IOException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair pair = generator.generateKeyPair();
        // The JDK leaves the optional public key out of a private key's encoding, and QEMU's GnuTLS needs it.
        SubjectPublicKeyInfo open =
                SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded());
        BigInteger secret = ((java.security.interfaces.ECPrivateKey) pair.getPrivate()).getS();
        PrivateKeyInfo whole = new PrivateKeyInfo(
                open.getAlgorithm(), new ECPrivateKey(KEY_BITS, secret, open.getPublicKeyData(), null));
        return new KeyPair(
                pair.getPublic(),
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(whole.getEncoded())));
    }

    private static X509v3CertificateBuilder builder(
            X500Principal issuer,
            BigInteger serial,
            X500Principal subject,
            KeyPair pair,
            Instant now,
            Duration lifetime)
            throws GeneralSecurityException, IOException {
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        serial,
                        Date.from(now.minus(BACKDATING)),
                        Date.from(now.plus(lifetime)),
                        subject,
                        pair.getPublic())
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, CertifiedKey signer)
            throws GeneralSecurityException, OperatorCreationException {
        return new JcaX509CertificateConverter()
                .getCertificate(
                        builder.build(new JcaContentSignerBuilder(signer.signatureAlgorithm()).build(signer.key())));
    }
}
