package io.drover.hyperv.assumptions;

import java.util.Locale;
import java.util.Objects;

/**
 * One observation about an assumption.
 *
 * @param detail what was seen, or why nothing was; not anonymised
 * @param warning why a confirmed assumption still needs attention; empty if it does not
 */
public record AssumptionResult(Assumption assumption, Status status, String detail, String warning) {
    /** The script's results have no warning. */
    public AssumptionResult {
        warning = Objects.requireNonNullElse(warning, "");
    }

    public AssumptionResult(Assumption assumption, Status status, String detail) {
        this(assumption, status, detail, "");
    }

    /** In ascending order of precedence. */
    public enum Status {
        NOT_TESTED,
        CONFIRMED,
        CONTRADICTED;

        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** Returns whether this result fails the self-test. */
    public boolean fails() {
        return status == Status.CONTRADICTED
                || (status == Status.NOT_TESTED && assumption.coverage() == Assumption.Coverage.REQUIRED);
    }
}
