package io.drover.model.text;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses a point in time as people type it: a day, a time of day and a {@linkplain ZoneText time zone}, each optional, or
 * a {@linkplain DurationText duration}. The command, PowerShell and the web UI all use it. Thread-safe.
 */
public final class TimeText {
    /** Advice for a mistake in a future time. */
    public static final String FUTURE_FORMS =
            "write a time such as 2am, 'sat 02:00' or '2027-01-09 02:00 UTC', or a delay such as 2h";

    /** Advice for a mistake in a past time. */
    public static final String PAST_FORMS =
            "write a time such as 14:30, 'yesterday 10pm' or '2026-03-01 14:30', a month, or an age such as 2h";

    /** Advice for a mistake in a month. */
    public static final String MONTH_FORMS = "write a month such as 2027-01, January, 'Jan 2027' or 'last month'";

    private static final Pattern CLOCK = Pattern.compile("(?:^| |(?<=\\d)t)(" + CalendarText.CLOCK + ")(?!\\d)");
    private static final Pattern UTC_IN_SENTENCE = Pattern.compile("(?<= )\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:[\\d.]+Z");
    private static final DateTimeFormatter MINUTES =
            DateTimeFormatter.ofPattern("EEE yyyy-MM-dd HH:mm zzz", Locale.ENGLISH);
    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("EEE yyyy-MM-dd HH:mm:ss zzz", Locale.ENGLISH);
    private static final DateTimeFormatter ABBREVIATION = DateTimeFormatter.ofPattern("zzz", Locale.ENGLISH);

    private final ZonedDateTime now;
    private final Instant base;
    private final boolean isFuture;

    private TimeText(ZonedDateTime now, Instant base, boolean isFuture) {
        this.now = now;
        this.base = base;
        this.isFuture = isFuture;
    }

    /**
     * Parses a time for a search. A time of day is today's, a day of the week is the latest one, a month stands for its beginning, and a duration is an age.
     *
     * @param now in the user's time zone
     * @throws IllegalArgumentException if the text is malformed or ambiguous
     */
    public static Instant past(String text, ZonedDateTime now) {
        return new TimeText(now, now.toInstant(), false).parse(text);
    }

    /**
     * Parses a whole month. Without a year, it is the latest one that has begun.
     *
     * @throws IllegalArgumentException if the text names no month
     */
    public static YearMonth month(String text, ZonedDateTime now) {
        return monthOf(text, now).orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not a month"));
    }

    private static Optional<YearMonth> monthOf(String text, ZonedDateTime now) {
        String plain = CalendarText.normalize(text.replace(',', ' ')).toLowerCase(Locale.ROOT);
        try {
            return DateText.month(plain, YearMonth.from(now));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("'" + text + "' is not a month: " + e.getMessage(), e);
        }
    }

    /**
     * Parses a time for a plan.
     *
     * @param now in the user's time zone
     * @param after a time of day or a day of the week is the next one after this, and a duration counts from it
     * @throws IllegalArgumentException if the text is malformed or ambiguous, or the time has passed or does not exist
     */
    public static Instant future(String text, ZonedDateTime now, Instant after) {
        Instant time = new TimeText(now, after, true).parse(text);
        if (time.isBefore(now.toInstant())) {
            throw new IllegalArgumentException("'" + text + "' has passed: it is now " + format(now));
        } else if (time.isBefore(after)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is before the start, " + format(after.atZone(now.getZone())));
        }
        return time;
    }

    /** Formats a time such as "Sat 2027-01-16 01:00 CET", with seconds unless they are zero. */
    public static String format(ZonedDateTime time) {
        return (time.getSecond() == 0 ? MINUTES : SECONDS)
                .format(time.getZone().equals(ZoneOffset.UTC) ? time.withZoneSameInstant(ZoneId.of("UTC")) : time);
    }

    /** Rewrites the UTC timestamps in one of the cluster's messages in the reader's time zone. */
    public static String localize(String message, ZoneId zone) {
        return UTC_IN_SENTENCE.matcher(message).replaceAll(found -> {
            try {
                return format(Instant.parse(found.group()).atZone(zone));
            } catch (DateTimeException e) {
                return found.group();
            }
        });
    }

    private Instant parse(String typed) {
        String text = CalendarText.normalize(typed).toLowerCase(Locale.ROOT);
        if (text.equals("now")) {
            return now.toInstant();
        }
        try {
            return onCalendar(text)
                    .or(() -> relative(text))
                    .or(() -> isFuture
                            ? Optional.empty()
                            : monthOf(typed, now)
                                    .map(month -> month.atDay(1)
                                            .atStartOfDay(now.getZone())
                                            .toInstant()))
                    .orElseThrow(() -> new IllegalArgumentException("'" + typed + "' is not a time"));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("'" + typed + "' is not a time: " + e.getMessage(), e);
        }
    }

    private Optional<Instant> relative(String text) {
        try {
            if (text.startsWith("in ")) {
                return Optional.of(now.toInstant().plus(DurationText.parse(text.substring(3))));
            } else if (text.endsWith(" ago") || text.startsWith("-")) {
                return Optional.of(now.toInstant().minus(DurationText.parse(text.replaceFirst("^-| ago$", ""))));
            }
            // A bare 0 may be meant as midnight.
            return Optional.of(DurationText.parse(isFuture ? text.replaceFirst("^\\+", "") : text))
                    .filter(length -> !length.isZero())
                    .map(length -> isFuture ? base.plus(length) : base.minus(length));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Optional<Instant> onCalendar(String text) {
        if (text.matches("(2[4-9]|[3-9]\\d):\\d\\d:\\d\\d")) {
            // This is a duration, as PowerShell prints it.
            return Optional.empty();
        }
        Matcher found = CLOCK.matcher(text);
        Optional<String> clock = found.find() ? Optional.of(found.group(1)) : Optional.empty();
        List<String> words = Stream.of(found.replaceFirst(" ").split("[ ,]+"))
                .filter(word -> !word.matches("|at|on|this"))
                .toList();
        // Both the day and the zone may have several words, so each boundary between them is tried.
        for (int split = words.size(); split >= (clock.isPresent() ? 0 : 1); split--) {
            String day = String.join(" ", words.subList(0, split));
            String zoneName = String.join(" ", words.subList(split, words.size()));
            Optional<Instant> time = zone(zoneName).flatMap(zone -> onDay(day, clock, zone, zoneName));
            if (time.isPresent()) {
                return time;
            }
        }
        return Optional.empty();
    }

    /** Several zones share abbreviations such as CST and IST, so the user's own comes first. */
    private Optional<ZoneId> zone(String name) {
        boolean isOwn = name.isEmpty()
                || (ZoneText.ofId(name.toUpperCase(Locale.ROOT)).isEmpty()
                        && (isAbbreviation(name, now) || isAbbreviation(name, now.plusMonths(6))));
        return isOwn ? Optional.of(now.getZone()) : ZoneText.find(name);
    }

    private static boolean isAbbreviation(String name, ZonedDateTime time) {
        return !name.isEmpty() && ABBREVIATION.format(time).equalsIgnoreCase(name);
    }

    private Optional<Instant> onDay(String day, Optional<String> clock, ZoneId zone, String zoneName) {
        if (zoneName.startsWith("-") && !day.matches("\\d{4}-\\d\\d-\\d\\d")) {
            throw new DateTimeException("it looks like a range; give one time, or write an offset as UTC" + zoneName);
        } else if (!day.isEmpty() && clock.equals(Optional.of("midnight"))) {
            throw new DateTimeException("write 00:00 for the start of that day, or 24:00 for its end");
        }
        Duration sinceMidnight = clock.map(CalendarText::clock).orElse(Duration.ZERO);
        Function<LocalDate, Instant> on = date -> inZone(date.atStartOfDay().plus(sinceMidnight), zone, zoneName);
        return date(day, zone, on).map(date -> {
            ZoneOffsetTransition change =
                    zone.getRules().getTransition(date.atStartOfDay().plus(sinceMidnight));
            if (isFuture && clock.isPresent() && change != null && change.isGap()) {
                throw new DateTimeException("on " + date + ", clocks in " + zone + " skip from "
                        + change.getDateTimeBefore().toLocalTime() + " to "
                        + change.getDateTimeAfter().toLocalTime());
            }
            return on.apply(date);
        });
    }

    private Optional<LocalDate> date(String text, ZoneId zone, Function<LocalDate, Instant> on) {
        LocalDate first = LocalDate.ofInstant(base, zone);
        Optional<DayOfWeek> day = CalendarText.day(text);
        if (text.isEmpty() && !isFuture) {
            return Optional.of(first);
        } else if (text.isEmpty() || day.isPresent()) {
            return Stream.iterate(first, date -> date.plusDays(isFuture ? 1 : -1))
                    .filter(date -> day.isEmpty() || date.getDayOfWeek() == day.get())
                    .filter(date -> on.apply(date).isAfter(base) == isFuture)
                    .findFirst();
        }
        return DateText.parse(text, LocalDate.ofInstant(now.toInstant(), zone), isFuture);
    }

    /** A time that occurs twice is the first one, unless that has passed or the abbreviation names the second. */
    private Instant inZone(LocalDateTime local, ZoneId zone, String zoneName) {
        ZonedDateTime first = local.atZone(zone);
        ZonedDateTime second = first.withLaterOffsetAtOverlap();
        boolean isSecond = !isAbbreviation(zoneName, first)
                && (isAbbreviation(zoneName, second)
                        || (isFuture && first.toInstant().isBefore(base)));
        return (isSecond ? second : first).toInstant();
    }
}
