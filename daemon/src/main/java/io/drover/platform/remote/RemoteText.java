package io.drover.platform.remote;

/** Sanitizes text from the network for use in a one-line message. */
public final class RemoteText {
    private static final int LENGTH_MAX = 300;

    private RemoteText() {}

    /** Returns the first 300 characters, without line breaks or other control characters. */
    public static String of(String text) {
        StringBuilder line = new StringBuilder();
        text.codePoints()
                .limit(LENGTH_MAX)
                .map(each -> Character.isISOControl(each) ? ' ' : each)
                .forEach(line::appendCodePoint);
        return line.toString().strip();
    }
}
