package io.drover.platform.files;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Reads a YAML file as editors and shells save it: in UTF-8, UTF-16 or UTF-32, with or without a mark, with any line
 * ends, and with the non-breaking spaces that a copy from a web page brings. Lines and columns stay as they are.
 */
public final class YamlText {
    /** What a decoder puts in the place of bytes that it cannot read. */
    private static final char UNDECODED = '\ufffd';

    private static final Pattern COMMENT = Pattern.compile("^([^'\"#]|'[^']*'|\"[^\"]*\")*+(?<![^ \t])#");

    /** Blanks where YAML gives them a meaning. Inside a value they are left alone. */
    private static final Pattern LAYOUT = Pattern.compile("^[\\h-]+|(?<=[:,\\[{])\\h+|(?<!\\h)\\h++(?=[#\\]}]|$)");

    private static final Pattern UNUSUAL_BLANK = Pattern.compile("[\\h&&[^ \t]]");

    /** A file that is not text in a known encoding. */
    public static final class EncodingException extends IOException {
        private static final long serialVersionUID = 1L;

        /** What would be right. */
        public static final String EXPECTED = "a file saved as UTF-8 or UTF-16";

        private final int line;
        private final int column;

        private EncodingException(int line, int column) {
            super("this character is not UTF-8; the file may be in an ANSI code page, and does not say in which");
            this.line = line;
            this.column = column;
        }

        /** The line of the first unreadable character, from 1. */
        public int line() {
            return line;
        }

        /** Its column, from 1. */
        public int column() {
            return column;
        }
    }

    private YamlText() {}

    /**
     * Returns the file's text with {@code \n} as its line ends.
     *
     * @throws SmallFiles.TooLargeException if it is larger than the limit
     * @throws EncodingException if a character outside the comments cannot be decoded
     */
    public static String read(Path file, int mebibytesMax) throws IOException {
        String[] lines = decode(SmallFiles.bytes(file, mebibytesMax)).split("\r\n?|\n", -1);

        for (int i = 0; i < lines.length; i++) {
            String line = withPlainBlanks(lines[i]);
            int undecoded = line.indexOf(UNDECODED);
            if (undecoded >= 0 && !COMMENT.matcher(line.substring(0, undecoded)).find()) {
                throw new EncodingException(i + 1, undecoded + 1);
            }
            lines[i] = line;
        }
        return String.join("\n", lines);
    }

    /** Returns the text of any file that an editor or a shell has saved, without marks. */
    public static String decode(byte[] bytes) {
        // Files that were joined have a mark at each seam, and "copy" ends them with Ctrl-Z.
        return new String(bytes, encoding(bytes)).replace("\ufeff", "").replaceFirst("\u001a\\z", "");
    }

    private static String withPlainBlanks(String line) {
        return UNUSUAL_BLANK.matcher(line).find()
                ? LAYOUT.matcher(line)
                        .replaceAll(
                                blanks -> UNUSUAL_BLANK.matcher(blanks.group()).replaceAll(" "))
                : line;
    }

    /** A file begins with a mark or with an ASCII character, whose zero bytes give the encoding away. */
    private static Charset encoding(byte[] bytes) {
        if (bytes.length < 2) {
            return StandardCharsets.UTF_8;
        }
        boolean isWide = bytes.length >= 4;
        if (bytes[0] == 0 || (bytes[0] == (byte) 0xfe && bytes[1] == (byte) 0xff)) {
            return isWide && bytes[1] == 0 ? Charset.forName("UTF-32BE") : StandardCharsets.UTF_16BE;
        } else if (bytes[1] == 0 || (bytes[0] == (byte) 0xff && bytes[1] == (byte) 0xfe)) {
            return isWide && bytes[2] == 0 && bytes[3] == 0 ? Charset.forName("UTF-32LE") : StandardCharsets.UTF_16LE;
        }
        return StandardCharsets.UTF_8;
    }
}
