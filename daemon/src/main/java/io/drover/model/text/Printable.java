package io.drover.model.text;

/** Makes foreign text safe for terminals and logs. */
public final class Printable {
    private Printable() {}

    /** Returns the text as one line: line breaks and tabs become blanks, and other control characters {@code ?}. */
    public static String line(String text) {
        char[] line = null;
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (isControl(each)) {
                line = line == null ? text.toCharArray() : line;
                line[i] = Character.isWhitespace(each) ? ' ' : '?';
            }
        }
        return line == null ? text : new String(line);
    }

    /** Whether a character can move a cursor, end a line or reverse the text that follows it. */
    public static boolean isControl(char character) {
        return Character.isISOControl(character)
                || (character >= '\u2028' && character <= '\u202e')
                || (character >= '\u2066' && character <= '\u2069');
    }
}
