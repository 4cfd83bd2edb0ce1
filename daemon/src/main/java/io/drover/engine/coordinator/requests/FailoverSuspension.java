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
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.settings.RaisedLease;
import io.drover.model.text.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns automatic action off for planned work, and back on by request or after a set time. */
public final class FailoverSuspension {

    private FailoverSuspension() {}

    /** Records that the suspension has ended, and then shortens a lease that was raised for it. */
    public static void advance(Round round) {
        FailoverPolicy policy = round.view().settings().failover();
        if (!policy.enabled() && policy.isEnabled(round.view().now())) {
            round.put(
                    round.view().settings().withFailover(policy.resumed()),
                    Reason.of(
                                    Severity.INFO,
                                    EventKind.ARMED,
                                    Reason.CLUSTER,
                                    "has resumed automatic failover: the suspension has expired")
                            .by(Operation.SELF));
        } else if (policy.enabled()) {
            policy.raisedLease().ifPresent(raised -> restoreLease(round, raised));
        }
    }

    /** Waits while a node could miss the change. The longer lease only delays a failover meanwhile. */
    private static void restoreLease(Round round, RaisedLease raised) {
        ClusterSettings settings = round.view().settings();
        LeaseTerms lease = settings.lease();
        ClusterSettings next = settings.withFailover(settings.failover().withRaisedLease(Optional.empty()))
                .withLease(
                        lease.toleratedInterruption().equals(raised.raised())
                                ? lease.withToleratedInterruption(raised.usual())
                                : lease);
        if (SettingRequests.hindrance(round.view(), next).isEmpty()) {
            round.put(
                    next,
                    Reason.of(
                                    Severity.INFO,
                                    EventKind.SETTINGS_CHANGED,
                                    Reason.CLUSTER,
                                    tolerance(next) + ", because the planned work is over")
                            .by(Operation.SELF));
        }
    }

    /** A second suspension keeps the usual value from the first. No suspension shortens the lease. */
    private static ClusterSettings tolerating(ClusterSettings settings, Duration interruption) {
        Duration now = settings.lease().toleratedInterruption();
        if (interruption.compareTo(now) <= 0) {
            return settings;
        }
        ClusterSettings next = ClusterSettings.SETTINGS.with(settings, Map.of("lease.blip", interruption));
        Duration usual = settings.failover()
                .raisedLease()
                .filter(earlier -> earlier.raised().equals(now))
                .map(RaisedLease::usual)
                .orElse(now);
        return next.withFailover(next.failover()
                .withRaisedLease(Optional.of(new RaisedLease(usual, next.lease().toleratedInterruption()))));
    }

    private static String tolerance(ClusterSettings settings) {
        return "tolerates network interruptions of "
                + DurationText.format(settings.lease().toleratedInterruption());
    }

    static Verdict disarm(ClusterView view, Request.SuspendFailover request) {
        Optional<Duration> length = request.length();
        if (length.filter(wait -> wait.isNegative() || wait.isZero()).isPresent()) {
            return new Verdict.Refused(RequestError.of(
                    ErrorKind.USAGE,
                    "automatic failover is not suspended",
                    "for: the duration is too short (expected: more than 0s)"));
        }
        ClusterSettings settings;
        try {
            settings = request.toleratedInterruption()
                    .map(interruption -> tolerating(view.settings(), interruption))
                    .orElse(view.settings());
        } catch (IllegalArgumentException e) {
            return new Verdict.Refused(RequestError.of(
                    ErrorKind.USAGE, "automatic failover is not suspended", String.valueOf(e.getMessage())));
        }
        FailoverPolicy policy = settings.failover();
        if (policy.mode() == FailoverPolicy.Mode.SAFE_MODE) {
            // Planned work must neither hide the loss of records nor set a time at which it is forgotten.
            return changed(
                    settings,
                    request.context(),
                    policy,
                    Severity.WARNING,
                    "stays in safe mode, with automatic failover suspended, until a backup is restored or automatic failover is resumed"
                            + Verdicts.because(request.context()));
        }
        Optional<Instant> until = length.map(view.now()::plus);
        FailoverPolicy next = policy.suspended(until, request.context().reason());
        String reason = request.context().reason();
        return changed(
                settings,
                request.context(),
                next,
                Severity.WARNING,
                "has suspended automatic failover"
                        + until.map(FailoverSuspension::until).orElse("")
                        + ": automatic fencing, starts and moves are off"
                        + (request.toleratedInterruption().isPresent() ? ", and it " + tolerance(settings) : "")
                        + (reason.isEmpty() ? "" : " (" + reason + ")"));
    }

    private static String until(Instant at) {
        return " until " + at.truncatedTo(ChronoUnit.SECONDS);
    }

    static Verdict arm(ClusterView view, Request.ResumeFailover request) {
        if (view.settings().failover().enabled()) {
            return Verdicts.refused(
                    RefusalCode.ALREADY_ARMED,
                    "nothing is changed",
                    "automatic failover is already enabled",
                    Remedy.of(ActionKind.SHOW_STATUS));
        }
        FailoverPolicy next = view.settings()
                .failover()
                .resumed()
                .accepting(SafeMode.accepted(view))
                .skipping(SafeMode.acceptedEras(view));
        return changed(view.settings(), request.context(), next, Severity.INFO, "has resumed automatic failover");
    }

    private static Verdict changed(
            ClusterSettings before, Request.Context context, FailoverPolicy next, Severity severity, String text) {
        ClusterSettings settings = before.withFailover(next);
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
