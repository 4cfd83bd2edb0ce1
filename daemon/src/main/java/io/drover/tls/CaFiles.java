package io.drover.tls;

import io.drover.platform.files.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the CAs that a setting names: PEM in UTF-8 or UTF-16, DER, PKCS #7, or PKCS #12 without a password. */
public final class CaFiles {
    private interface Format {
        Collection<? extends Certificate> parse() throws GeneralSecurityException, IOException;
    }

    private CaFiles() {}

    /**
     * Returns at least one certificate.
     *
     * @throws IOException if the file is unusable or larger than 1 MiB; the message names it
     */
    public static Set<Certificate> read(Path file) throws IOException {
        byte[] bytes = Pem.readBytes(file);
        List<Format> formats =
                List.of(() -> ofStore(bytes), () -> ofJdk(bytes), () -> Pem.certificates(TextFiles.decode(bytes)));
        // In files that were joined, one parser may see only some of the certificates.
        Set<Certificate> found = new HashSet<>();
        for (Format format : formats) {
            try {
                found.addAll(format.parse());
            } catch (GeneralSecurityException | IOException e) {
                if (e.getCause() instanceof UnrecoverableKeyException) {
                    throw new IOException(
                            "CA file " + file + ": it has a password (expected: PEM, or PKCS12 without one)", e);
                }
            }
        }
        if (found.isEmpty()) {
            throw new IOException("CA file " + file + ": has no certificates that can be read (expected: PEM)");
        }
        return Set.copyOf(found);
    }

    private static Collection<? extends Certificate> ofJdk(byte[] bytes) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(bytes));
    }

    private static List<Certificate> ofStore(byte[] bytes) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(new ByteArrayInputStream(bytes), new char[0]);
        List<Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            Optional.ofNullable(store.getCertificate(alias)).ifPresent(found::add);
        }
        return found;
    }
}
