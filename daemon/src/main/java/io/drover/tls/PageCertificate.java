package io.drover.tls;

import io.drover.platform.files.SecretText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The organisation's own certificate for the page, which browsers trust already.
 *
 * @param file PEM with the certificate and then its issuers, or PKCS #12 as in a {@code .pfx} file
 * @param keyFile PEM with the key, unless that is in the file too
 * @param passwordFile has the password of PKCS #12 as its only line
 */
public record PageCertificate(Path file, Optional<Path> keyFile, Optional<Path> passwordFile) {

    /** Reads the files. The message of a failure names the file and the cause. */
    public CertifiedKey read() throws IOException {

        try {
            return Pem.isPem(file)
                    ? CertifiedKey.parse(Pem.read(file) + (keyFile.isPresent() ? "\n" + Pem.read(keyFile.get()) : ""))
                    : readStore(password());
        } catch (GeneralSecurityException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    /** Returns when each of its files was written. A missing file has no entry. */
    List<FileTime> changedAt() throws IOException {
        List<FileTime> times = new ArrayList<>();
        for (Path each : Stream.of(Optional.of(file), keyFile, passwordFile)
                .flatMap(Optional::stream)
                .toList()) {
            if (Files.exists(each)) {
                times.add(Files.getLastModifiedTime(each));
            }
        }
        return times;
    }

    private CertifiedKey readStore(char[] password) throws GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, password);
        } catch (IOException e) {
            throw new GeneralSecurityException(
                    e.getCause() instanceof UnrecoverableKeyException
                            ? "its password is wrong or missing (expected: in the file that page.passwordFile names)"
                            : "it is neither PEM nor PKCS #12 (expected: a certificate with its key)",
                    e);
        }
        for (String alias : Collections.list(store.aliases())) {
            if (store.getKey(alias, password) instanceof PrivateKey key) {
                return new CertifiedKey(
                        key,
                        Stream.of(store.getCertificateChain(alias))
                                .map(X509Certificate.class::cast)
                                .toList());
            }
        }
        throw new GeneralSecurityException("it has no key (expected: a certificate that was exported with its key)");
    }

    private char[] password() throws IOException {
        if (passwordFile.isEmpty()) {
            return new char[0];
        }
        try {
            return SecretText.read(passwordFile.get()).toCharArray();
        } catch (SecretText.NoSecretException e) {
            throw new IOException(passwordFile.get() + " " + e.getMessage(), e);
        } catch (NoSuchFileException e) {
            throw new IOException(passwordFile.get() + " is missing (expected: a password in one line)", e);
        }
    }
}
