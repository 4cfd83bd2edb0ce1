package io.drover.sim.hyperv;

import io.drover.tls.AccessRole;
import io.drover.tls.AuthorityNames;
import io.drover.tls.CertificateAuthority;
import io.drover.tls.CertificateSubject;
import io.drover.tls.CertifiedKey;
import io.drover.tls.Pem;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Test certificates from an authority of their own: one for all hosts, and one for clients. */
final class Certificates {

    /** Not a secret. */
    static final String PASSWORD = EmulatedHosts.USER;

    private final Path folder;

    private Certificates(Path folder) {
        this.folder = folder;
    }

    /** Creates the certificates unless they exist. */
    static Certificates in(Path folder, List<String> names) {
        Certificates certificates = new Certificates(folder);
        try {
            Files.createDirectories(folder);
            if (!Files.exists(certificates.trust())) {
                certificates.make(names);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("certificates in " + folder, e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("certificates of emulated hosts", e);
        }
        return certificates;
    }

    /** Returns the certificate that clients must trust, as PEM. */
    Path hostsPem() {
        return folder.resolve("hosts.pem");
    }

    /** Returns the clients' key store. */
    Path client() {
        return folder.resolve("client.p12");
    }

    private Path server() {
        return folder.resolve("server.p12");
    }

    /** Returns the trust store of both sides. */
    Path trust() {
        return folder.resolve("trust-of-clients.p12");
    }

    private void make(List<String> names) throws IOException, GeneralSecurityException {
        Instant now = InstantSource.system().instant();
        CertificateAuthority authority = CertificateAuthority.create("emulated hosts", new AuthorityNames(names), now);
        List<String> hosts = Stream.concat(Stream.of("127.0.0.1", "localhost"), names.stream())
                .toList();
        write(server(), authority.issue(subject("hosts"), hosts, now, CertificateAuthority.LIFETIME));
        write(client(), authority.issue(subject("drover"), List.of(), now, CertificateAuthority.LIFETIME));
        Files.writeString(hostsPem(), Pem.format(authority.root().chain()));
        KeyStore trusted = empty();
        trusted.setCertificateEntry("trusted", authority.root().certificate());
        write(trust(), trusted);
    }

    private static CertificateSubject subject(String name) {
        return new CertificateSubject(name, AccessRole.AGENT, "emulated hosts");
    }

    private static void write(Path file, CertifiedKey key) throws IOException, GeneralSecurityException {
        KeyStore store = empty();
        store.setKeyEntry("own", key.key(), PASSWORD.toCharArray(), key.chain().toArray(X509Certificate[]::new));
        write(file, store);
    }

    private static void write(Path file, KeyStore store) throws IOException, GeneralSecurityException {
        try (OutputStream bytes = Files.newOutputStream(file)) {
            store.store(bytes, PASSWORD.toCharArray());
        }
    }

    private static KeyStore empty() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    /** Returns the hosts' TLS context, which presents their certificate and accepts the clients'. */
    SSLContext ofHosts() {
        return context(server(), trust());
    }

    /** Returns the clients' TLS context. */
    SSLContext ofClients() {
        return context(client(), trust());
    }

    private static SSLContext context(Path own, Path trusted) {
        try {
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(load(own), PASSWORD.toCharArray());
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(load(trusted));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("certificates of emulated hosts", e);
        }
    }

    private static KeyStore load(Path store) throws GeneralSecurityException {
        try (InputStream bytes = Files.newInputStream(store)) {
            KeyStore keys = KeyStore.getInstance("PKCS12");
            keys.load(bytes, PASSWORD.toCharArray());
            return keys;
        } catch (IOException e) {
            throw new UncheckedIOException("certificates in " + store, e);
        }
    }
}
