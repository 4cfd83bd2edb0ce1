package io.drover.api.notify;

import io.drover.model.BackOff;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.text.Summaries;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Makes one agent's attempts to reach one target, and knows what is wrong with them. Only a delivery proves that a trouble
 * has passed, so the news of its end is tried again and again. For one thread, except {@link #trouble}.
 */
final class Deliveries {
    private static final BackOff RETRY = new BackOff(Duration.ofSeconds(2), Duration.ofMinutes(5));

    /** A server that restarts is no problem. */
    private static final Duration TOLERATED = Duration.ofSeconds(30);

    /** The last failure of a series, with a sender to those whom it has {@code missed}. */
    private record Failure(String why, Instant since, NotificationSender missed) {}

    private final String target;
    private final NotificationSender courier;
    private final NotifyingAgent agent;
    private Optional<Failure> failure = Optional.empty();
    private volatile Optional<String> trouble = Optional.empty();
    private List<String> refused = List.of();
    private int failures;
    private Instant notBefore = Instant.MIN;

    Deliveries(String target, NotificationSender courier, NotifyingAgent agent) {
        this.target = target;
        this.courier = courier;
        this.agent = agent;
    }

    /** Returns whether the news has reached anybody. Refused recipients do not delay it for the others. */
    boolean send(List<Fault> begun, List<Fault> over) {
        boolean waits = failure.filter(last -> last.missed.equals(courier)).isPresent()
                && agent.now().isBefore(notBefore);
        return !waits && attempt(courier, begun, over);
    }

    /** Reports a failure that lasts, and tries whether it has passed. */
    void follow() {
        Instant now = agent.now();
        Optional<Failure> lasting = failure.filter(last -> !now.isBefore(last.since.plus(TOLERATED)));
        trouble = lasting.map(Failure::why);
        lasting.filter(_ -> !now.isBefore(notBefore))
                .ifPresent(last -> attempt(
                        last.missed,
                        List.of(),
                        List.of(FaultKind.ALERTS_UNDELIVERED.about(target, agent.self(), last.why))));
    }

    private boolean attempt(NotificationSender sender, List<Fault> begun, List<Fault> over) {
        Notification notification = new Notification(agent.cluster(), agent.self(), agent.wallTime(), begun, over);
        try {
            sender.deliver(notification);
            forget();
        } catch (RecipientsRefused e) {
            // A retry would reach the other recipients again and again.
            refused = e.refused;
            failed(e, courier.only(refused).orElse(sender));
        } catch (IOException e) {
            failed(e, sender);
            return false;
        }
        agent.attempted(true);
        tell(Severity.INFO, "is notified: " + notification.title());
        return true;
    }

    /** Returns why the target, or one of its recipients, is not reached. Thread-safe. */
    Optional<String> trouble() {
        return trouble;
    }

    /** Returns the recipients whom the server has refused since they last got a message. */
    List<String> refused() {
        return refused;
    }

    /** Takes on the recipients that an earlier sender has not reached, unless the target no longer has them. */
    void inherit(List<String> recipients) {
        courier.only(recipients).ifPresent(missed -> {
            refused = recipients;
            String why = "its server refuses " + Summaries.names(recipients);
            failure = Optional.of(new Failure(why, agent.now().minus(TOLERATED), missed));
        });
    }

    /** Forgets the failures, because they have passed or concern another agent now. */
    void forget() {
        refused = List.of();
        failure = Optional.empty();
        trouble = Optional.empty();
        failures = 0;
        notBefore = Instant.MIN;
    }

    private void failed(IOException e, NotificationSender missed) {
        agent.attempted(false);
        Instant now = agent.now();
        String why = String.valueOf(e.getMessage());
        failure = Optional.of(new Failure(why, failure.map(Failure::since).orElse(now), missed));
        notBefore = now.plus(RETRY.after(++failures));
        if (failures == 1) {
            tell(Severity.WARNING, "is not notified: " + why + "; Drover keeps trying");
        }
    }

    private void tell(Severity severity, String text) {
        agent.tell(Reason.of(severity, EventKind.NOTIFICATION, "notifications", target + " " + text));
    }
}
