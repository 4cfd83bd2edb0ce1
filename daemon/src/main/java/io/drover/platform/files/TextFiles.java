package io.drover.platform.files;

import com.google.common.io.CharStreams;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Reads the text that a person has saved: UTF-8, or UTF-16 with a byte order mark. */
public final class TextFiles {
    /** The bytes are in neither encoding. */
    public static final class EncodingException extends IOException {
        private static final long serialVersionUID = 1L;

        /** What would be right. */
        public static final String EXPECTED = "a file saved as UTF-8, or as UTF-16 with a byte order mark";

        private EncodingException(CharacterCodingException cause) {
            super("has a character that is not UTF-8; it may be in an ANSI code page", cause);
        }
    }

    private TextFiles() {}

    /**
     * Returns the file's text with {@code \n} as its line ends.
     *
     * @throws SmallFiles.TooLargeException if it is larger than the limit
     */
    public static String read(Path file, int mebibytesMax) throws IOException {
        return decode(SmallFiles.bytes(file, mebibytesMax)).replaceAll("\r\n?", "\n");
    }

    /**
     * Returns the text without its mark.
     *
     * @throws EncodingException if it cannot be decoded
     */
    public static String decode(byte[] bytes) throws IOException {
        try {
            return CharStreams.toString(new YamlUnicodeReader(new ByteArrayInputStream(bytes)));
        } catch (CharacterCodingException e) {
            throw new EncodingException(e);
        }
    }
}
