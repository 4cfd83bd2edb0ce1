package io.drover.tls;

import io.drover.platform.files.PrivateFiles;
import io.drover.platform.files.SharedFiles;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * One node's steps in the replacement of the cluster's authority. Its files are the only state, and an interrupted step
 * can be repeated. A step that is out of order throws {@link IllegalArgumentException}. Methods block on the disk.
 * Thread-safe.
 */
public final class AuthorityChange {

    /** Leaves the ZooKeeper server, which is another process, the time to read changed files. */
    private static final Duration RELOADING = TlsKeys.RELOAD_EVERY.plusSeconds(2);

    private static final Duration STALLED_AFTER = Duration.ofMinutes(10);

    private final NodeCertificates certificates;
    private final TlsFolder folder;
    private final TlsKeys keys;
    private final InstantSource clock;
    private Instant changedAt;

    /**
     * How far a node is.
     *
     * @param serial that of its authority, which is the old one until the last step
     * @param next the new authority, once it is trusted
     * @param isReloading whether its other processes may not have seen the last step yet
     */
    public record State(String serial, Optional<CertificateAuthority> next, boolean hasSwitched, boolean isReloading) {
        /** Returns an empty text if there is no new authority. */
        public String nextSerial() {
            return next.map(CertificateAuthority::serial).orElse("");
        }
    }

    public AuthorityChange(NodeCertificates certificates, InstantSource clock) {
        this.certificates = certificates;
        this.folder = certificates.folder();
        this.keys = certificates.keys();
        this.clock = clock;
        this.changedAt = clock.instant();
    }

    /** Counts only what the agent has loaded. */
    public State state() throws IOException {
        synchronized (certificates) {
            Optional<CertificateAuthority> next = folder.readNextAuthority()
                    .filter(each -> keys.trusted().contains(each.root().certificate()));
            return new State(
                    folder.readAuthority().serial(),
                    next,
                    next.filter(each -> each.hasIssued(keys.identity().certificate()))
                            .isPresent(),
                    !hasRested(RELOADING));
        }
    }

    private boolean hasRested(Duration time) {
        return Duration.between(changedAt, clock.instant()).abs().compareTo(time) >= 0;
    }

    /**
     * Trusts a new authority beside the old one.
     *
     * @param expected the {@link State#nextSerial} that the caller has seen, so that two callers cannot undo each other
     */
    public void trust(CertificateAuthority next, String expected) throws IOException {
        synchronized (certificates) {
            State state = state();
            requireInOrder(state.nextSerial().equals(expected)
                    && !state.hasSwitched()
                    && !state.serial().equals(next.serial()));
            Optional<CertificateAuthority> abandoned = folder.readNextAuthority();
            if (abandoned.isPresent()) {
                folder.distrust(abandoned.get());
            }
            PrivateFiles.write(folder.nextAuthority(), next.root().toPem());
            certificates.issueAdministrator(folder.readAuthority());
            folder.trust(next);
            load();
        }
    }

    /** Shows a certificate of the new authority from now on. All other nodes must trust that authority. */
    public void switchTo(CertificateAuthority next) throws IOException {
        synchronized (certificates) {
            requireInOrder(state().nextSerial().equals(next.serial()));
            certificates.issueOwn(next);
            load();
        }
    }

    /** Ends the old authority, its certificates and all logins. All other nodes must have switched. */
    public void finish(CertificateAuthority next) throws IOException {
        synchronized (certificates) {
            State state = state();
            if (state.serial().equals(next.serial())) {
                return;
            }
            requireInOrder(state.hasSwitched() && state.nextSerial().equals(next.serial()));
            CertificateAuthority old = folder.readAuthority();
            folder.distrust(old);
            load();
            certificates.merge(keys.ledger().replacing(old, next));
            SharedFiles.replace(folder.nextAuthority(), folder.authority());
            SharedFiles.syncNameOf(folder.authority());
            certificates.issueAdministrator(next);
            keys.reloadLedger();
        }
    }

    /**
     * Takes the last step if the ledger shows that another node has.
     *
     * @throws IOException also if a replacement has made no progress for ten minutes
     */
    public void refresh() throws IOException {
        synchronized (certificates) {
            Optional<CertificateAuthority> next = folder.readNextAuthority();
            if (next.isEmpty()) {
                return;
            }
            if (state().hasSwitched()
                    && keys.ledger().isRevoked(folder.readAuthority().root().certificate())) {
                finish(next.get());
            } else if (hasRested(STALLED_AFTER)) {
                throw new IOException("the replacement of the CA is unfinished; run: drover certs replace-ca");
            }
        }
    }

    /** Returns credentials of the new authority, as PEM, with the holder and the expiry of an old certificate. */
    public String reissue(X509Certificate old, CertificateAuthority next) throws IOException, CertificateException {
        synchronized (certificates) {
            String issued = certificates.credentials(
                    next, CertificateSubject.of(old), Duration.between(clock.instant(), Issuers.expiryOf(old)));
            keys.reloadLedger();
            return issued;
        }
    }

    private void load() throws IOException {
        changedAt = clock.instant();
        certificates.reload();
    }

    private static void requireInOrder(boolean holds) {
        if (!holds) {
            throw new IllegalArgumentException("another command is replacing the CA");
        }
    }
}
