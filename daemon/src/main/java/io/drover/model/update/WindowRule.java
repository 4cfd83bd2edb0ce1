package io.drover.model.update;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Optional;

/**
 * The days and times of a {@link MaintenanceWindow}.
 *
 * @param week of the month, from 1; 0 for the last, and empty for all
 * @param days in order, and not empty
 * @param until on the next day, unless it is after {@code from}
 */
record WindowRule(
        Optional<Integer> week, List<DayOfWeek> days, int daysLater, LocalTime from, LocalTime until, ZoneId zone) {
    boolean opensOn(LocalDate date) {
        LocalDate named = date.minusDays(daysLater);
        DayOfWeek day = named.getDayOfWeek();
        return days.contains(day)
                && week.map(number -> named.with(TemporalAdjusters.dayOfWeekInMonth(number == 0 ? -1 : number, day)))
                        .orElse(named)
                        .equals(named);
    }

    MaintenanceWindow.Span on(LocalDate date) {
        LocalDateTime start = date.atTime(from);
        LocalDateTime end = (until.isAfter(from) ? date : date.plusDays(1)).atTime(until);
        Instant opens = start.atZone(zone).toInstant();
        Instant closes = end.atZone(zone).toInstant();
        // A start that daylight saving time skips is moved forward, possibly past the end.
        return new MaintenanceWindow.Span(
                opens, closes.isAfter(opens) ? closes : opens.plus(Duration.between(start, end)));
    }
}
