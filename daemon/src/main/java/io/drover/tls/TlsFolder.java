package io.drover.tls;

import io.drover.platform.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;

/** The folder with a node's keys. With the user's own PKI, only the first two files are needed. */
public record TlsFolder(Path path) {
    /** The certificates of the trusted authorities. */
    public Path trusted() {
        return path.resolve("ca.pem");
    }

    /** The node's {@link CertifiedKey}. */
    public Path identity() {
        return path.resolve("node.pem");
    }

    /** The {@link CertifiedKey} of the cluster's own authority. */
    public Path authority() {
        return path.resolve("authority.pem");
    }

    /** The credentials of this host's administrator. */
    public Path administrator() {
        return path.resolve("admin.pem");
    }

    /** The {@link CertificateLedger}. */
    public Path ledger() {
        return path.resolve("certificates");
    }

    /** Stores the cluster's own authority, and trusts it. */
    public void install(CertificateAuthority authority) throws IOException {
        PrivateFiles.createFolder(path);
        PrivateFiles.write(trusted(), Pem.format(authority.root().chain()));
        PrivateFiles.write(authority(), authority.root().toPem());
    }
}
