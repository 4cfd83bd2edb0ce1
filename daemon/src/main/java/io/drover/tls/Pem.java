package io.drover.tls;

import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import io.drover.platform.files.TextFiles;
import io.grpc.util.CertificateUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads and writes certificates and private keys as PEM text. Text between the blocks is ignored. */
public final class Pem {
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String KEY = "PRIVATE KEY";
    private static final int LINE = 64;

    private Pem() {}

    /** Reads a file of at most 1 MiB. UTF-16, as Windows PowerShell writes it, works too. */
    public static String read(Path file) throws IOException {
        try {
            return TextFiles.decode(readBytes(file));
        } catch (TextFiles.EncodingException e) {
            throw new IOException(
                    file + " is not PEM text (expected: " + TextFiles.EncodingException.EXPECTED + ")", e);
        }
    }

    static boolean isPem(Path file) throws IOException {
        try {
            return TextFiles.decode(readBytes(file)).contains("-----BEGIN ");
        } catch (TextFiles.EncodingException binary) {
            return false;
        }
    }

    static byte[] readBytes(Path file) throws IOException {
        try {
            return SharedFiles.retrying(() -> SmallFiles.bytes(file, 1));
        } catch (NoSuchFileException e) {
            throw new IOException(file + " does not exist", e);
        } catch (AccessDeniedException e) {
            throw new IOException("this account may not read " + file, e);
        }
    }

    /** Returns the certificates in their order, and fails if there is none. */
    public static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
        List<X509Certificate> all = new ArrayList<>();
        for (String block : blocks(text, CERTIFICATE)) {
            all.addAll(List.of(CertificateUtils.getX509Certificates(stream(block))));
        }
        if (all.isEmpty()) {
            throw new CertificateException("there is no certificate (expected: BEGIN CERTIFICATE)");
        }
        return List.copyOf(all);
    }

    /** Returns the only private key, which is an unencrypted RSA or EC key in PKCS #8. */
    public static PrivateKey key(String text) throws GeneralSecurityException {
        List<String> blocks = blocks(text, KEY);
        if (blocks.size() != 1) {
            throw new GeneralSecurityException(
                    "there are " + blocks.size() + " usable keys (expected: one BEGIN PRIVATE KEY;"
                            + " 'openssl pkcs8 -topk8 -nocrypt' converts other forms)");
        }
        try {
            return CertificateUtils.getPrivateKey(stream(blocks.get(0)));
        } catch (IOException | IllegalArgumentException e) {
            throw new GeneralSecurityException("the private key is damaged", e);
        }
    }

    public static String format(List<X509Certificate> certificates) {
        StringBuilder text = new StringBuilder();
        try {
            for (X509Certificate each : certificates) {
                text.append(block(CERTIFICATE, each.getEncoded()));
            }
        } catch (CertificateEncodingException e) {
            throw new AssertionError("a parsed certificate has an encoding", e);
        }
        return text.toString();
    }

    public static String format(PrivateKey key) {
        return block(KEY, key.getEncoded());
    }

    private static String block(String label, byte[] bytes) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(bytes) + "\n-----END " + label
                + "-----\n";
    }

    private static List<String> blocks(String text, String label) {
        return Pattern.compile("-----BEGIN " + label + "-----[^-]++-----END " + label + "-----")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .map(block -> block.lines().map(String::strip).collect(Collectors.joining("\n")))
                .toList();
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
