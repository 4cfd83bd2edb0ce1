package io.drover.cli.command;

import com.google.protobuf.Timestamp;
import io.drover.model.text.TimeText;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The options that choose a period. */
public final class PeriodOptions {
    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "The start of the period: an age such as 2h, a time today such as 14:30, 'yesterday"
                    + " 10pm', a date, a month, or '2026-03-01 14:30'.")
    private String since = "";

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "The end of the period, in the same formats as --since.")
    private String until = "";

    @Option(
            names = "--month",
            paramLabel = "MONTH",
            description = "One whole month as the period, such as 2027-01, January or 'last month'.")
    private String month = "";

    /**
     * Passes on the ends that are given.
     *
     * @param now in the time zone that the operator means
     * @throws CommandException if an option is malformed, or the period is empty
     */
    public void read(ZonedDateTime now, Consumer<Timestamp> first, Consumer<Timestamp> last) {
        if (!month.isEmpty()) {
            readMonth(now, first, last);
            return;
        }
        Optional<Instant> from = time("--since", since, now);
        Optional<Instant> to = time("--until", until, now);
        if (from.isPresent() && to.isPresent() && !from.get().isBefore(to.get())) {
            throw CommandException.of(
                    ExitCode.USAGE, "--since " + since + " is not before --until " + until, "", "swap the two values");
        }
        if (from.filter(now.toInstant()::isBefore).isPresent()) {
            throw CommandException.of(
                    ExitCode.USAGE, "--since " + since + " is in the future", "", TimeText.PAST_FORMS);
        }
        from.map(PeriodOptions::toProto).ifPresent(first);
        to.map(PeriodOptions::toProto).ifPresent(last);
    }

    private void readMonth(ZonedDateTime now, Consumer<Timestamp> first, Consumer<Timestamp> last) {
        if (!since.isEmpty() || !until.isEmpty()) {
            throw CommandException.of(
                    ExitCode.USAGE, "--month cannot be combined with --since or --until", "", "give only one period");
        }
        YearMonth chosen = parse("--month", month, TimeText.MONTH_FORMS, () -> TimeText.month(month, now))
                .orElseThrow();
        if (chosen.isAfter(YearMonth.from(now))) {
            throw CommandException.of(
                    ExitCode.USAGE, "--month " + month + " is in the future", "", TimeText.MONTH_FORMS);
        }
        first.accept(toProto(chosen.atDay(1).atStartOfDay(now.getZone()).toInstant()));
        last.accept(toProto(
                chosen.plusMonths(1).atDay(1).atStartOfDay(now.getZone()).toInstant()));
    }

    private static Optional<Instant> time(String option, String text, ZonedDateTime now) {
        return parse(option, text, TimeText.PAST_FORMS, () -> TimeText.past(text, now));
    }

    /**
     * Reads a {@linkplain TimeText#future future time}; empty if the option is not given.
     *
     * @throws CommandException if it is malformed or past
     */
    public static Optional<Instant> ahead(String option, String text, ZonedDateTime now, Instant after) {
        return parse(option, text, TimeText.FUTURE_FORMS, () -> TimeText.future(text, now, after));
    }

    private static <T> Optional<T> parse(String option, String text, String remedy, Supplier<T> parser) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(parser.get());
        } catch (IllegalArgumentException e) {
            throw CommandException.of(ExitCode.USAGE, option + ": " + e.getMessage(), "", remedy);
        }
    }

    private static Timestamp toProto(Instant time) {
        return Timestamp.newBuilder()
                .setSeconds(time.getEpochSecond())
                .setNanos(time.getNano())
                .build();
    }
}
