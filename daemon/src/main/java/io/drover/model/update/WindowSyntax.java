package io.drover.model.update;

import io.drover.model.text.CalendarText;
import io.drover.model.text.ZoneText;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses maintenance windows as people type them, and formats them for storage. */
final class WindowSyntax {
    private static final List<String> WEEKS = List.of("last", "1st", "2nd", "3rd", "4th");
    private static final List<String> WEEK_WORDS = List.of("last", "first", "second", "third", "fourth");
    private static final int DAYS_LATER_MAX = 19;

    private static final String TIME = "(" + CalendarText.CLOCK + "|\\d\\d?)";
    private static final Pattern WINDOW = Pattern.compile(
            "(.+?),? (?:from |at )?" + TIME + "(?: ?- ?| to | until )" + TIME + "(?:,? (.+))?",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern DAYS = Pattern.compile("(?:(?<following>[a-z]+) after )?(?:(?<week>"
            + String.join("|", WEEKS) + "|" + String.join("|", WEEK_WORDS)
            + ") )?(?<days>.*?)(?: ?(?:\\+|plus) ?(?<later>\\d{1,3})(?: ?d| days?)?)?");

    /** The form in which a window is stored. */
    private static final Pattern STRICT = Pattern.compile(
            "(?:(?:last|1st|2nd|3rd|4th) +)?(?<day>[a-z]{3,9})(?:\\+1?\\d)? +"
                    + "(?:[01]?\\d|2[0-3]):\\d\\d *- *(?:[01]?\\d|2[0-3]):\\d\\d +(?<zone>\\S+)",
            Pattern.CASE_INSENSITIVE);

    private WindowSyntax() {}

    static WindowRule parse(String text) {
        Matcher parts = WINDOW.matcher(CalendarText.normalize(text));
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + text + "' needs a day, two times and a time zone, in this order");
        } else if (parts.group(4) == null) {
            throw new IllegalArgumentException(
                    "'" + text + "' needs a time zone at its end, because the hosts' zones may differ");
        }
        String phrase = parts.group(1).toLowerCase(Locale.ROOT);
        Matcher days =
                DAYS.matcher(phrase.replaceAll(" of (the|each|every) month|\\b(every|each|on|the|weekly|monthly) ", "")
                        .replace("patch tue", "2nd tue"));
        if (!days.matches() || (phrase.contains("month") && days.group("week") == null)) {
            throw new IllegalArgumentException("'" + phrase + "' does not say which week of the month");
        }
        Optional<Integer> week = Optional.ofNullable(days.group("week"))
                .map(word -> Math.max(WEEKS.indexOf(word), WEEK_WORDS.indexOf(word)));
        List<DayOfWeek> named = days(days.group("days"));
        int later = daysLater(days, named.get(0));
        if (named.size() > 1 && (week.isPresent() || later > 0)) {
            throw new IllegalArgumentException(
                    "'" + phrase + "': a monthly window, or one with days added, takes one day of the week");
        }
        return new WindowRule(
                week,
                named,
                later,
                start(parts.group(2), parts.group(3)),
                time(parts.group(3)),
                ZoneText.parse(parts.group(4)));
    }

    /** Returns the typed text if it has the stored form, and otherwise the rule in that form. */
    static String stored(String typed, WindowRule rule) {
        Matcher strict = STRICT.matcher(typed);
        if (strict.matches()
                && CalendarText.day(strict.group("day")).isPresent()
                && ZoneText.ofId(strict.group("zone")).isPresent()) {
            return typed;
        }
        String days = rule.days().size() == DayOfWeek.values().length
                ? "daily"
                : rule.days().stream()
                        .map(day -> day.name().substring(0, 3).toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(","));
        return rule.week().map(week -> WEEKS.get(week) + " ").orElse("") + days
                + (rule.daysLater() == 0 ? "" : "+" + rule.daysLater())
                + " " + rule.from() + "-" + rule.until() + " " + rule.zone().getId();
    }

    private static List<DayOfWeek> days(String text) {
        Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
        String list = switch (text) {
            case "daily", "nightly", "day", "night", "everyday" -> "mon-sun";
            case "weekday", "weekdays" -> "mon-fri";
            case "weekend", "weekends" -> "sat-sun";
            default -> text.replaceAll(" ?- ?| to | through ", "-");
        };
        for (String item : list.split(",? and | ?[,/&] ?| ", -1)) {
            String[] ends = item.split("-", 2);
            DayOfWeek last = day(ends[ends.length - 1]);
            for (DayOfWeek day = day(ends[0]); day != last; day = day.plus(1)) {
                days.add(day);
            }
            days.add(last);
        }
        return List.copyOf(days);
    }

    private static DayOfWeek day(String word) {
        return CalendarText.day(word.replaceFirst("(?<=day)s$|\\.$", ""))
                .orElseThrow(() -> new IllegalArgumentException("'" + word + "' is not a day of the week"));
    }

    private static int daysLater(Matcher days, DayOfWeek named) {
        int later = days.group("later") == null ? 0 : Integer.parseInt(days.group("later"));
        if (days.group("following") != null) {
            later += Math.floorMod(day(days.group("following")).getValue() - named.getValue() - 1, 7) + 1;
        }
        if (later > DAYS_LATER_MAX) {
            throw new IllegalArgumentException("at most " + DAYS_LATER_MAX + " days can be added");
        }
        return later;
    }

    /** In "2-6am" and "10-2am", the start is the one within twelve hours before the end. */
    private static LocalTime start(String from, String until) {
        LocalTime start = time(from);
        if (until.matches("(?i).*" + CalendarText.AM_PM) && from.matches("([1-9]|1[0-2])(:\\d\\d)?")) {
            long minutes = Math.floorMod(Duration.between(start, time(until)).toMinutes() - 1, 24 * 60);
            return minutes < 12 * 60 ? start : start.plusHours(12);
        } else if (until.matches("[1-9]|1[0-2]") && !from.matches("(0\\d|1[3-9]|2\\d)(:\\d\\d)?")) {
            throw new IllegalArgumentException(
                    "'" + from + "-" + until + "' needs am or pm, or 24-hour times with minutes");
        }
        return start;
    }

    private static LocalTime time(String text) {
        LocalTime time = LocalTime.MIDNIGHT.plus(CalendarText.clock(text));
        if (!time.equals(time.truncatedTo(ChronoUnit.MINUTES))) {
            throw new IllegalArgumentException("'" + text + "' is not a whole minute");
        }
        return time;
    }
}
