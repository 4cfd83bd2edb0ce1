package io.drover.node;

import io.drover.model.settings.Signal;
import io.drover.model.windows.ReadingOrder;
import io.drover.model.windows.SignalHistory;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.SignalReport;
import io.drover.model.windows.WindowsCluster;
import io.drover.node.port.Failures;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the signals of this host's Windows failover cluster, apart from {@link WindowsNode}'s poll. The slow signals are
 * read one after the other, and so are the rest, so that a storage query cannot hide a failed witness. The possible owners
 * of roles cost most and show no failure, so they are read apart: rarely, and whenever something needs them. Runs on the
 * node's loop.
 */
final class SignalReader {
    private static final Duration EVERY = Duration.ofSeconds(30);
    private static final Duration SLOW_EVERY = Duration.ofMinutes(1);
    private static final Duration OWNERS_EVERY = Duration.ofMinutes(5);
    private static final Duration DURING_UPDATE = Duration.ofSeconds(15);

    private static final Duration TO_CONFIRM = Duration.ofSeconds(10);

    /** A round that takes longer leaves no reading from the last five minutes. */
    private static final Duration OVERDUE = Duration.ofMinutes(4);

    private final Loop loop;
    private final Function<Signal, CompletionStage<SignalReading>> host;
    private final Runnable onChange;
    private final Lane owners = new Lane(Signal.OWNERS::equals, OWNERS_EVERY);
    private final List<Lane> lanes = List.of(
            new Lane(signal -> !signal.isSlow() && signal != Signal.OWNERS, EVERY),
            new Lane(Signal::isSlow, SLOW_EVERY),
            owners);
    private final Map<Signal, SignalHistory> histories = new EnumMap<>(Signal.class);
    private final Map<Signal, SignalReport> reports = new EnumMap<>(Signal.class);
    private ReadingOrder order = ReadingOrder.NONE;
    private Optional<WindowsCluster> cluster = Optional.empty();
    private SignalHistory.Absences absences = SignalHistory.Absences.NONE;

    SignalReader(Loop loop, Function<Signal, CompletionStage<SignalReading>> host, Runnable onChange) {
        this.loop = loop;
        this.host = host;
        this.onChange = onChange;
    }

    /** Notes the coordinator's standing order. */
    void orderIs(ReadingOrder next) {
        ReadingOrder before = order;
        order = next;
        if (!next.occasion().equals(before.occasion()) || !next.ignored().equals(before.ignored())) {
            reports.keySet().removeIf(next.ignored()::has);
            histories.keySet().removeIf(next.ignored()::has);
            lanes.forEach(Lane::hurry);
            lanes.forEach(Lane::readIfDue);
        } else if (!next.inquiry().equals(before.inquiry()) && !next.inquiry().isEmpty()) {
            ownersAreNeeded();
        }
    }

    /** Reads the possible owners of this host's roles again, at once or after the reading that is under way. */
    void ownersAreNeeded() {
        owners.hurry();
        owners.readIfDue();
    }

    /** Notes what the latest poll has found, and begins the readings that are due. Call it every few seconds. */
    void clusterIs(Optional<WindowsCluster> seen) {
        Optional<WindowsCluster> before = cluster;
        cluster = seen;
        if (seen.isEmpty()) {
            reports.clear();
            histories.clear();
            return;
        }
        absences = absences.after(seen.get().nodes(), loop.instant());
        if (!before.map(WindowsCluster::nodes).equals(seen.map(WindowsCluster::nodes))) {
            lanes.forEach(Lane::hurry);
        } else if (!before.map(WindowsCluster::roles).equals(seen.map(WindowsCluster::roles))) {
            owners.hurry();
        }
        lanes.forEach(Lane::readIfDue);
    }

    /** Returns the signals that have been read. */
    List<SignalReport> reports() {
        return List.copyOf(reports.values());
    }

    private void add(SignalReading reading, Instant begunAt, ReadingOrder atBeginning) {
        if (cluster.isPresent() && !order.ignored().has(reading.signal())) {
            SignalReport report = histories
                    .computeIfAbsent(reading.signal(), _ -> new SignalHistory())
                    .add(reading, begunAt, atBeginning.occasion(), absences)
                    .withInquiry(reading.signal() == Signal.OWNERS ? atBeginning.inquiry() : "");
            if (!report.equals(reports.put(reading.signal(), report))) {
                onChange.run();
            }
        }
    }

    /** Signals that are read in rounds, with one query at a time. */
    private final class Lane {
        private final List<Signal> signals;
        private final Duration every;
        private boolean isReading;
        private boolean isHurried;
        private Instant begunAt = Instant.MIN;
        private Instant dueAt = Instant.MIN;

        Lane(Predicate<Signal> isMine, Duration every) {
            this.signals = Stream.of(Signal.values()).filter(isMine).toList();
            this.every = every;
        }

        void hurry() {
            isHurried = true;
        }

        void readIfDue() {
            Instant now = loop.instant();
            if (isReading && now.isAfter(dueAt)) {
                signals.forEach(signal -> add(SignalReading.unknown(signal, "its query does not end"), now, order));
                dueAt = now.plus(every);
            } else if (!isReading && cluster.isPresent() && (isHurried || !now.isBefore(dueAt))) {
                isReading = true;
                isHurried = false;
                begunAt = now;
                dueAt = now.plus(OVERDUE);
                read(
                        signals.stream()
                                .filter(signal -> !order.ignored().has(signal))
                                .iterator(),
                        order);
            }
        }

        private void read(Iterator<Signal> left, ReadingOrder atBeginning) {
            if (!left.hasNext()) {
                isReading = false;
                dueAt = loop.instant().plus(pause());
                readIfDue();
                return;
            }
            Signal signal = left.next();
            loop.when(host.apply(signal), (reading, failure) -> {
                add(failure == null ? reading : unknown(signal, failure), begunAt, atBeginning);
                read(left, atBeginning);
            });
        }

        private Duration pause() {
            if (this == owners) {
                return pauseOfOwners();
            }
            boolean hasNews = signals.stream()
                    .map(histories::get)
                    .anyMatch(history -> history != null && history.awaitsConfirmation(begunAt));
            if (hasNews) {
                return TO_CONFIRM;
            }
            return order.occasion().isEmpty() ? every : DURING_UPDATE;
        }
    }

    /** What could not be read is asked for again sooner. No reading has to confirm another. */
    private Duration pauseOfOwners() {
        Optional<SignalReading> last =
                Optional.ofNullable(reports.get(Signal.OWNERS)).map(SignalReport::reading);
        if (!order.occasion().isEmpty()) {
            return DURING_UPDATE;
        } else if (last.filter(SignalReading::isComplete).isEmpty()) {
            return EVERY;
        }
        return last.get().roles().values().stream()
                        .allMatch(facts -> facts.trouble().isEmpty())
                ? OWNERS_EVERY
                : SLOW_EVERY;
    }

    private static SignalReading unknown(Signal signal, Throwable failure) {
        return SignalReading.unknown(
                signal, String.valueOf(Failures.cause(failure).getMessage()));
    }
}
