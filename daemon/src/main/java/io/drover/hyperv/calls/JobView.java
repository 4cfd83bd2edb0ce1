package io.drover.hyperv.calls;

import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * A snapshot of a job.
 *
 * @param percent 0 to 100
 * @param isCancellable false if the host reports that it cannot be cancelled now
 * @param hasWarnings whether it succeeded with warnings
 * @param errorCode ErrorCode; 0 if there is none
 * @param error ErrorDescription, for display
 * @param elapsed how long it has run; zero if the host does not say
 */
public record JobView(
        Stage stage,
        int percent,
        boolean isCancellable,
        boolean hasWarnings,
        int errorCode,
        String error,
        Duration elapsed) {
    static final JobView GONE = new JobView(Stage.GONE, 0, false, false, 0, "", Duration.ZERO);

    private static final int COMPLETED = 7;
    private static final int COMPLETED_WITH_WARNINGS = 32768;
    private static final Set<Integer> FAILED_STATES = Set.of(8, 9, 10);
    private static final int PERCENT = 100;

    /** The state of a job. */
    public enum Stage {
        RUNNING,
        SUCCEEDED,
        FAILED,
        /** The host does not know the job, or no longer does. This proves nothing. */
        GONE
    }

    public static JobView of(CimInstance job) {
        int errorCode = job.uint16("ErrorCode").orElse(0);
        int state = job.uint16("JobState").orElse(0);
        return new JobView(
                stage(state, errorCode),
                Math.min(PERCENT, job.uint16("PercentComplete").orElse(0)),
                job.bool("Cancellable").orElse(true),
                state == COMPLETED_WITH_WARNINGS,
                errorCode,
                job.text("ErrorDescription").orElse(""),
                elapsed(job));
    }

    private static Duration elapsed(CimInstance job) {
        try {
            return job.interval("ElapsedTime").orElse(Duration.ZERO);
        } catch (CimException e) {
            // It only saves polls, so an unreadable value must not fail the job.
            return Duration.ZERO;
        }
    }

    /** Success needs both a completed state and no error code; hosts have been seen to give only one. */
    static Stage stage(int jobState, int errorCode) {
        if (jobState == COMPLETED || jobState == COMPLETED_WITH_WARNINGS) {
            return errorCode == 0 ? Stage.SUCCEEDED : Stage.FAILED;
        }
        return FAILED_STATES.contains(jobState) ? Stage.FAILED : Stage.RUNNING;
    }

    public List<HostError> asErrors() {
        return List.of(new HostError(Integer.toString(errorCode), error));
    }
}
