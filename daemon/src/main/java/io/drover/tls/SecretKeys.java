package io.drover.tls;

import io.drover.platform.files.PrivateFiles;
import io.drover.platform.files.SmallFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The file with the keys that encrypt secrets, one on each line. Every encryption has a new random key, so a copy of
 * the file opens nothing that is encrypted later. Old keys stay, for backups. Methods block on the disk. Thread-safe.
 */
public final class SecretKeys {
    private static final int KEY_BYTES = 32;
    private static final Pattern KEY = Pattern.compile("[0-9a-f]{64}");

    /** Secrets are padded to a multiple of this, which hides their length. */
    private static final int BLOCK_BYTES = 64;

    private final Path file;
    private final SecureRandom random = new SecureRandom();

    public SecretKeys(Path file) {
        this.file = file;
    }

    /**
     * Stores a new key, and returns its ID and the secrets, encrypted with AES-256-GCM.
     *
     * @param secrets by name; each is one line
     * @param binding what {@link #decrypt} has to be given too
     */
    public String encrypt(Map<String, String> secrets, String binding) throws IOException {
        byte[] bytes = new byte[KEY_BYTES];
        random.nextBytes(bytes);
        String key = HexFormat.of().formatHex(bytes);
        add(List.of(key));
        String lines = secrets.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining("\n"));
        byte[] padded = utf8(lines + "\n".repeat(BLOCK_BYTES - utf8(lines).length % BLOCK_BYTES));
        try {
            return idOf(key) + ":"
                    + Base64.getEncoder()
                            .encodeToString(
                                    cipher(Cipher.ENCRYPT_MODE, key, binding).doFinal(padded));
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every Java has AES-GCM", e);
        }
    }

    /**
     * Returns the secrets by name.
     *
     * @throws IOException if the key is missing, or the text or its binding was changed
     */
    public Map<String, String> decrypt(String encrypted, String binding) throws IOException {
        String key = find(Set.of(keyIdIn(encrypted))).stream()
                .findFirst()
                .orElseThrow(() -> new IOException("the key to its secrets is missing"));
        try {
            byte[] bytes = Base64.getDecoder().decode(encrypted.substring(encrypted.indexOf(':') + 1));
            return new String(cipher(Cipher.DECRYPT_MODE, key, binding).doFinal(bytes), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty())
                    .map(line -> line.split("=", 2))
                    .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("its secrets were stored for other settings", e);
        }
    }

    /** Returns the ID of the key that a result of {@link #encrypt} needs. */
    public static String keyIdIn(String encrypted) {
        return encrypted.split(":", 2)[0];
    }

    /** Returns the stored keys that have these IDs. */
    public synchronized List<String> find(Set<String> ids) throws IOException {
        return read().stream().filter(key -> ids.contains(idOf(key))).toList();
    }

    /** Stores those of the keys that are new. */
    public synchronized void add(List<String> keys) throws IOException {
        Set<String> all = read();
        if (all.addAll(keys)) {
            PrivateFiles.write(file, String.join("\n", all) + "\n");
        }
    }

    /** Skips damaged lines, whose keys then come from another node again. */
    private Set<String> read() throws IOException {
        try {
            return SmallFiles.lines(file, StandardCharsets.ISO_8859_1).stream()
                    .filter(KEY.asMatchPredicate())
                    .collect(Collectors.toCollection(TreeSet::new));
        } catch (NoSuchFileException e) {
            return new TreeSet<>();
        }
    }

    /** The nonce can be fixed, because no key encrypts twice. */
    private static Cipher cipher(int mode, String key, String binding) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode, new SecretKeySpec(HexFormat.of().parseHex(key), "AES"), new GCMParameterSpec(128, new byte[12]));
        cipher.updateAAD(utf8(binding));
        return cipher;
    }

    private static String idOf(String key) {
        return Sha256.of(utf8(key));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
