package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.automatic.HostTrials;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.TurnQuestions;
import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.report.UpdateFacts;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.text.Summaries;
import io.drover.model.update.Installation;
import io.drover.model.update.PendingUpdates;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TestStart;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateHistory;
import io.drover.model.update.UpdateList;
import io.drover.model.update.UpdateQuestion;
import io.drover.model.update.UpdateQuestion.Kind;
import io.drover.model.update.UpdateWait;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keeps the reports of the current turn and of the unproven hosts: it stores the {@link TurnQuestions} for their agents to
 * read, the answers, and what the {@link HostTrials} show. Pure.
 */
public final class TurnReports {
    /** A host that takes longer to answer is updated without the answer. */
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    /** The titles of all hosts together. They are part of the settings, which every agent reads. */
    private static final int TITLES_STORED = 320;

    private TurnReports() {}

    /**
     * Updates the reports, and clears a host that has been proven after its turn.
     *
     * @param guests says why a host's guests, or its Windows cluster, show that it does not work
     */
    public static void advance(Round round, Function<TurnQuestions, Optional<Finding<UpdateWait>>> guests) {
        if (round.changesSettings()) {
            return;
        }
        ClusterView view = round.view();
        UpdateHistory history = view.settings().updateHistory();
        Optional<NodeId> current =
                TurnQuestions.of(view).map(turn -> turn.host().id());
        UpdateHistory next = history;
        for (NodeId host : Stream.concat(current.stream(), history.unprovenHosts().stream())
                .distinct()
                .toList()) {
            Optional<TurnQuestions> turn = TurnQuestions.ofAnyTurn(view, host);
            if (turn.isPresent()) {
                TurnReport report = observed(turn.get(), guests);
                if (isProvenLate(turn.get(), report, guests)) {
                    proveLate(round, turn.get().report());
                    return;
                }
                next = next.withTurn(report);
            }
        }
        next = next.withTurnsBrokenOff(current, view.now());
        if (!next.equals(history)) {
            round.put(view.settings().withUpdateHistory(next));
        }
    }

    /** Returns the settings with what must be known of a host before it is drained, if this change of the run begins its turn. */
    static ClusterSettings withTurnBegun(ClusterView view, RollingUpdate next) {
        RollingUpdate before = new RollingUpdateState(view).run();
        UpdateHistory history = view.settings().updateHistory();
        return next.pending().stream()
                .findFirst()
                .filter(host -> next.stage() != RollingUpdate.Stage.WAITING
                        && (before.stage() == RollingUpdate.Stage.WAITING || !before.isAt(host)))
                .filter(host -> history.of(host).unproven().isEmpty())
                .flatMap(view::node)
                .map(host -> history.turnOf(host.id())
                        .orElseGet(() -> history.nextTurn(host.id(), 0, view.now()))
                        .withIsStartEnough(HostTrials.isStartEnough(view, host)))
                .map(turn -> view.settings().withUpdateHistory(history.withTurn(turn)))
                .orElse(view.settings());
    }

    private static TurnReport observed(
            TurnQuestions stored, Function<TurnQuestions, Optional<Finding<UpdateWait>>> guests) {
        TurnQuestions turn = stored.with(withInstalled(stored, answered(stored)));
        turn = turn.with(turn.report()
                .failed(turn.report().brokenStart().map(why -> "a test VM no longer starts on it: " + why)));
        if (turn.report().isTouched()) {
            turn = turn.with(UpdateResults.observed(turn));
        }
        turn = turn.with(TurnStops.observed(turn));
        turn = turn.with(new HostTrials(turn).observed());
        if (turn.report().backAt().isPresent()) {
            turn = turn.with(turn.report()
                    .failed(guests.apply(turn).filter(Finding::isLasting).map(Finding::text)));
        }
        return asked(turn, turn.report());
    }

    private static boolean isProvenLate(
            TurnQuestions turn, TurnReport observed, Function<TurnQuestions, Optional<Finding<UpdateWait>>> guests) {
        return turn.stage().isEmpty()
                && observed.equals(turn.report())
                && observed.hasPassed()
                && observed.failure().isEmpty()
                && turn.boot().isPresent()
                && turn.open().isEmpty()
                && !new HostTrials(turn).isUnderWay()
                && guests.apply(turn).isEmpty();
    }

    private static void proveLate(Round round, TurnReport report) {
        ClusterSettings settings = round.view().settings();
        RollingUpdate run = new RollingUpdateState(round.view()).run();
        NodeId host = report.node();
        ClusterSettings next = settings.withUpdateHistory(
                settings.updateHistory().withLateProof(report, round.view().now()));
        round.put(
                report.isApplied() && run.failed().containsKey(host)
                        ? next.withRollingUpdate(run.afterLateSuccess(host).revised(), settings.rollingUpdateLead())
                        : next,
                Reason.of(
                        Severity.INFO,
                        EventKind.MAINTENANCE,
                        host,
                        (report.isApplied() ? "is updated and " : "")
                                + "has passed its trials, after its turn had ended"));
    }

    private static TurnReport answered(TurnQuestions turn) {
        TurnReport report = turn.report();
        Optional<UpdateQuestion> question =
                report.question().filter(asked -> turn.due().equals(Optional.of(asked.kind())));
        if (question.isEmpty()) {
            return report;
        }
        Optional<UpdateFacts> answer =
                turn.facts().filter(facts -> facts.answered().equals(question));
        if (answer.isEmpty() && !isGivenUp(turn, question.get())) {
            return report;
        }
        String silence = "the host did not answer in time";
        Optional<TestStart> test =
                answer.flatMap(UpdateFacts::test).or(() -> Optional.of(TestStart.notChecked(silence)));
        PendingUpdates found = answer.flatMap(UpdateFacts::pending)
                .orElseGet(() -> PendingUpdates.notChecked(turn.view().now(), silence));
        return switch (question.get().kind()) {
            case PENDING_UPDATES -> report.withCheck(Optional.of(found.withoutTitles()));
            case PENDING_AFTER ->
                report.withCheckAfter(Optional.of(found.withoutTitles())).failed(takenBack(turn, found));
            case TEST_BEFORE -> report.withBefore(test);
            case TEST_AFTER ->
                report.withAfter(test).withTestedAs(turn.host().record().incarnation());
        };
    }

    /** Windows undoes an update that fails during the reboot, and offers it again. The stored titles may have been cut. */
    private static Optional<String> takenBack(TurnQuestions turn, PendingUpdates found) {
        List<String> titles = Stream.concat(turn.report().installed().stream(), installed(turn).stream())
                .flatMap(updates -> updates.titles().stream())
                .distinct()
                .filter(found.updates().titles()::contains)
                .toList();
        return titles.isEmpty()
                ? Optional.empty()
                : Optional.of("an update was taken back, and is pending again: " + Summaries.names(titles));
    }

    private static Optional<UpdateList> installed(TurnQuestions turn) {
        return turn.facts()
                .flatMap(UpdateFacts::installed)
                .filter(installed -> installed.run() == turn.report().run())
                .map(Installation::updates);
    }

    /** A start that worked before and hangs now is left to the update's limit, which fails the host. */
    private static boolean isGivenUp(TurnQuestions turn, UpdateQuestion question) {
        Duration patience = turn.view()
                .settings()
                .openOrder()
                .map(order -> TimeOrder.shorter(order.limit(), PATIENCE))
                .orElse(PATIENCE);
        return !(question.kind() == Kind.TEST_AFTER && turn.report().hasStartedBefore())
                && !turn.view().now().isBefore(question.askedAt().plus(patience));
    }

    private static TurnReport withInstalled(TurnQuestions turn, TurnReport report) {
        int titles = TITLES_STORED / turn.view().nodes().size();
        return installed(turn)
                .map(installed -> report.installed()
                        .orElse(UpdateList.EMPTY)
                        .and(installed)
                        .cut(titles))
                .map(all -> report.withInstalled(Optional.of(all)))
                .orElse(report);
    }

    private static TurnReport asked(TurnQuestions turn, TurnReport report) {
        Instant now = turn.view().now().truncatedTo(ChronoUnit.MILLIS);
        return report.withQuestion(new TurnQuestions(turn.view(), turn.host(), report)
                .due()
                .map(kind -> turn.report()
                        .question()
                        .filter(asked -> asked.kind() == kind)
                        .orElseGet(() -> new UpdateQuestion(kind, now))));
    }
}
