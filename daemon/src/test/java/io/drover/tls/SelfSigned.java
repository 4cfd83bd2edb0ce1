package io.drover.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A key with a self-signed certificate, as controllers and WinRM listeners have them.  */
public final class SelfSigned {
    private static final char[] STORE_PASSWORD = "changeit".toCharArray();

    private final KeyStore store;
    private final Path file;

    private SelfSigned(KeyStore store, Path file) {
        this.store = store;
        this.file = file;
    }

    /**
     * Makes a new one.
     *
     * @param names the names that it is for, such as {@code dns:localhost}
     */
    public static SelfSigned of(Path parent, String names) throws IOException, GeneralSecurityException {
        KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("host", pair.getPrivate(), STORE_PASSWORD, new X509Certificate[] {certify(pair, names)});
        Path file = Files.createTempDirectory(parent, "tls").resolve("store.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, STORE_PASSWORD);
        }
        return new SelfSigned(store, file);
    }

    private static X509Certificate certify(KeyPair pair, String names) throws IOException, GeneralSecurityException {
        X500Principal host = new X500Principal("CN=host");
        Instant now = Instant.now();
        GeneralName[] alternatives = Stream.of(names.split(",", -1))
                .map(name -> name.split(":", 2))
                .map(name ->
                        new GeneralName(name[0].equals("ip") ? GeneralName.iPAddress : GeneralName.dNSName, name[1]))
                .toArray(GeneralName[]::new);
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(new JcaX509v3CertificateBuilder(
                                    host,
                                    new BigInteger(63, new SecureRandom()),
                                    Date.from(now),
                                    Date.from(now.plus(Duration.ofDays(2))),
                                    host,
                                    pair.getPublic())
                            .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives))
                            .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                            .build(new JcaContentSignerBuilder("SHA384withECDSA").build(pair.getPrivate())));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    public static SelfSigned load(Path file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, STORE_PASSWORD);
        }
        return new SelfSigned(store, file);
    }

    /** TLS for one who has this key and trusts another's certificate, or this one. */
    public SSLContext having(Optional<SelfSigned> trusted) throws GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, STORE_PASSWORD);
        return context(keys.getKeyManagers(), trusted.orElse(this));
    }

    /** TLS for one who trusts this certificate, and has none. */
    public SSLContext trusting() throws GeneralSecurityException {
        return context(null, this);
    }

    /** Writes the certificate to a file, as clients are given it. */
    public Path pem() throws IOException, GeneralSecurityException {
        return Files.writeString(
                file.resolveSibling("ca.pem"), Pem.format(List.of((X509Certificate) store.getCertificate("host"))));
    }

    /** Returns the certificate's SHA-256, as 64 hexadecimal digits. */
    public String fingerprint() throws GeneralSecurityException {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256")
                        .digest(store.getCertificate("host").getEncoded()));
    }

    private static SSLContext context(KeyManager[] keys, SelfSigned trusted) throws GeneralSecurityException {
        KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
        try {
            authorities.load(null, null);
        } catch (IOException e) {
            throw new GeneralSecurityException(e);
        }
        authorities.setCertificateEntry("one", trusted.store.getCertificate("host"));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(authorities);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, trust.getTrustManagers(), null);
        return context;
    }
}
