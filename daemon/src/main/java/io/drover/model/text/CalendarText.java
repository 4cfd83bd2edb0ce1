package io.drover.model.text;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.Month;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The parts that times and maintenance windows share: times of day, and English day and month names. Thread-safe. */
public final class CalendarText {
    /** A regular expression for the suffix of a 12-hour time. It has no capturing groups. */
    public static final String AM_PM = " ?[ap]\\.?m\\b\\.?";

    /** A regular expression for a time of day. It has no capturing groups. */
    public static final String CLOCK = "(?:noon|midnight|\\d{1,2}(?:[:.]\\d\\d(?::\\d\\d)?)?" + AM_PM
            + "|\\d{1,2}:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)";

    private static final int LENGTH_MAX = 200;
    private static final Pattern CLOCK_PARTS = Pattern.compile("(\\d{1,2})(?:[:.]([\\d:.]+))? ?(?:([ap])\\.?m\\.?)?");

    private CalendarText() {}

    /**
     * Replaces the special spaces and dashes of pasted text with plain ones.
     *
     * @throws IllegalArgumentException if more than 200 characters remain
     */
    public static String normalize(String text) {
        String plain =
                text.replaceAll("[\\s\\h]+", " ").replaceAll("\\p{Pd}", "-").strip();
        if (plain.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("the text is longer than " + LENGTH_MAX + " characters");
        }
        return plain;
    }

    /**
     * Parses a {@link #CLOCK} time or a bare hour into the time since midnight, from 0 to 24 hours.
     *
     * @throws IllegalArgumentException if there is no such time of day
     */
    public static Duration clock(String text) {
        Matcher parts = CLOCK_PARTS.matcher(
                text.toLowerCase(Locale.ROOT).replace("noon", "12pm").replace("midnight", "12am"));
        if (parts.matches()) {
            int hour = Integer.parseInt(parts.group(1));
            String minutes = Objects.requireNonNullElse(parts.group(2), "00");
            String half = parts.group(3);
            if (minutes.matches("[0-5]\\d(:[0-5]\\d(\\.\\d{1,9})?)?") && (half == null || (hour >= 1 && hour <= 12))) {
                Duration time = Duration.ofHours(half == null ? hour : hour % 12 + (half.equals("p") ? 12 : 0))
                        .plusNanos(LocalTime.parse("00:" + minutes).toNanoOfDay());
                if (time.compareTo(Duration.ofDays(1)) <= 0) {
                    return time;
                }
            }
        }
        throw new IllegalArgumentException("'" + text + "' is not a time of day");
    }

    /** Returns the day whose name begins with these three or more letters. */
    public static Optional<DayOfWeek> day(String word) {
        return named(DayOfWeek.values(), word);
    }

    static Optional<Month> month(String word) {
        return named(Month.values(), word);
    }

    private static <E extends Enum<E>> Optional<E> named(E[] values, String word) {
        return Stream.of(values)
                .filter(value -> word.length() >= 3 && value.name().startsWith(word.toUpperCase(Locale.ROOT)))
                .findFirst();
    }
}
