package io.drover.sim.lab;

import io.drover.model.TimeOrder;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationStep;
import io.drover.proto.v1.StepState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks what Drover reports against what the guests experienced.
 *
 * @param rows one per guest
 */
public record ReportVerification(List<Row> rows) {
    public ReportVerification {
        rows = List.copyOf(rows);
    }

    /**
     * The result for one guest.
     *
     * @param moves moves seen in the guest's own output
     * @param reported the longest blackout that Drover reports
     * @param measured the longest gap in the guest's counting across a move
     * @param tolerance allowed measurement error: the ticks on either side of the move, plus the guest's longest gap
     *     outside moves, plus the longest that the observer looked away during a move
     * @param faults problems found, if any
     */
    public record Row(
            String vm, int moves, Duration reported, Duration measured, Duration tolerance, List<String> faults) {
        public Row {
            faults = List.copyOf(faults);
        }
    }

    /**
     * Compares an observation with the reported operations.
     *
     * @param operations all operations during the observation
     * @param tick time between two guest ticks
     */
    public static ReportVerification of(TickObservation observation, List<OperationRecord> operations, Duration tick) {
        Map<String, List<OperationStep>> moves = movesByVm(operations);
        List<Row> rows = new ArrayList<>();
        for (TickObservation.Guest guest : observation.guests()) {
            rows.add(row(guest, moves.getOrDefault(guest.vm(), List.of()), tick));
        }
        return new ReportVerification(rows);
    }

    /** Returns whether there are guests and none has a fault. */
    public boolean holds() {
        return !rows.isEmpty() && rows.stream().allMatch(row -> row.faults().isEmpty());
    }

    private static Map<String, List<OperationStep>> movesByVm(List<OperationRecord> operations) {
        Map<String, List<OperationStep>> moves = new TreeMap<>();
        operations.stream()
                .flatMap(operation -> operation.getStepsList().stream())
                .filter(step -> step.getState() == StepState.STEP_STATE_DONE && step.hasBlackout())
                .sorted(Comparator.comparingDouble((OperationStep step) -> seconds(step)))
                .forEach(step -> moves.computeIfAbsent(step.getVm(), _ -> new ArrayList<>())
                        .add(step));
        return moves;
    }

    private static double seconds(OperationStep step) {
        return step.getFinishedAt().getSeconds() + step.getFinishedAt().getNanos() / 1e9;
    }

    private static Row row(TickObservation.Guest guest, List<OperationStep> steps, Duration tick) {
        List<String> faults = new ArrayList<>();
        if (guest.boots() > 0) {
            faults.add("it was restarted " + guest.boots() + " times");
        }
        if (guest.repeated() > 0) {
            faults.add(guest.repeated() + " ticks came twice");
        }
        if (guest.lost() > 0) {
            faults.add(guest.lost() + " ticks are missing");
        }
        if (guest.moves().size() != steps.size()) {
            faults.add("it shows " + guest.moves().size() + " moves, Drover reports " + steps.size());
        }
        Duration reported = Duration.ZERO;
        Duration tolerance = tick.multipliedBy(2).plusNanos(guest.longestElsewhereNanos());
        long unwatchedNanos = 0;
        for (int i = 0; i < Math.min(steps.size(), guest.moves().size()); i++) {
            Duration blackout = duration(steps.get(i));
            reported = TimeOrder.longer(reported, blackout);
            TickObservation.Move move = guest.moves().get(i);
            if (move.after() - move.before() > 2) {
                faults.add("ticks " + (move.before() + 1) + " to " + (move.after() - 1) + " are missing");
            }
            unwatchedNanos = Math.max(unwatchedNanos, move.unwatchedNanos());
            Duration allowed = blackout.plus(tolerance).plusNanos(move.unwatchedNanos());
            if (Duration.ofNanos(move.gapNanos()).compareTo(allowed) > 0) {
                faults.add("it stood still for " + millis(Duration.ofNanos(move.gapNanos())) + ", reported "
                        + millis(blackout));
            }
        }
        return new Row(
                guest.vm(),
                guest.moves().size(),
                reported,
                Duration.ofNanos(guest.longestMoveNanos()),
                tolerance.plusNanos(unwatchedNanos),
                faults);
    }

    private static Duration duration(OperationStep step) {
        return Duration.ofSeconds(
                step.getBlackout().getSeconds(), step.getBlackout().getNanos());
    }

    /** Formats a duration in milliseconds. */
    public static String millis(Duration duration) {
        return String.format(java.util.Locale.ROOT, "%.1f ms", duration.toNanos() / 1e6);
    }
}
