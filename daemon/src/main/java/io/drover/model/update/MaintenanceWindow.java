package io.drover.model.update;

import io.drover.model.text.TimeText;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The time of each week or month at which the cluster updates its hosts. Immutable.
 */
public final class MaintenanceWindow {
    /** The values, as an operator is told them. */
    public static final String FORMS =
            "such as 'sat 02:00-06:00 Europe/Berlin', 'last sunday 10pm-4am Eastern Standard Time' or '2nd tue+4 02:00-06:00 America/Chicago'";

    public static final MaintenanceWindow NONE = new MaintenanceWindow("", Optional.empty());

    /** A monthly window comes again within so many days. */
    private static final int DAYS_APART_MAX = 40;

    private final String text;
    private final Optional<WindowRule> rule;

    /** One opening of the window. */
    public record Span(Instant from, Instant until) {}

    private MaintenanceWindow(String text, Optional<WindowRule> rule) {
        this.text = text;
        this.rule = rule;
    }

    /**
     * Reads a window. It names its time zone, because the hosts' own may differ.
     *
     * @throws IllegalArgumentException if the text is not empty and has none of the {@link #FORMS}
     */
    public static MaintenanceWindow parse(String text) {
        if (text.isEmpty()) {
            return NONE;
        }
        WindowRule rule = WindowSyntax.parse(text);
        return new MaintenanceWindow(WindowSyntax.stored(text, rule), Optional.of(rule));
    }

    /** Returns the opening that lasts now, or else the next one; empty for {@link #NONE}. */
    public Optional<Span> next(Instant now) {
        return rule.flatMap(known -> Stream.iterate(
                        LocalDate.ofInstant(now, known.zone()).minusDays(1), date -> date.plusDays(1))
                .limit(DAYS_APART_MAX)
                .filter(known::opensOn)
                .map(known::on)
                .filter(span -> span.until.isAfter(now))
                .findFirst());
    }

    /** Formats a time in the window's own time zone, such as "Sat 2027-01-16 01:00 CET". */
    public String format(Instant time) {
        return TimeText.format(time.truncatedTo(ChronoUnit.MINUTES)
                .atZone(rule.map(WindowRule::zone).orElse(ZoneOffset.UTC)));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MaintenanceWindow window && text.equals(window.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
