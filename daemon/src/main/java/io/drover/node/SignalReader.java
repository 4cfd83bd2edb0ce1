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
import java.util.stream.Stream;

/**
 * Reads the signals of this host's Windows failover cluster, apart from {@link WindowsNode}'s poll. The slow signals are
 * read one after the other, and so are the rest, so that a storage query cannot hide a failed witness. Runs on the node's
 * loop.
 */
final class SignalReader {
    private static final Duration EVERY = Duration.ofSeconds(30);
    private static final Duration SLOW_EVERY = Duration.ofMinutes(1);
    private static final Duration DURING_UPDATE = Duration.ofSeconds(15);

    private static final Duration TO_CONFIRM = Duration.ofSeconds(10);

    /** A round that takes longer leaves no reading from the last five minutes. */
    private static final Duration OVERDUE = Duration.ofMinutes(4);

    private final Loop loop;
    private final Function<Signal, CompletionStage<SignalReading>> host;
    private final Runnable onChange;
    private final List<Lane> lanes = List.of(new Lane(false, EVERY), new Lane(true, SLOW_EVERY));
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
        if (!next.equals(order)) {
            order = next;
            reports.keySet().removeIf(next.ignored()::has);
            histories.keySet().removeIf(next.ignored()::has);
            lanes.forEach(Lane::hurry);
            lanes.forEach(Lane::readIfDue);
        }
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
            lanes.stream().filter(lane -> lane.signals.contains(Signal.OWNERS)).forEach(Lane::hurry);
        }
        lanes.forEach(Lane::readIfDue);
    }

    /** Returns the signals that have been read. */
    List<SignalReport> reports() {
        return List.copyOf(reports.values());
    }

    private void add(SignalReading reading, Instant begunAt, String occasion) {
        if (cluster.isPresent() && !order.ignored().has(reading.signal())) {
            SignalReport report = histories
                    .computeIfAbsent(reading.signal(), _ -> new SignalHistory())
                    .add(reading, begunAt, occasion, absences);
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

        Lane(boolean isSlow, Duration every) {
            this.signals = Stream.of(Signal.values())
                    .filter(signal -> signal.isSlow() == isSlow)
                    .toList();
            this.every = every;
        }

        void hurry() {
            isHurried = true;
        }

        void readIfDue() {
            Instant now = loop.instant();
            if (isReading && now.isAfter(dueAt)) {
                signals.forEach(
                        signal -> add(SignalReading.unknown(signal, "its query does not end"), now, order.occasion()));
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
                        order.occasion());
            }
        }

        private void read(Iterator<Signal> left, String occasion) {
            if (!left.hasNext()) {
                isReading = false;
                dueAt = loop.instant().plus(pause());
                readIfDue();
                return;
            }
            Signal signal = left.next();
            loop.when(host.apply(signal), (reading, failure) -> {
                add(failure == null ? reading : unknown(signal, failure), begunAt, occasion);
                read(left, occasion);
            });
        }

        private Duration pause() {
            boolean hasNews = signals.stream()
                    .map(histories::get)
                    .anyMatch(history -> history != null && history.awaitsConfirmation(begunAt));
            if (hasNews) {
                return TO_CONFIRM;
            }
            return order.occasion().isEmpty() ? every : DURING_UPDATE;
        }
    }

    private static SignalReading unknown(Signal signal, Throwable failure) {
        return SignalReading.unknown(
                signal, String.valueOf(Failures.cause(failure).getMessage()));
    }
}
