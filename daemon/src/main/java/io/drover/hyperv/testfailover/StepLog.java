package io.drover.hyperv.testfailover;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.hyperv.testfailover.FinishedStep.Verdict;
import io.drover.hyperv.testfailover.TestFailoverFailure.Blame;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs steps, times them, and remembers what each host has got wrong. */
final class StepLog {
    private final Patience patience;
    private final Consumer<FinishedStep> listener;
    private final Map<String, String> faults = new HashMap<>();
    private boolean isInterrupted;

    StepLog(Patience patience, Consumer<FinishedStep> listener) {
        this.patience = patience;
        this.listener = listener;
    }

    /**
     * Returns whether a step has passed. After an interruption none is run or told any more.
     *
     * @param body returns what it has seen
     */
    @CanIgnoreReturnValue
    boolean step(String name, String node, Supplier<String> body) {
        return measure(name, node, () -> Observation.of(body.get()));
    }

    /** Like {@link #step}, for one that may pass with a warning. */
    @CanIgnoreReturnValue
    boolean measure(String name, String node, Supplier<Observation> body) {
        return !isInterrupted
                && run(name, node, () -> {
                    patience.check();
                    return body.get();
                });
    }

    /** Like {@link #step}, even after an interruption. */
    @CanIgnoreReturnValue
    boolean always(String name, String node, Supplier<String> body) {
        return run(name, node, () -> Observation.of(body.get()));
    }

    private boolean run(String name, String node, Supplier<Observation> body) {
        Instant begun = patience.clock().instant();
        Verdict verdict = Verdict.PASSED;
        Observation finding;
        try {
            finding = body.get();
        } catch (TestFailoverFailure e) {
            verdict = Verdict.FAILED;
            finding = Observation.of(String.valueOf(e.getMessage()));
            isInterrupted |= e.blame() == Blame.INTERRUPTION;
            if (e.blame() == Blame.HOST) {
                faults.putIfAbsent(node, name + ": " + finding.detail());
            }
        }
        listener.accept(new FinishedStep(
                name,
                node,
                verdict,
                Duration.between(begun, patience.clock().instant()),
                finding.detail(),
                finding.warning()));
        return verdict == Verdict.PASSED;
    }

    void skip(String name, String node, String why) {
        if (!isInterrupted) {
            listener.accept(new FinishedStep(name, node, Verdict.NOT_TRIED, Duration.ZERO, why, ""));
        }
    }

    /** Returns the first thing that each node has got wrong so far. */
    Map<String, String> faults() {
        return Map.copyOf(faults);
    }
}
