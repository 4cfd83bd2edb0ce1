package io.drover.platform.backup;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntConsumer;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * Streams the text after a backup's first line as it was written: without carriage
 * returns, and without blanks at the end of a line or around the whole. Its memory does not depend on the file.
 */
final class BackupBody {
    private static final int BUFFER_SIZE = 1 << 16;

    private final IntConsumer out;

    // What has been read since the last visible character. It counts only if another follows.
    private final StringBuilder blanks = new StringBuilder();
    private int lineEnds;

    private int previous;
    private int length;

    private BackupBody(IntConsumer out) {
        this.out = out;
    }

    /** Returns how many characters it has passed on. */
    static int read(Path file, IntConsumer out) throws IOException {
        BackupBody body = new BackupBody(out);
        char[] buffer = new char[BUFFER_SIZE];
        try (Reader in = new YamlUnicodeReader(Files.newInputStream(file))) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                for (int i = 0; i < count; i++) {
                    body.take(buffer[i]);
                }
            }
        }
        return body.length;
    }

    private void take(int next) {
        if (next == '\r' || next == '\n') {
            lineEnds += previous == '\r' && next == '\n' ? 0 : 1;
            blanks.setLength(0);
        } else if (Character.isWhitespace(next)) {
            if (blanks.length() < BUFFER_SIZE) {
                blanks.append((char) next);
            }
        } else if (length > 0 || lineEnds > 0) {
            if (length > 0) {
                passGap();
            }
            pass(next);
            lineEnds = 0;
            blanks.setLength(0);
        }
        previous = next;
    }

    private void passGap() {
        for (int i = 0; i < lineEnds; i++) {
            pass('\n');
        }
        for (int i = 0; i < blanks.length(); i++) {
            pass(blanks.charAt(i));
        }
    }

    private void pass(int character) {
        out.accept(character);
        length++;
    }
}
