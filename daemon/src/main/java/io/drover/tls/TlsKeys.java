package io.drover.tls;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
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
    private final AtomicReference<Issuers> issuers = new AtomicReference<>(new Issuers(List.of(), Stream.empty()));
    private volatile Consumer<X509Certificate> onUse = certificate -> {};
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
            // A node whose certificate has expired must still learn to trust the new authority of its voters.
            if (!next.identity.equals(identity())) {
                checkExpiry(dated(next.identity.chain(), next.trusted));
            }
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
                checkExpiry(dated(identity.chain(), trusted));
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
        rules.setDate(Date.from(nearestValid(dated(identity.chain(), trusted))));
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
        issuers.updateAndGet(known -> new Issuers(trusted(), Stream.concat(known.all(), identity().chain().stream())));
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

    /** Returns the certificate of this process or of one of its issuers, whichever expires first. */
    public X509Certificate firstToExpire() {
        CertifiedKey own = identity();
        return Issuers.firstToExpire(issuers().chainOf(own.certificate()).orElse(own.chain()));
    }

    private Issuers issuers() {
        return Objects.requireNonNull(issuers.get());
    }

    /** Replaces the listener that gets the certificate of each person or program that is identified. It must not block. */
    public void onUse(Consumer<X509Certificate> listener) {
        onUse = listener;
    }

    public CertificateLedger ledger() {
        return ledger;
    }

    /**
     * Identifies a peer whose chain a handshake has verified. Open connections and resumed sessions outlive that check,
     * so call this for each request.
     *
     * @throws CertificateException if the certificate is revoked or for another cluster, if it or an issuer has expired,
     *     or if its authority is no longer trusted
     */
    public CertificateSubject identify(X509Certificate peer) throws CertificateException {
        CertificateSubject holder = identifyAtAnyDate(peer);
        checkExpiry(Issuers.belowAnchor(chainOf(peer)));
        if (holder.role() != AccessRole.AGENT) {
            onUse.accept(peer);
        }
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
        checkExpiry(Issuers.belowAnchor(chainOf(peer)));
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

    @CanIgnoreReturnValue
    private List<X509Certificate> chainOf(X509Certificate peer) throws CertificateException {
        return issuers()
                .chainOf(peer)
                .orElseThrow(() ->
                        new CertificateException("the certificate is from a CA that the cluster no longer trusts"));
    }

    /** All certificates of an authority end with the trust in it. */
    private void requireUnrevoked(X509Certificate peer) throws CertificateException {
        chainOf(peer);
        if (ledger.isRevoked(peer) || ledger.isOfRevokedNode(peer)) {
            throw new RevokedException(CertificateSubject.of(peer).name());
        }
    }

    private void checkExpiry(List<X509Certificate> chain) throws CertificateException {
        X509Certificate first = Issuers.firstToExpire(chain);
        Instant expiry = Issuers.expiryOf(first);
        if (expiry.isBefore(clock.instant())) {
            String holder = first.equals(chain.get(0))
                    ? CertificateSubject.of(first).name()
                    : "the CA " + first.getSubjectX500Principal().getName();
            throw new CertificateException("the certificate of " + holder + " expired at " + expiry);
        }
    }

    /** Returns the part of a presented chain whose dates count. */
    private static List<X509Certificate> dated(List<X509Certificate> chain, List<X509Certificate> trusted) {
        return Stream.concat(Stream.of(chain.get(0)), chain.stream().skip(1).takeWhile(each -> !trusted.contains(each)))
                .toList();
    }

    public X509ExtendedKeyManager keyManager() {
        return keyManager;
    }

    /** Returns a trust manager for peers with at least this role. Clients ask for {@link AccessRole#AGENT}. */
    public X509ExtendedTrustManager trustManager(AccessRole least) {
        return atAnyDate(chain -> {
            requireRole(chain.get(0), least);
            checkBegun(chain);
        });
    }

    /** Returns a trust manager for agents that ignores all dates. That is for renewals of leases, so that no date stops a VM. */
    X509ExtendedTrustManager trustManagerForLeases() {
        return atAnyDate(chain -> requireRole(identifyAtAnyDate(chain.get(0)), AccessRole.AGENT));
    }

    /**
     * Returns a trust manager that admits revoked and expired certificates too, because a failed handshake cannot tell
     * the caller why. The server must {@link #identify} the sender of each request.
     */
    public X509ExtendedTrustManager trustManagerForCallers() {
        return atAnyDate(chain -> {
            if (CertificateSubject.of(chain.get(0)).role() != AccessRole.AGENT) {
                checkBegun(chain);
            }
        });
    }

    private X509ExtendedTrustManager atAnyDate(ChainCheck.Peers peers) {
        return new ChainCheck(this::trusted, chain -> nearestValid(dated(chain, trusted())), chain -> {
            issuers.updateAndGet(known -> known.with(chain));
            peers.check(chain);
        });
    }

    private void checkBegun(List<X509Certificate> chain) throws CertificateException {
        Instant start = startOf(dated(chain, trusted()));
        if (start.isAfter(clock.instant())) {
            throw new CertificateException("the certificate is not valid before " + start);
        }
    }

    private static Instant startOf(List<X509Certificate> chain) {
        return Collections.max(
                chain.stream().map(each -> each.getNotBefore().toInstant()).toList());
    }

    /** Returns the time closest to now at which all of a chain is valid, if there is one. */
    private Instant nearestValid(List<X509Certificate> chain) {
        Instant unexpired = Collections.min(List.of(clock.instant(), Issuers.expiryOf(Issuers.firstToExpire(chain))));
        return Collections.max(List.of(startOf(chain), unexpired));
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
                .trustManager(trustManagerForLeases())
                .build();
    }

    /** Returns a JDK context for peers with at least this role. It follows later reloads, and resumes no session. */
    public SSLContext context(AccessRole least) {
        return FullHandshakes.context(keyManager, trustManager(least));
    }

    /** Like {@link #identify}, and also fails if the peer lacks the role. */
    public void requireRole(X509Certificate peer, AccessRole least) throws CertificateException {
        requireRole(identify(peer), least);
    }

    private static void requireRole(CertificateSubject holder, AccessRole least) throws CertificateException {
        if (!holder.role().includes(least)) {
            throw new CertificateException(
                    holder.name() + " has the role " + holder.role() + " (expected: " + least + ")");
        }
    }
}
