package io.drover.health;

/** Condenses a check's output into one short line. */
final class Evidence {
    /** Enough for a sentence. Evidence is sent in every node report. */
    static final int LENGTH_MAX = 200;

    private Evidence() {}

    /** Returns the text on one line, without control characters and truncated if too long. */
    static String of(String text) {
        String line = text.strip().replaceAll("[\\p{Cntrl}\\p{Cf}\\u2028\\u2029]+", " ");
        return line.length() <= LENGTH_MAX ? line : line.substring(0, LENGTH_MAX - 3) + "...";
    }

    /** Returns an exception's message, or its class name if it has none. */
    static String of(Exception e) {
        String message = e.getMessage();
        return of(message == null || message.isBlank() ? e.getClass().getSimpleName() : message);
    }
}
