package io.drover.tls;

import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.util.AdvancedTlsX509KeyManager;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A process's own certificate and its rules for those of its peers. A peer belongs to the same cluster, and a server is
 * an agent. Host names are not checked, because hosts are renamed and have several addresses. Thread-safe.
 */
public final class TlsKeys {
    /** How often services call {@link #reload}. */
    public static final Duration RELOAD_EVERY = Duration.ofSeconds(5);

    private final Path identityFile;
    private final Path trustedFile;
    private final Optional<Path> ledgerFile;
    private final InstantSource clock;
    private final AdvancedTlsX509KeyManager keyManager = new AdvancedTlsX509KeyManager();
    private volatile Loaded loaded;
    private volatile CertificateLedger ledger = CertificateLedger.EMPTY;

    private record Loaded(
            int textHash, CertifiedKey identity, CertificateSubject subject, List<X509Certificate> trusted) {}

    private TlsKeys(Path identityFile, Path trustedFile, Optional<Path> ledgerFile, InstantSource clock)
            throws IOException {
        this.identityFile = identityFile;
        this.trustedFile = trustedFile;
        this.ledgerFile = ledgerFile;
        this.clock = clock;
        this.loaded = load(Pem.read(identityFile), Pem.read(trustedFile));
        apply();
        reloadLedger();
    }

    /** Loads a node's keys. The message of a failure names the file and the cause. */
    public static TlsKeys ofNode(TlsFolder folder, InstantSource clock) throws IOException {
        return new TlsKeys(folder.identity(), folder.trusted(), Optional.of(folder.ledger()), clock);
    }

    /** Loads a person's credentials: one file with the key, its certificate and those of the authorities. */
    public static TlsKeys ofClient(Path file, InstantSource clock) throws IOException {
        return new TlsKeys(file, file, Optional.empty(), clock);
    }

    /**
     * Reads the files again. New connections use what they now hold.
     *
     * @return whether the certificate or the trusted authorities have changed
     * @throws IOException if the files are unusable or name another holder; the previous keys stay in use
     */
    public synchronized boolean reload() throws IOException {
        reloadLedger();
        String identity = Pem.read(identityFile);
        String trusted = Pem.read(trustedFile);
        if (Objects.hash(identity, trusted) == loaded.textHash) {
            return false;
        }
        Loaded next = load(identity, trusted);
        try {
            checkExpiry(next.identity.certificate());
        } catch (CertificateException e) {
            throw new IOException(identityFile + ": " + e.getMessage(), e);
        }
        if (!next.subject.equals(subject())) {
            throw new IOException(identityFile + " is for " + next.identity + " (expected: " + identity() + ")");
        }
        loaded = next;
        apply();
        return true;
    }

    /** Reads only the revocations again. */
    public synchronized void reloadLedger() throws IOException {
        if (ledgerFile.isPresent()) {
            CertificateLedger read = CertificateLedger.read(ledgerFile.get());
            // An unchanged ledger is kept, because it has computed its digest.
            if (!read.equals(ledger)) {
                ledger = read;
            }
        }
    }

    private Loaded load(String identityText, String trustedText) throws IOException {
        Path failing = trustedFile;
        try {
            List<X509Certificate> trusted = Pem.certificates(trustedText).stream()
                    .filter(each -> each.getBasicConstraints() >= 0)
                    .toList();
            if (trusted.isEmpty()) {
                throw new CertificateException("the authority's certificate is missing");
            }
            failing = identityFile;
            CertifiedKey identity = CertifiedKey.parse(identityText);
            // A node starts with a certificate that is out of date, because it can still renew its lease.
            if (ledgerFile.isEmpty()) {
                checkExpiry(identity.certificate());
            }
            checkIssuer(identity, trusted);
            return new Loaded(
                    Objects.hash(identityText, trustedText),
                    identity,
                    CertificateSubject.of(identity.certificate()),
                    trusted);
        } catch (GeneralSecurityException e) {
            throw new IOException(failing + ": " + e.getMessage(), e);
        }
    }

    /** A node that used a certificate of the wrong authority would be shut out by its peers, and lose its lease. */
    private void checkIssuer(CertifiedKey identity, List<X509Certificate> trusted) throws GeneralSecurityException {
        PKIXParameters rules = new PKIXParameters(
                trusted.stream().map(each -> new TrustAnchor(each, null)).collect(Collectors.toSet()));
        rules.setRevocationEnabled(false);
        rules.setDate(Date.from(nearestValid(identity.certificate())));
        List<X509Certificate> path = identity.chain().stream()
                .takeWhile(each -> !trusted.contains(each))
                .toList();
        try {
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), rules);
        } catch (CertPathValidatorException e) {
            throw new CertificateException(
                    "the authorities in " + trustedFile + " cannot verify it: " + e.getMessage(), e);
        }
    }

    private void apply() {
        keyManager.updateIdentityCredentials(
                identity().chain().toArray(X509Certificate[]::new), identity().key());
    }

    public CertifiedKey identity() {
        return loaded.identity;
    }

    public CertificateSubject subject() {
        return loaded.subject;
    }

    public List<X509Certificate> trusted() {
        return loaded.trusted;
    }

    public CertificateLedger ledger() {
        return ledger;
    }

    /**
     * Identifies a peer whose chain a handshake has verified. Open connections and resumed sessions outlive that check,
     * so call this for each request.
     *
     * @throws CertificateException if the certificate is revoked, has expired, or is for another cluster
     */
    public CertificateSubject identify(X509Certificate peer) throws CertificateException {
        CertificateSubject holder = identifyAtAnyDate(peer);
        checkExpiry(peer);
        return holder;
    }

    /** Like {@link #identify}, but also if the certificate has expired. */
    public CertificateSubject identifyAtAnyDate(X509Certificate peer) throws CertificateException {
        CertificateSubject holder = CertificateSubject.of(peer);
        if (!holder.cluster().equals(subject().cluster())) {
            throw new CertificateException(
                    "the certificate of " + holder.name() + " is for cluster " + holder.cluster());
        }
        requireUnrevoked(peer);
        return holder;
    }

    /** Fails if a certificate is revoked or has expired: the part of {@link #identify} that can change. */
    public void requireValid(X509Certificate peer) throws CertificateException {
        requireUnrevoked(peer);
        checkExpiry(peer);
    }

    /** Like {@link #requireValid}, for what a certificate has asked for earlier. */
    public boolean isStillValid(X509Certificate peer) {
        try {
            requireValid(peer);
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    private void requireUnrevoked(X509Certificate peer) throws CertificateException {
        if (ledger.isRevoked(peer) || ledger.isOfRevokedNode(peer)) {
            throw new RevokedException(CertificateSubject.of(peer).name());
        }
    }

    private void checkExpiry(X509Certificate certificate) throws CertificateException {
        Instant expiry = certificate.getNotAfter().toInstant();
        if (expiry.isBefore(clock.instant())) {
            throw new CertificateException("the certificate expired at " + expiry);
        }
    }

    public X509ExtendedKeyManager keyManager() {
        return keyManager;
    }

    /** Returns a trust manager for peers with at least this role. Clients ask for {@link AccessRole#AGENT}. */
    public X509ExtendedTrustManager trustManager(AccessRole least) {
        return new ChainCheck(this::trusted, peer -> {
            requireRole(peer, least);
            return clock.instant();
        });
    }

    /**
     * Like {@link #trustManager}, but an agent passes whatever the dates of its certificate. That is for renewals of
     * leases, so that no date stops a VM. A server must {@link #identify} the caller of anything else.
     */
    public X509ExtendedTrustManager trustManagerForLeases(AccessRole least) {
        return new ChainCheck(this::trusted, peer -> {
            if (identifyAtAnyDate(peer).role() != AccessRole.AGENT) {
                requireRole(peer, least);
                return clock.instant();
            }
            return nearestValid(peer);
        });
    }

    private Instant nearestValid(X509Certificate certificate) {
        Instant unexpired = Collections.min(
                List.of(clock.instant(), certificate.getNotAfter().toInstant()));
        return Collections.max(List.of(certificate.getNotBefore().toInstant(), unexpired));
    }

    /** Returns the credentials of gRPC channels to agents. They follow later reloads. */
    public ChannelCredentials channelCredentials() {
        return TlsChannelCredentials.newBuilder()
                .keyManager(keyManager)
                .trustManager(trustManager(AccessRole.AGENT))
                .build();
    }

    /** Returns the credentials of channels to voters; see {@link #trustManagerForLeases}. */
    public ChannelCredentials leaseCredentials() {
        return TlsChannelCredentials.newBuilder()
                .keyManager(keyManager)
                .trustManager(trustManagerForLeases(AccessRole.AGENT))
                .build();
    }

    /** Returns a JDK context for peers with at least this role. It follows later reloads. */
    public SSLContext context(AccessRole least) {
        return context(keyManager, least);
    }

    SSLContext context(KeyManager shown, AccessRole least) {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[] {shown}, new TrustManager[] {trustManager(least)}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new AssertionError("Java 17 has TLS 1.3", e);
        }
    }

    /** Like {@link #identify}, and also fails if the peer lacks the role. */
    public void requireRole(X509Certificate peer, AccessRole least) throws CertificateException {
        CertificateSubject holder = identify(peer);
        if (!holder.role().includes(least)) {
            throw new CertificateException(
                    holder.name() + " has the role " + holder.role() + " (expected: " + least + ")");
        }
    }
}
