package io.drover.tls;

import io.drover.platform.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Makes the keys of a cluster whose nodes all run on this machine. */
public final class LocalKeys {
    private LocalKeys() {}

    /** Installs a new authority in each data folder, and writes an administrator's credentials. */
    public static void write(
            String cluster, AuthorityNames names, List<Path> dataFolders, Path credentials, Instant now)
            throws IOException {
        CertificateAuthority authority = CertificateAuthority.create(cluster, names, now);
        for (Path folder : dataFolders) {
            new TlsFolder(folder.resolve("tls")).install(authority);
        }
        CertificateSubject administrator = new CertificateSubject("admin", AccessRole.ADMINISTRATOR, cluster);
        PrivateFiles.write(
                credentials,
                authority
                        .issue(administrator, List.of(), now, CertificateAuthority.LIFETIME)
                        .toPem());
    }
}
