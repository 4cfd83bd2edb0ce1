package io.drover.hyperv.testfailover;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.hyperv.assumptions.Assumption;
import io.drover.hyperv.assumptions.AssumptionResult;
import io.drover.hyperv.assumptions.AssumptionResult.Status;
import io.drover.hypervisor.HypervisorException;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** Runs the checks of a self-test, and turns their failures into results. Not thread-safe. */
final class AssumptionChecks {
    /** These failures say nothing about how Windows behaves. */
    private static final Set<HypervisorException.Kind> INCONCLUSIVE = EnumSet.of(
            HypervisorException.Kind.UNREACHABLE,
            HypervisorException.Kind.TIMEOUT,
            HypervisorException.Kind.OUT_OF_MEMORY,
            HypervisorException.Kind.STORAGE_FULL);

    private final Consumer<AssumptionResult> listener;

    /** Returns what it has observed, or throws if that contradicts the assumption. */
    interface Body<T> {
        T run() throws IOException;
    }

    /** Ends a check without a verdict. */
    static final class Inconclusive extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Inconclusive(String reason) {
            super(reason);
        }
    }

    AssumptionChecks(Consumer<AssumptionResult> listener) {
        this.listener = listener;
    }

    /** Returns whether the assumption is confirmed. */
    @CanIgnoreReturnValue
    boolean check(Assumption assumption, Body<String> body) {
        return measure(assumption, () -> Observation.of(body.run()));
    }

    /** Like {@link #check}, for an assumption that may be confirmed with a warning. */
    @CanIgnoreReturnValue
    boolean measure(Assumption assumption, Body<Observation> body) {
        AssumptionResult result;
        try {
            Observation finding = body.run();
            result = new AssumptionResult(assumption, Status.CONFIRMED, finding.detail(), finding.warning());
        } catch (IOException | RuntimeException e) {
            // Even an answer that breaks the client must not end the test.
            result = new AssumptionResult(
                    assumption, isInconclusive(e) ? Status.NOT_TESTED : Status.CONTRADICTED, describe(e));
        }
        listener.accept(result);
        return result.status() == Status.CONFIRMED;
    }

    /** Runs the preparation of a check, whose failure leaves the assumption untested. */
    static void given(Runnable preparation) {
        try {
            preparation.run();
        } catch (RuntimeException e) {
            throw new Inconclusive("the preparation failed: " + describe(e));
        }
    }

    static void expect(boolean condition, String otherwise) {
        if (!condition) {
            throw TestFailoverFailure.wrong(otherwise);
        }
    }

    private static boolean isInconclusive(Exception failure) {
        Throwable cause = failure instanceof TestFailoverFailure ? failure.getCause() : failure;
        return failure instanceof Inconclusive
                || Thread.currentThread().isInterrupted()
                || (cause instanceof HypervisorException known && INCONCLUSIVE.contains(known.kind()));
    }

    private static String describe(Exception failure) {
        return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }
}
