package io.drover.api.notify;

import io.drover.api.notify.FaultTracker.News;
import io.drover.config.NotificationConfig.Target;
import io.drover.model.problem.CoordinatorFaults;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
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
    /**
     * An agent that starts during an outage leaves it to the others for this long, because they have probably told it.
     * Not for ever, because all of them may have just started.
     */
    private static final Duration NEWCOMER = Duration.ofMinutes(5);

    /** So many further agents send what the ones before them have not, because those may not reach the target. */
    private static final int STAND_INS = 2;

    private static final Duration STAND_IN_AFTER = Duration.ofMinutes(2);

    private final Deliveries deliveries;
    private final NotifiedFaults told;
    private final NotifyingAgent agent;
    private final FaultTracker tracker;
    private final String entry;
    private Instant newcomerUntil;
    private int rank = -1;

    /** Creates a notifier that ignores changes that last less than {@code after}. */
    public Notifier(
            Target target, Duration after, NotificationSender courier, NotifiedFaults told, NotifyingAgent agent) {
        this.deliveries = new Deliveries(target.name(), courier, agent);
        this.told = told;
        this.agent = agent;
        this.tracker = new FaultTracker(after, fault -> isFor(target, fault));
        this.newcomerUntil = agent.now().plus(NEWCOMER);
        // The comma sorts before all characters of a name.
        this.entry = agent.self() + "," + agent.address();
    }

    /** A target would hear of its own trouble only after that has passed. */
    private static boolean isFor(Target target, Fault fault) {
        boolean isItsOwn =
                fault.kind() == FaultKind.ALERTS_UNDELIVERED && fault.subject().equals(target.name());
        return !isItsOwn && (fault.isCritical() || !target.isCriticalOnly());
    }

    /** Returns why this agent, as the target's first sender, does not reach it. Thread-safe. */
    public Optional<String> trouble() {
        return deliveries.trouble();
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
            deliveries.forget();
            if (rank == 0) {
                deliveries.inherit(told.refused());
            }
        }
        if (rank >= 0 && rank <= STAND_INS) {
            List<Fault> problems = agent.problems().orElseGet(() -> List.of(CoordinatorFaults.coordinatorSilent()));
            send(news(problems, STAND_IN_AFTER.multipliedBy(rank)));
        }
        if (rank == 0) {
            deliveries.follow();
            told.refuse(deliveries.refused());
        }
    }

    private void pollWithoutBoard() {
        if (told.agents().isEmpty()) {
            // The cluster is only being set up.
            return;
        }
        News news = news(agent.problemsAlone(CoordinatorFaults.cutOff(agent.self())), Duration.ZERO);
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
        boolean isWorthAMessage = !news.begun().isEmpty() || !news.ended().isEmpty();
        if (!news.isEmpty() && (!isWorthAMessage || deliveries.send(news.begun(), news.ended()))) {
            tracker.told(news);
            told.add(news);
            told.refresh(entry);
        }
    }
}
