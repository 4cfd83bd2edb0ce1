package io.drover.api.notify;

import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultGroup;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.GetStatusResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Logs the problems of the coordinator's status as events, with the titles and severities that they have there. A new
 * coordinator logs those that it finds again. For one thread.
 */
public final class ProblemEvents {
    /** How often {@link #poll} should be called. */
    public static final Duration POLL_EVERY = Duration.ofSeconds(5);

    private static final Duration AFTER = Duration.ofSeconds(10);

    /** The status of a large cluster takes long to build, and is read less often. */
    private static final Duration PAUSE_PER_VM = Duration.ofMillis(20);

    private final Supplier<Optional<GetStatusResponse>> status;
    private final Consumer<Reason> events;
    private final FaultTracker tracker = new FaultTracker(AFTER, fault -> fault.severity() != Severity.INFO);
    private final Map<String, Fault> logged = new TreeMap<>();
    private Instant notBefore = Instant.MIN;

    /** Takes the source of the status, which has none while this node does not coordinate. */
    public ProblemEvents(Supplier<Optional<GetStatusResponse>> status, Consumer<Reason> events) {
        this.status = status;
        this.events = events;
    }

    /** Logs what has changed. */
    public void poll(Instant now) {
        if (!now.isBefore(notBefore)) {
            status.get().ifPresentOrElse(found -> compare(found, now), () -> {
                tracker.clear();
                logged.clear();
            });
        }
    }

    private void compare(GetStatusResponse found, Instant now) {
        notBefore = now.plus(PAUSE_PER_VM.multipliedBy(found.getVmsCount()));
        FaultTracker.News news = tracker.poll(now, Duration.ZERO, FaultMessages.all(found), logged);
        for (FaultGroup group : FaultGroup.of(news.begun())) {
            List<String> details = group.lead().details();
            String text = group.title() + (details.isEmpty() ? "" : " (" + String.join("; ", details) + ")");
            events.accept(Reason.of(
                    group.isCritical() ? Severity.ERROR : Severity.WARNING, EventKind.PROBLEM, Reason.CLUSTER, text));
        }
        for (FaultGroup group : FaultGroup.of(news.ended())) {
            events.accept(Reason.of(Severity.INFO, EventKind.PROBLEM_ENDED, Reason.CLUSTER, "over: " + group.title()));
        }
        tracker.told(news);
        news.begun().forEach(fault -> logged.put(fault.key(), fault));
        news.over().forEach(fault -> logged.remove(fault.key()));
    }
}
