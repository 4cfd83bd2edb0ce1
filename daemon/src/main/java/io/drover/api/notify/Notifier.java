package io.drover.api.notify;

import io.drover.api.notify.FaultTracker.News;
import io.drover.config.NotificationConfig.Target;
import io.drover.model.BackOff;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultCatalog;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tells one target about the cluster's faults, once for all agents that have this target. Of those, the first by name
 * sends, whoever coordinates. Without the coordination service, the first that still answers sends. In doubt a message
 * goes out twice rather than not at all. Blocks; for a thread of its own.
 */
public final class Notifier {
    private static final BackOff RETRY = new BackOff(Duration.ofSeconds(2), Duration.ofMinutes(5));

    /**
     * An agent that starts during an outage leaves it to the others for this long, because they have probably told it.
     * Not for ever, because all of them may have just started.
     */
    private static final Duration NEWCOMER = Duration.ofMinutes(5);

    /** So many further agents send what the ones before them have not, because those may not reach the target. */
    private static final int STAND_INS = 2;

    private static final Duration STAND_IN_AFTER = Duration.ofMinutes(2);

    /** The agent around a notifier. */
    public interface Surroundings {
        String cluster();

        NodeId self();

        /** The host:port at which other agents reach this one. */
        String address();

        Instant now();

        /** Returns the cluster's problems and news; empty if there is no answer. */
        Optional<List<Fault>> problems();

        /** Returns the problems and news that this node can see by itself, given why it has no coordinator. */
        List<Fault> problemsAlone(Fault why);

        /** Whether the agent at this host:port answers. */
        boolean answers(String address);

        void attempted(boolean isDelivered);

        void tell(Reason reason);
    }

    private final Target target;
    private final NotificationSender courier;
    private final NotifiedFaults told;
    private final Surroundings agent;
    private final FaultTracker tracker;
    private final String entry;
    private Instant newcomerUntil;
    private int rank = -1;
    private int failures;
    private Instant notBefore = Instant.MIN;

    /** Creates a notifier that ignores changes that last less than {@code after}. */
    public Notifier(
            Target target, Duration after, NotificationSender courier, NotifiedFaults told, Surroundings agent) {
        this.target = target;
        this.courier = courier;
        this.told = told;
        this.agent = agent;
        this.tracker = new FaultTracker(after, fault -> fault.isCritical() || !target.isCriticalOnly());
        this.newcomerUntil = agent.now().plus(NEWCOMER);
        // The comma sorts before all characters of a name.
        this.entry = agent.self() + "," + agent.address();
    }

    /** Looks at the cluster once, and sends what is due. */
    public void poll() {
        if (!told.refresh(entry)) {
            pollWithoutBoard();
            return;
        }
        int before = rank;
        rank = told.agents().indexOf(entry);
        newcomerUntil = Instant.MIN;
        if (rank != before) {
            // The wait that follows gives the former sender time to store what it has told.
            tracker.clear();
        }
        if (rank >= 0 && rank <= STAND_INS) {
            List<Fault> problems = agent.problems().orElseGet(() -> List.of(FaultCatalog.coordinatorSilent()));
            send(news(problems, STAND_IN_AFTER.multipliedBy(rank)));
        }
    }

    private void pollWithoutBoard() {
        if (told.agents().isEmpty()) {
            // The cluster is only being set up.
            return;
        }
        News news = news(agent.problemsAlone(FaultCatalog.cutOff(agent.self())), Duration.ZERO);
        boolean isNewcomer = agent.now().isBefore(newcomerUntil);
        boolean isLeftToAnother = !news.isEmpty()
                && told.agents().stream()
                        .filter(other -> !other.startsWith(agent.self() + ","))
                        .filter(other -> isNewcomer || other.compareTo(entry) < 0)
                        .anyMatch(other -> agent.answers(other.substring(other.indexOf(',') + 1)));
        if (isLeftToAnother) {
            tracker.clear();
        } else {
            send(news);
        }
    }

    private News news(List<Fault> faults, Duration delay) {
        return tracker.poll(agent.now(), delay, faults, told.faults());
    }

    private void send(News news) {
        if (news.isEmpty() || agent.now().isBefore(notBefore)) {
            return;
        }
        List<Fault> over = news.ended();
        if (news.begun().isEmpty() && over.isEmpty()) {
            remember(news);
            return;
        }
        Notification notification = new Notification(agent.cluster(), agent.self(), agent.now(), news.begun(), over);
        try {
            courier.deliver(notification);
        } catch (IOException e) {
            agent.attempted(false);
            notBefore = agent.now().plus(RETRY.after(++failures));
            if (failures == 1) {
                tell(Severity.WARNING, "is not notified: " + e.getMessage() + "; Drover keeps trying");
            }
            return;
        }
        failures = 0;
        remember(news);
        agent.attempted(true);
        tell(Severity.INFO, "is notified: " + notification.title());
    }

    private void remember(News news) {
        tracker.told(news);
        told.add(news);
        told.refresh(entry);
    }

    private void tell(Severity severity, String text) {
        agent.tell(Reason.of(severity, EventKind.NOTIFICATION, "notifications", target.name() + " " + text));
    }
}
