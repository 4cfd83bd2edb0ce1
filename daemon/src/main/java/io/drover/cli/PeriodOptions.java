package io.drover.cli;

import com.google.protobuf.Timestamp;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.Durations;
import io.drover.cli.shell.ExitCode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that choose a period. */
final class PeriodOptions {
    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Only from then on: an age such as 2h, today's 14:30, a date, or '2026-03-01 14:30'.")
    private String since = "";

    @Option(names = "--until", paramLabel = "TIME", description = "Only before then, written as for --since.")
    private String until = "";

    /**
     * Passes on the ends that are given.
     *
     * @param now in the time zone that the operator means
     * @throws CommandException if an option is malformed, or the period is empty
     */
    void read(ZonedDateTime now, Consumer<Timestamp> first, Consumer<Timestamp> last) {
        Optional<Instant> from = time("--since", since, now);
        Optional<Instant> to = time("--until", until, now);
        if (from.isPresent() && to.isPresent() && !from.get().isBefore(to.get())) {
            throw CommandException.of(
                    ExitCode.USAGE, "--since " + since + " is not before --until " + until, "", "exchange them");
        }
        if (from.filter(now.toInstant()::isBefore).isPresent()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "--since " + since + " is in the future",
                    "",
                    "write an age such as 2h, or add the date");
        }
        from.map(PeriodOptions::toProto).ifPresent(first);
        to.map(PeriodOptions::toProto).ifPresent(last);
    }

    private static Optional<Instant> time(String option, String text, ZonedDateTime now) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        return time(option, text, now, false);
    }

    /**
     * Reads a time that is to come. A time of day is its next occurrence, and a duration counts from now.
     *
     * @throws CommandException if it is malformed or past
     */
    static Optional<Timestamp> ahead(String option, String text, ZonedDateTime now) {
        Optional<Instant> time = text.isEmpty() ? Optional.empty() : time(option, text, now, true);
        if (time.filter(now.toInstant()::isAfter).isPresent()) {
            throw CommandException.of(ExitCode.USAGE, option + " " + text + " has passed", "", "write a later time");
        }
        return time.map(PeriodOptions::toProto);
    }

    private static Optional<Instant> time(String option, String text, ZonedDateTime now, boolean isAhead) {
        String iso = text.strip().replace(' ', 'T');
        List<Supplier<ZonedDateTime>> forms = List.of(
                () -> {
                    ZonedDateTime today = now.with(LocalTime.parse(iso.indexOf(':') == 1 ? "0" + iso : iso));
                    return isAhead && !today.isAfter(now) ? today.plusDays(1) : today;
                },
                () -> LocalDate.parse(iso).atStartOfDay(now.getZone()),
                () -> LocalDateTime.parse(iso).atZone(now.getZone()),
                () -> OffsetDateTime.parse(iso).toZonedDateTime(),
                () -> now.plus(new Durations().convert(text).multipliedBy(isAhead ? 1 : -1)));
        for (Supplier<ZonedDateTime> form : forms) {
            try {
                return Optional.of(form.get().toInstant());
            } catch (DateTimeException | TypeConversionException e) {
                // The next form may fit.
            }
        }
        throw CommandException.of(
                ExitCode.USAGE,
                option + ": '" + text + "' is not a time",
                "",
                (isAhead ? "write a delay such as 2h, the next 14:30" : "write an age such as 2h, today's 14:30")
                        + ", a date such as 2026-03-01, or '2026-03-01 14:30'");
    }

    private static Timestamp toProto(Instant time) {
        return Timestamp.newBuilder()
                .setSeconds(time.getEpochSecond())
                .setNanos(time.getNano())
                .build();
    }
}
