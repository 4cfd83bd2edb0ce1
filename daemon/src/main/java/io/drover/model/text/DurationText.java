package io.drover.model.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A length of time as people write it, in any case: numbers with their units, the larger unit first, such as
 * {@code 500ms}, {@code 1h30m}, {@code 10 min}, {@code 1.5 hours}, or as PowerShell prints it, {@code 01:30:00}. A day
 * has 24 hours, and {@code m} is always minutes.
 */
public final class DurationText {
    /** Describes the duration syntax, for error messages. */
    public static final String EXPECTED = "a number and a unit (ms, s, m, h, d), such as 6s";

    /** Ten years: longer than anything takes, and safe to add up in nanoseconds without overflow. */
    private static final long MOST_MILLIS = 3660L * 86_400_000;

    private static final Pattern WRITTEN = Pattern.compile(
            "\\h*" + part("d|days?") + part("h|hrs?|hours?") + part("m|mins?|minutes?") + part("s|secs?|seconds?")
                    + part("ms|msecs?|milliseconds?"),
            Pattern.CASE_INSENSITIVE);
    private static final Pattern CLOCK = Pattern.compile("^(\\d{1,2}):([0-5]\\d):([0-5]\\d)$");
    private static final long[] UNIT_MILLIS = {86_400_000, 3_600_000, 60_000, 1_000, 1};
    private static final String[] UNIT_NAMES = {"d", "h", "m", "s", "ms"};

    private DurationText() {}

    /**
     * Returns the pattern of an optional number with one of these units. A comma before three digits may separate
     * thousands, so it is not taken for a decimal mark.
     */
    private static String part(String units) {
        return "(?:(\\d{1,9}(?:\\.\\d{1,3}|,\\d{1,2})?)\\h*(?:" + units + ")(?![a-z])\\h*)?";
    }

    /**
     * Parses a duration.
     *
     * @throws IllegalArgumentException if it is malformed, finer than a millisecond or longer than ten years
     */
    public static Duration parse(String text) {
        if (text.equals("0")) {
            return Duration.ZERO;
        }
        Matcher matcher = WRITTEN.matcher(CLOCK.matcher(text).replaceFirst("$1h$2m$3s"));
        if (!matcher.matches() || text.chars().noneMatch(Character::isDigit)) {
            throw new IllegalArgumentException(
                    "'" + text + (text.matches("\\d+") ? "' has no unit" : "' is not a duration"));
        }
        BigDecimal millis = BigDecimal.ZERO;
        for (int unit = 0; unit < UNIT_MILLIS.length; unit++) {
            String number = matcher.group(unit + 1);
            if (number != null) {
                millis = millis.add(
                        new BigDecimal(number.replace(',', '.')).multiply(BigDecimal.valueOf(UNIT_MILLIS[unit])));
            }
        }
        if (millis.stripTrailingZeros().scale() > 0) {
            throw new IllegalArgumentException("'" + text + "' is finer than a millisecond");
        } else if (millis.compareTo(BigDecimal.valueOf(MOST_MILLIS)) > 0) {
            throw new IllegalArgumentException("'" + text + "' is too long (expected: at most 3660d)");
        }
        return Duration.ofMillis(millis.longValueExact());
    }

    /** Returns the shortest text that {@link #parse} reads back, truncated to milliseconds. */
    public static String format(Duration duration) {
        long left = duration.toMillis();
        if (left == 0) {
            return "0s";
        }
        StringBuilder text = new StringBuilder();
        for (int unit = 0; unit < UNIT_MILLIS.length; unit++) {
            long number = left / UNIT_MILLIS[unit];
            left %= UNIT_MILLIS[unit];
            if (number > 0) {
                text.append(number).append(UNIT_NAMES[unit]);
            }
        }
        return text.toString();
    }
}
