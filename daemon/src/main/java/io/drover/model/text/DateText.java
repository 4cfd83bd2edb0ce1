package io.drover.model.text;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.MonthDay;
import java.time.YearMonth;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the date part of a {@link TimeText}. */
final class DateText {
    private static final Map<String, Integer> DAYS_FROM_TODAY = Map.of("yesterday", -1, "today", 0, "tomorrow", 1);
    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})[-/.](\\d\\d?)[-/.](\\d\\d?)");
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d\\d?)([-/.])(\\d\\d?)\\2(\\d{4})");
    private static final String DAY = "(?<day>\\d\\d?)(?:st|nd|rd|th|\\.)?";
    private static final String MONTH = "(?<month>[a-z]+)\\.?";
    private static final String YEAR = "(?:[ -](?<year>\\d{4}))?";
    private static final List<Pattern> WITH_MONTH_NAME =
            List.of(Pattern.compile(DAY + "[ -]" + MONTH + YEAR), Pattern.compile(MONTH + " " + DAY + YEAR));

    private static final Map<String, Integer> MONTHS_AGO =
            Map.of("this month", 0, "current month", 0, "last month", 1, "previous month", 1);
    private static final List<Pattern> WHOLE_MONTH = List.of(
            Pattern.compile("(?<year>\\d{4})[-/. ](?<month>\\d\\d?|[a-z]+)"),
            Pattern.compile("(?<month>\\d\\d?)[-/.](?<year>\\d{4})"),
            Pattern.compile(MONTH + "(?:[ /-](?<year>\\d{4}))?"));

    private DateText() {}

    /**
     * Returns the month that a text names, or empty if it names none. Without a year, it is the latest one that has begun.
     *
     * @param text in lower case, with single spaces
     * @throws DateTimeException if the month does not exist
     */
    static Optional<YearMonth> month(String text, YearMonth current) {
        return Optional.ofNullable(MONTHS_AGO.get(text))
                .map(months -> current.minusMonths(months))
                .or(() -> WHOLE_MONTH.stream()
                        .map(form -> form.matcher(text))
                        .filter(Matcher::matches)
                        .findFirst()
                        .flatMap(parts -> month(parts, current)));
    }

    private static Optional<YearMonth> month(Matcher parts, YearMonth current) {
        String name = parts.group("month");
        Optional<Month> month =
                name.matches("\\d+") ? Optional.of(Month.of(Integer.parseInt(name))) : CalendarText.month(name);
        return month.map(found -> parts.group("year") != null
                ? YearMonth.of(Integer.parseInt(parts.group("year")), found)
                : current.with(found).minusYears(found.compareTo(current.getMonth()) > 0 ? 1 : 0));
    }

    /**
     * Returns the date, or empty if the text has no known form.
     *
     * @param text in lower case, with single spaces
     * @throws DateTimeException if the date does not exist, is ambiguous, or contradicts its day of the week
     */
    static Optional<LocalDate> parse(String text, LocalDate today, boolean isFuture) {
        String[] words = text.split(" ", 2);
        if (words.length == 2) {
            if (words[0].equals("next")) {
                return CalendarText.day(words[1]).map(day -> today.with(TemporalAdjusters.next(day)));
            } else if (words[0].equals("last")) {
                return CalendarText.day(words[1]).map(day -> today.with(TemporalAdjusters.previous(day)));
            }
            Optional<DayOfWeek> day = CalendarText.day(words[0]);
            if (day.isPresent()) {
                Optional<LocalDate> date = parse(words[1], today, isFuture);
                if (date.isPresent() && date.get().getDayOfWeek() != day.get()) {
                    throw new DateTimeException(date.get() + " is on another day of the week");
                }
                return date;
            }
        }
        return Optional.ofNullable(DAYS_FROM_TODAY.get(text))
                .map(days -> today.plusDays(days))
                .or(() -> numeric(text))
                .or(() -> WITH_MONTH_NAME.stream()
                        .map(form -> form.matcher(text))
                        .filter(Matcher::matches)
                        .findFirst()
                        .flatMap(parts -> CalendarText.month(parts.group("month"))
                                .map(month -> inMonth(month, parts, today, isFuture))));
    }

    private static Optional<LocalDate> numeric(String text) {
        Matcher iso = YEAR_FIRST.matcher(text);
        if (iso.matches()) {
            return Optional.of(LocalDate.of(number(iso, 1), number(iso, 2), number(iso, 3)));
        }
        Matcher parts = YEAR_LAST.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int first = number(parts, 1);
        int second = number(parts, 3);
        if (parts.group(2).equals(".") || first > 12 || first == second) {
            return Optional.of(LocalDate.of(number(parts, 4), second, first));
        } else if (second > 12) {
            return Optional.of(LocalDate.of(number(parts, 4), first, second));
        }
        throw new DateTimeException("either number could be the month; write year-month-day");
    }

    private static LocalDate inMonth(Month month, Matcher parts, LocalDate today, boolean isFuture) {
        int day = Integer.parseInt(parts.group("day"));
        if (parts.group("year") != null) {
            return LocalDate.of(Integer.parseInt(parts.group("year")), month, day);
        }
        // A date that has just passed is a mistake to report, not a plan for next year.
        LocalDate latest = isFuture ? today.plusMonths(9) : today;
        boolean isYearBefore = MonthDay.of(month, day).isAfter(MonthDay.from(latest));
        return LocalDate.of(latest.getYear() - (isYearBefore ? 1 : 0), month, day);
    }

    private static int number(Matcher parts, int group) {
        return Integer.parseInt(parts.group(group));
    }
}
