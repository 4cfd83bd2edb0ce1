package io.drover.tls;

import io.drover.platform.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

    /** The authority that replaces it. Exists only during a replacement. */
    public Path nextAuthority() {
        return path.resolve("next-authority.pem");
    }

    /** The credentials of this host's administrator. */
    public Path administrator() {
        return path.resolve("admin.pem");
    }

    /** The {@link SecretKeys}. */
    public Path secretKeys() {
        return path.resolve("secret-keys");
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

    /** Adds an authority to the trusted ones. */
    void trust(CertificateAuthority authority) throws IOException {
        PrivateFiles.write(
                trusted(),
                trustedWithout(authority) + Pem.format(List.of(authority.root().certificate())));
    }

    /** Removes an authority from the trusted ones. Any that the user has added stay. */
    void distrust(CertificateAuthority authority) throws IOException {
        PrivateFiles.write(trusted(), trustedWithout(authority));
    }

    private String trustedWithout(CertificateAuthority authority) throws IOException {
        try {
            return Pem.format(Pem.certificates(Pem.read(trusted())).stream()
                    .filter(each -> !each.equals(authority.root().certificate()))
                    .toList());
        } catch (GeneralSecurityException e) {
            throw new IOException(trusted() + ": " + e.getMessage(), e);
        }
    }

    CertificateAuthority readAuthority() throws IOException {
        return new CertificateAuthority(CertifiedKey.read(authority()));
    }

    Optional<CertificateAuthority> readNextAuthority() throws IOException {
        return Files.exists(nextAuthority())
                ? Optional.of(new CertificateAuthority(CertifiedKey.read(nextAuthority())))
                : Optional.empty();
    }

    /**
     * Takes over the cluster's authorities after a missed replacement. The node's agent then issues its own certificates,
     * whether it is running or starts later.
     *
     * @param next present if the cluster is still replacing its authority
     */
    public void catchUp(
            CertificateAuthority authority, Optional<CertificateAuthority> next, CertificateLedger ofCluster)
            throws IOException {
        List<CertificateAuthority> former = Stream.concat(Stream.of(readAuthority()), readNextAuthority().stream())
                .toList();
        // What only this node has recorded ends with the old authority, so its own ledger is not merged.
        PrivateFiles.write(ledger(), ofCluster.format());
        trust(authority);
        for (CertificateAuthority each : former) {
            if (!each.serial().equals(authority.serial())) {
                distrust(each);
            }
        }
        Files.deleteIfExists(nextAuthority());
        PrivateFiles.write(authority(), authority.root().toPem());
        if (next.isPresent()) {
            PrivateFiles.write(nextAuthority(), next.get().root().toPem());
            trust(next.get());
        }
        Files.deleteIfExists(identity());
        PrivateFiles.handOver(path, path);
    }
}
