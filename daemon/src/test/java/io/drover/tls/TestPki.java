package io.drover.tls;

import io.drover.platform.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** A cluster's authority for tests. It writes the keys of nodes and people into one folder. */
public final class TestPki {
    public static final String CLUSTER = "test";

    private final Path root;
    private final CertificateAuthority authority =
            CertificateAuthority.create(CLUSTER, AuthorityNames.LOCAL, Instant.now());

    public TestPki(Path root) {
        this.root = root;
    }

    public CertificateAuthority authority() {
        return authority;
    }

    /** Writes a folder with a new certificate for loopback. A second call renews it. */
    public TlsFolder issue(String name, AccessRole role) throws IOException {
        TlsFolder folder = new TlsFolder(root.resolve(name + "-tls"));
        folder.install(authority);
        CertifiedKey identity = authority.issue(
                new CertificateSubject(name, role, CLUSTER),
                List.of("localhost", "127.0.0.1"),
                Instant.now(),
                CertificateAuthority.LIFETIME);
        PrivateFiles.write(folder.identity(), identity.toPem());
        return folder;
    }

    public TlsKeys keys(String name, AccessRole role) throws IOException {
        return TlsKeys.ofNode(issue(name, role), InstantSource.system());
    }

    /** Adds a revocation to a node's ledger. */
    public static void revoke(TlsKeys holder, TlsFolder at) throws IOException {
        CertificateLedger.Line line = CertificateLedger.Line.of(
                        holder.identity().certificate(), holder.subject())
                .revoked();
        PrivateFiles.write(
                at.ledger(),
                CertificateLedger.read(at.ledger()).with(List.of(line)).format());
    }
}
