package io.drover.platform.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads files whole, as {@link Files} does, but only up to a limit. A disk image or a device in the place of a small
 * file would otherwise exhaust the heap.
 */
public final class SmallFiles {
    /** Far more than the largest file that Drover writes and reads whole. */
    private static final int OWN_MEBIBYTES_MAX = 8;

    /** The message names the file and the limit. */
    public static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1L;

        private TooLargeException(Path file, int mebibytes) {
            super(file + " is larger than " + mebibytes + " MiB");
        }
    }

    private SmallFiles() {}

    /** Counts the bytes themselves, because pipes and devices report no size. */
    public static byte[] bytes(Path file, int mebibytesMax) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(mebibytesMax << 20);
            if (in.read() >= 0) {
                throw new TooLargeException(file, mebibytesMax);
            }
            return bytes;
        }
    }

    /** Reads a file that Drover has written. */
    public static byte[] bytes(Path file) throws IOException {
        return bytes(file, OWN_MEBIBYTES_MAX);
    }

    public static String text(Path file) throws IOException {
        return text(file, StandardCharsets.UTF_8);
    }

    /** Fails for bytes that are not of this encoding. */
    public static String text(Path file, Charset encoding) throws IOException {
        return encoding.newDecoder().decode(ByteBuffer.wrap(bytes(file))).toString();
    }

    public static List<String> lines(Path file) throws IOException {
        return lines(file, StandardCharsets.UTF_8);
    }

    public static List<String> lines(Path file, Charset encoding) throws IOException {
        return text(file, encoding).lines().toList();
    }
}
