package io.drover.tls;

import io.drover.platform.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a node's {@link TlsFolder} current. With the cluster's own authority the node renews its certificates itself, so
 * a host that was off past their expiry still returns. Methods block on the disk. Thread-safe.
 */
public final class NodeCertificates {
    private static final Duration RENEW_BEFORE = CertificateAuthority.LIFETIME.dividedBy(3);

    private final TlsFolder folder;
    private final CertificateSubject node;
    private final List<String> hosts;
    private final InstantSource clock;
    private final TlsKeys keys;
    private volatile Runnable onChange = () -> {};

    /**
     * Issues the certificates that are missing or due, and loads the keys.
     *
     * @param hosts the names and addresses under which the node serves
     * @throws IOException if the files are unusable or belong to another node; the message names the file
     */
    public NodeCertificates(TlsFolder folder, CertificateSubject node, List<String> hosts, InstantSource clock)
            throws IOException {
        this.folder = folder;
        this.node = node;
        this.hosts = List.copyOf(hosts);
        this.clock = clock;
        if (hasAuthority() && (Files.notExists(folder.identity()) || isDue(CertifiedKey.read(folder.identity())))) {
            issueOwn();
        }
        this.keys = TlsKeys.ofNode(folder, clock);
        if (!keys.subject().equals(node)) {
            throw new IOException(folder.identity() + " is for " + keys.identity() + " (expected: "
                    + node.toPrincipal().getName() + ")");
        }
    }

    public TlsKeys keys() {
        return keys;
    }

    /** Replaces the listener that runs after the keys have changed. */
    public void onChange(Runnable listener) {
        onChange = listener;
    }

    /** Returns whether the cluster issues its own certificates. */
    public boolean hasAuthority() {
        return Files.exists(folder.authority());
    }

    /** Returns the cluster's authority. During a replacement, that is the old one. */
    public CertificateAuthority authority() throws IOException {
        return folder.readAuthority();
    }

    /** Returns the new authority during a replacement. */
    public synchronized Optional<CertificateAuthority> nextAuthority() throws IOException {
        return folder.readNextAuthority();
    }

    TlsFolder folder() {
        return folder;
    }

    /** Renews what is due, and takes up files that were replaced. After a failure the previous keys stay in use. */
    public synchronized void refresh() throws IOException {
        if (hasAuthority() && (Files.notExists(folder.identity()) || (isDue(keys.identity()) && !isRenewedOnDisk()))) {
            issueOwn();
        }
        reload();
    }

    /** Replaces the certificates of the node and of its host's administrator. The old ones stay valid. */
    public synchronized void renew() throws IOException {
        issueOwn();
        reload();
    }

    /** A renewed certificate cannot be loaded while another file is damaged. Issuing more would only fill the ledger. */
    private boolean isRenewedOnDisk() {
        try {
            return !isDue(CertifiedKey.read(folder.identity()));
        } catch (IOException e) {
            return false;
        }
    }

    void reload() throws IOException {
        if (keys.reload()) {
            onChange.run();
        }
    }

    /**
     * A certificate from the future, or one that lasts too long, was issued while the clock was wrong. One that lacks an
     * address is from before the host had it. A revoked node must not readmit itself.
     */
    private boolean isDue(CertifiedKey identity) throws IOException {
        X509Certificate certificate = identity.certificate();
        Instant now = clock.instant();
        boolean isOutdated = certificate.getNotAfter().toInstant().isBefore(now.plus(RENEW_BEFORE))
                || certificate.getNotBefore().toInstant().isAfter(now)
                || certificate
                        .getNotAfter()
                        .toInstant()
                        .isAfter(now.plus(CertificateAuthority.LIFETIME).plus(RENEW_BEFORE))
                || !certificate.getSubjectX500Principal().equals(node.toPrincipal());
        return (isOutdated || AuthorityNames.lacksAny(identity, hosts))
                && !CertificateLedger.read(folder.ledger()).isRevoked(certificate);
    }

    /** A node that has switched to the new authority stays with it. */
    private void issueOwn() throws IOException {
        Optional<CertificateAuthority> next = nextAuthority();
        boolean hasSwitched = next.isPresent()
                && Files.exists(folder.identity())
                && next.get().hasIssued(CertifiedKey.read(folder.identity()).certificate());
        issueOwn(hasSwitched ? next.orElseThrow() : authority());
    }

    void issueOwn(CertificateAuthority authority) throws IOException {
        if (Files.notExists(folder.trusted())) {
            folder.install(authority);
        }
        issueAdministrator(authority);
        PrivateFiles.write(
                folder.identity(),
                recorded(authority, node, hosts, CertificateAuthority.LIFETIME).toPem());
    }

    void issueAdministrator(CertificateAuthority authority) throws IOException {
        CertificateSubject administrator = new CertificateSubject(
                CertificateLedger.HOSTS_ADMINISTRATOR + node.name(), AccessRole.ADMINISTRATOR, node.cluster());
        PrivateFiles.write(
                folder.administrator(), credentials(authority, administrator, CertificateAuthority.LIFETIME));
    }

    /** Issues and records a client's credentials, as PEM. During a replacement, they trust both authorities. */
    String credentials(CertificateAuthority issuer, CertificateSubject subject, Duration lifetime) throws IOException {
        List<X509Certificate> others = Stream.concat(Stream.of(authority()), nextAuthority().stream())
                .filter(each -> !each.serial().equals(issuer.serial()))
                .map(each -> each.root().certificate())
                .toList();
        return recorded(issuer, subject, List.of(), lifetime).toPem() + Pem.format(others);
    }

    /** Issues a client's credentials, and records them in the ledger. */
    public synchronized CertifiedKey issue(CertificateSubject subject, Duration lifetime) throws IOException {
        CertifiedKey issued = recorded(authority(), subject, List.of(), lifetime);
        keys.reloadLedger();
        return issued;
    }

    private CertifiedKey recorded(
            CertificateAuthority authority, CertificateSubject subject, List<String> serving, Duration lifetime)
            throws IOException {
        CertifiedKey issued = authority.issue(subject, serving, clock.instant(), lifetime);
        store(List.of(CertificateLedger.Line.of(issued.certificate(), subject)));
        return issued;
    }

    /** Adds lines to the ledger. A revocation is on disk and in force when this returns. */
    public synchronized void merge(Collection<CertificateLedger.Line> lines) throws IOException {
        store(lines);
        keys.reloadLedger();
    }

    private void store(Collection<CertificateLedger.Line> lines) throws IOException {
        CertificateLedger before = CertificateLedger.read(folder.ledger());
        CertificateLedger after = before.with(lines).pruned(clock.instant());
        if (!after.equals(before)) {
            PrivateFiles.write(folder.ledger(), after.format());
        }
    }
}
