package io.drover.node;

import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A loop in virtual time: what is due at once runs within the call that asks for it, or after the task that is running, and
 * timers run while a test lets time pass. Not safe for several threads.
 */
public final class TestLoop implements Loop {
    /** A monotonic clock may be negative, and pass zero. */
    private static final long FIRST_NANOS = -Duration.ofSeconds(15).toNanos();

    private static final Instant FIRST = Instant.parse("2026-12-01T12:00:00Z");

    private final Deque<Runnable> due = new ArrayDeque<>();
    private final Queue<Timer> timers =
            new PriorityQueue<>(Comparator.comparing(Timer::at).thenComparingLong(Timer::number));
    private Duration slept = Duration.ZERO;
    private Duration passed = Duration.ZERO;
    private Duration hung = Duration.ZERO;
    private long readingsUntilHang;
    private Runnable hang = () -> {};
    private long timersSet;
    private boolean isRunning;
    private Optional<Throwable> failure = Optional.empty();

    /** At its beginning. */
    public TestLoop() {}

    private record Timer(Duration at, long number, Runnable task) {}

    @Override
    public Instant instant() {
        return FIRST.plus(passed);
    }

    /**
     * Makes the process hang just before a later call of {@link #nanos} returns. Timers do not count that time.
     *
     * @param reading which call, starting at 1
     * @param meanwhile what other processes have done by the end of the hang
     */
    public void hangAtReading(int reading, Duration length, Runnable meanwhile) {
        readingsUntilHang = reading;
        hang = () -> {
            hung = hung.plus(length);
            meanwhile.run();
        };
    }

    @Override
    public long nanos() {
        if (--readingsUntilHang == 0) {
            hang.run();
        }
        return FIRST_NANOS + passed.plus(hung).toNanos();
    }

    @Override
    public long sleptNanos() {
        return slept.toNanos();
    }

    @Override
    public void execute(Runnable task) {
        due.add(task);
        if (isRunning) {
            return;
        }
        isRunning = true;
        try {
            while (!due.isEmpty()) {
                run(due.remove());
            }
        } finally {
            isRunning = false;
        }
    }

    /** Stages swallow what is thrown while they call back: it is kept until the test lets time pass. */
    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | AssertionError e) {
            failure = failure.or(() -> Optional.of(e));
        }
    }

    @Override
    public void after(Duration delay, Runnable task) {
        timers.add(new Timer(passed.plus(delay), timersSet++, task));
    }

    @Override
    public void pollAfter(Duration delay, Runnable poll) {
        after(delay, poll);
    }

    @Override
    public Repeated every(Duration pause, Runnable task) {
        AtomicBoolean isCancelled = new AtomicBoolean();
        after(pause, () -> repeat(pause, task, isCancelled));
        return () -> isCancelled.set(true);
    }

    private void repeat(Duration pause, Runnable task, AtomicBoolean isCancelled) {
        if (!isCancelled.get()) {
            run(task);
            after(pause, () -> repeat(pause, task, isCancelled));
        }
    }

    /**
     * Lets time pass, and runs what becomes due, at its time.
     *
     * @throws AssertionError if a task has failed since the last time
     */
    public void pass(Duration time) {
        passUntil(passed.plus(time));
    }

    /** Lets time pass until so much of it has since the beginning; does not go back. */
    public void passUntil(Duration sinceBeginning) {
        while (!timers.isEmpty() && timers.element().at().compareTo(sinceBeginning) <= 0) {
            Timer next = timers.remove();
            passed = next.at().compareTo(passed) > 0 ? next.at() : passed;
            execute(next.task());
        }
        passed = sinceBeginning.compareTo(passed) > 0 ? sinceBeginning : passed;
        failure.ifPresent(thrown -> {
            failure = Optional.empty();
            throw new AssertionError("a task of the loop failed", thrown);
        });
    }

    /** The process ends: what waits does not run any more. Time goes on for the next one. */
    public void end() {
        timers.clear();
    }

    /** The host is suspended for so long: clocks go on, and timers stand still. */
    public void suspend(Duration time) {
        slept = slept.plus(time);
        List<Timer> waiting = List.copyOf(timers);
        timers.clear();
        waiting.forEach(timer -> timers.add(new Timer(timer.at().plus(time), timer.number(), timer.task())));
        passed = passed.plus(time);
    }
}
