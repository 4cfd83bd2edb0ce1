package io.drover.hyperv.testfailover;

import io.drover.hyperv.failover.FailoverParts;
import io.drover.hypervisor.HypervisorException;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Waits for what a host does in its own time.
 *
 * @param clock tells the times that are reported
 * @param isOver whether the test failover has been given up, which ends every wait
 */
public record Patience(InstantSource clock, MonotonicClock timer, BooleanSupplier isOver) {
    static final Duration USUAL = Duration.ofMinutes(1);

    /** A slow call may use up the whole time by itself. */
    private static final int TRIES_MIN = 3;

    private static final Duration REST = Duration.ofMillis(250);

    Patience(FailoverParts parts, BooleanSupplier isOver) {
        this(parts.clock(), parts.timer(), isOver);
    }

    /** Returns whether the condition has come true in time. */
    boolean until(Duration limit, BooleanSupplier condition) {
        Deadline end = timer.in(limit);
        for (int tries = 1; !condition.getAsBoolean(); tries++) {
            if (tries >= TRIES_MIN && end.isOver()) {
                return false;
            }
            timer.sleep(REST);
            check();
        }
        return true;
    }

    /** @param complaint what is the matter if the condition does not come true */
    void require(String complaint, BooleanSupplier condition) {
        if (!until(USUAL, condition)) {
            throw TestFailoverFailure.hindered(complaint);
        }
    }

    /** Repeats a call while it fails in a way that may pass, and then throws its last failure. */
    <T> T retrying(Predicate<HypervisorException> mayPass, Supplier<T> call) {
        List<T> result = new ArrayList<>();
        Deque<HypervisorException> failures = new ArrayDeque<>();
        boolean isDone = until(USUAL, () -> {
            try {
                return result.add(call.get());
            } catch (HypervisorException e) {
                if (!mayPass.test(e)) {
                    throw e;
                }
                failures.add(e);
                return false;
            }
        });
        if (!isDone) {
            throw failures.getLast();
        }
        return result.get(0);
    }

    /** Polls a call until its copy has ended. There is no time limit, because a copy without progress fails by itself. */
    <T> T whileCopying(Supplier<T> call) {
        while (true) {
            try {
                return call.get();
            } catch (HypervisorException e) {
                if (e.kind() != HypervisorException.Kind.COPYING) {
                    throw e;
                }
            }
            timer.sleep(REST);
            check();
        }
    }

    void repeating(Predicate<HypervisorException> mayPass, Runnable call) {
        boolean _ = retrying(mayPass, () -> {
            call.run();
            return true;
        });
    }

    void check() {
        if (isOver.getAsBoolean() || Thread.currentThread().isInterrupted()) {
            throw new TestFailoverFailure(
                    TestFailoverFailure.Blame.INTERRUPTION, "the test failover has been interrupted");
        }
    }
}
