package io.drover.platform.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a file that holds one secret, as editors and shells save it. */
public final class SecretText {
    public static final int BYTES_MAX = 8192;

    /** How the text begins that ConvertFrom-SecureString and Export-Clixml write. */
    private static final String ENCRYPTED = "(?is)(01000000d08c9ddf|76492d1116743f04|<Objs ).*";

    /** A file that holds no secret that can be used. The message has nothing of its contents. */
    public static final class NoSecretException extends IOException {
        private static final long serialVersionUID = 1L;

        private NoSecretException(String message) {
            super(message);
        }
    }

    private SecretText() {}

    /**
     * Returns the file's only line, which may be empty.
     *
     * @throws NoSecretException if it has something else
     */
    public static String read(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(BYTES_MAX + 1);
        }
        // Editors and shells add blank lines at the end, which are never part of a secret.
        String line = decode(bytes).replaceFirst("[\\r\\n][\\r\\n \\t]*\\z", "");
        if (line.matches(ENCRYPTED)) {
            throw new NoSecretException(
                    "is encrypted by PowerShell (expected: the secret as plain text, from Set-Content)");
        } else if (bytes.length > BYTES_MAX || line.chars().anyMatch(SecretText::isNoText)) {
            throw notOneLine();
        }
        return line;
    }

    /** A tab may be part of a password. The replacement character stands for bytes that could not be decoded. */
    private static boolean isNoText(int character) {
        return (Character.isISOControl(character) && character != '\t') || character == '\ufffd';
    }

    private static String decode(byte[] bytes) throws IOException {
        try {
            return TextFiles.decode(bytes);
        } catch (TextFiles.EncodingException e) {
            throw notOneLine();
        }
    }

    private static NoSecretException notOneLine() {
        return new NoSecretException("is not one line of text (expected: the secret, in at most " + BYTES_MAX
                + " bytes of UTF-8 or UTF-16)");
    }
}
