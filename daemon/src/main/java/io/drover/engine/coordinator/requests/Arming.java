package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.failover.SafeMode;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Turns automatic action off for planned work, and back on by request or after a set time. */
public final class Arming {

    private Arming() {}

    /** Records that the disarm period has ended. */
    public static void advance(Round round) {
        FailoverPolicy policy = round.view().settings().failover();
        if (!policy.armed() && policy.isArmed(round.view().now())) {
            round.put(
                    round.view().settings().withFailover(policy.rearmed()),
                    Reason.of(
                                    Severity.INFO,
                                    EventKind.ARMED,
                                    Reason.CLUSTER,
                                    "has resumed automatic failover: the suspension has expired")
                            .by(Operation.SELF));
        }
    }

    static Verdict disarm(ClusterView view, Request.Disarm request) {
        Optional<Duration> length = request.length();
        if (length.filter(wait -> wait.isNegative() || wait.isZero()).isPresent()) {
            return new Verdict.Refused(RequestError.of(
                    ErrorKind.USAGE,
                    "automatic failover is not suspended",
                    "for: the duration is too short (expected: more than 0s)"));
        }
        FailoverPolicy policy = view.settings().failover();
        if (policy.mode() == FailoverPolicy.Mode.SAFE_MODE) {
            // Planned work must neither hide the loss of records nor set a time at which it is forgotten.
            return changed(
                    view,
                    request.context(),
                    policy,
                    Severity.WARNING,
                    "stays in safe mode, with automatic failover suspended, until you run 'drover restore'"
                            + " or 'drover arm'"
                            + Verdicts.because(request.context()));
        }
        Optional<Instant> until = length.map(view.now()::plus);
        FailoverPolicy next = policy.disarmed(until, request.context().reason());
        String reason = request.context().reason();
        return changed(
                view,
                request.context(),
                next,
                Severity.WARNING,
                "has suspended automatic failover" + until.map(Arming::until).orElse("")
                        + ": automatic fencing, starts and moves are off"
                        + (reason.isEmpty() ? "" : " (" + reason + ")"));
    }

    private static String until(Instant at) {
        return " until " + at.truncatedTo(ChronoUnit.SECONDS);
    }

    static Verdict arm(ClusterView view, Request.Arm request) {
        if (view.settings().failover().armed()) {
            return Verdicts.refused(
                    RefusalCode.ALREADY_ARMED,
                    "nothing is changed",
                    "automatic failover is already enabled",
                    "drover status");
        }
        FailoverPolicy next = view.settings().failover().rearmed().accepting(SafeMode.accepted(view));
        return changed(view, request.context(), next, Severity.INFO, "has resumed automatic failover");
    }

    private static Verdict changed(
            ClusterView view, Request.Context context, FailoverPolicy next, Severity severity, String text) {
        ClusterSettings settings = view.settings().withFailover(next);
        return new Verdict.Accepted(
                new Proposal(
                        Optional.empty(),
                        List.of(new Proposal.Put.Settings(settings)),
                        List.of(Reason.of(severity, event(next.mode()), Reason.CLUSTER, text)
                                .by(context.actor()))),
                Optional.empty(),
                Plan.EMPTY);
    }

    private static EventKind event(FailoverPolicy.Mode mode) {
        return switch (mode) {
            case ARMED -> EventKind.ARMED;
            case DISARMED -> EventKind.DISARMED;
            case SAFE_MODE -> EventKind.SAFE_MODE;
        };
    }
}
