package io.drover.sim.lab;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Puts the lines of one guest's logs into the order in which they were written, and counts its moves and faults.
 *
 * <p>The order of reading proves nothing: a line was written at some time between two looks at its log. Where these
 * periods overlap, the order of a guest that ran in one place at a time is assumed. Doubled and missing ticks show in
 * any order.
 *
 * <p>Times are values of {@link System#nanoTime()}. Not thread-safe.
 */
final class TickTrack {
    /** Stands for the line that a guest prints when it boots. Sorts after every tick. */
    private static final long BOOT = Long.MAX_VALUE;

    private final String vm;
    private final List<Copy> copies = new ArrayList<>();
    private final List<TickObservation.Move> moves = new ArrayList<>();
    private @Nullable Copy current;
    private @Nullable Line last;
    private long ticks;
    private long longestElsewhere;
    private int boots;
    private int repeated;
    private int lost;

    TickTrack(String vm) {
        this.vm = vm;
    }

    private record Line(long counter, long writtenAfter, long readAt) {}

    /** The lines of one process of the guest that are read but not judged. */
    static final class Copy {
        private final Deque<Line> lines = new ArrayDeque<>();

        void add(String text, long writtenAfter, long readAt) {
            long counter = text.equals("BOOT") ? BOOT : counter(text);
            if (counter >= 0) {
                lines.add(new Line(counter, writtenAfter, readAt));
            }
        }

        private Line next() {
            return lines.getFirst();
        }

        /** A line split across two logs is incomplete in both, so one tick may be missed. */
        private boolean continues(Copy other) {
            long step = next().counter() - other.lines.getLast().counter();
            return this != other && (step == 1 || step == 2);
        }

        private static long counter(String text) {
            try {
                return text.length() >= 8 ? Long.parseLong(text.substring(0, 8), 16) : -1;
            } catch (NumberFormatException e) {
                return -1;
            }
        }
    }

    Copy addCopy() {
        Copy copy = new Copy();
        copies.add(copy);
        return copy;
    }

    /** Judges the lines that were read by a time. Every line that was written before that time must have been added. */
    void judgeLinesReadBy(long nanos) {
        while (true) {
            List<Copy> waiting =
                    copies.stream().filter(copy -> !copy.lines.isEmpty()).toList();
            if (waiting.stream().allMatch(copy -> copy.next().readAt() - nanos > 0)) {
                return;
            }
            judgeNextOf(earliest(waiting));
        }
    }

    TickObservation.Guest result() {
        return new TickObservation.Guest(vm, ticks, boots, repeated, lost, longestElsewhere, moves);
    }

    private Copy earliest(List<Copy> waiting) {
        return waiting.stream()
                .filter(copy -> waiting.stream()
                        .noneMatch(other ->
                                copy.next().writtenAfter() - other.next().readAt() > 0))
                .min(Comparator.comparing((Copy copy) -> copy != current)
                        .thenComparing(copy -> waiting.stream().anyMatch(copy::continues))
                        .thenComparingLong(copy -> copy.next().counter()))
                .orElseThrow();
    }

    private void judgeNextOf(Copy copy) {
        Line line = copy.lines.removeFirst();
        if (line.counter() == BOOT) {
            boots++;
            last = null;
        } else {
            ticks++;
            if (last != null) {
                compare(last, line, copy != current);
            }
            last = line;
        }
        current = copy;
    }

    private void compare(Line before, Line after, boolean hasMoved) {
        long gap = Math.max(0, after.readAt() - before.readAt());
        if (after.counter() <= before.counter()) {
            repeated++;
        } else if (hasMoved) {
            moves.add(new TickObservation.Move(
                    before.counter(), after.counter(), gap, after.readAt() - after.writtenAfter()));
        } else {
            lost += (int) (after.counter() - before.counter() - 1);
            longestElsewhere = Math.max(longestElsewhere, gap);
        }
    }
}
