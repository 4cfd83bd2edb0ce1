package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostFailback;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.TurnQuestions;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.model.TimeOrder;
import io.drover.model.report.UpdateFacts;
import io.drover.model.update.PendingUpdates;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TestStart;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateHistory;
import io.drover.model.update.UpdateList;
import io.drover.model.update.UpdateQuestion;
import io.drover.model.update.UpdateQuestion.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Stores the {@link TurnQuestions} for the host's agent to read, and its answers in the turn's report. Pure. */
public final class TurnReports {
    /** A host that takes longer to answer is updated without the answer. */
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    /** The titles of all hosts together. They are part of the settings, which every agent reads. */
    private static final int TITLES_STORED = 320;

    private TurnReports() {}

    public static void advance(Round round) {
        if (round.changesSettings()) {
            return;
        }
        ClusterView view = round.view();
        UpdateHistory history = view.settings().updateHistory();
        Optional<TurnQuestions> current = TurnQuestions.of(view);
        UpdateHistory next = current.map(turn ->
                        history.withTurn(asked(turn, withFailback(turn, withInstalled(turn, answered(turn))))))
                .orElse(history)
                .withTurnsBrokenOff(current.map(turn -> turn.host().id()), view.now());
        if (!next.equals(history)) {
            round.put(view.settings().withUpdateHistory(next));
        }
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
        return switch (question.get().kind()) {
            case PENDING_UPDATES ->
                report.withCheck(answer.flatMap(UpdateFacts::pending)
                        .map(PendingUpdates::withoutTitles)
                        .or(() -> Optional.of(
                                PendingUpdates.notChecked(turn.view().now(), silence))));
            case TEST_BEFORE -> report.withBefore(test);
            case TEST_AFTER ->
                report.withAfter(test).withTestedAs(turn.host().record().incarnation());
        };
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
        return turn.facts()
                .flatMap(UpdateFacts::installed)
                .filter(installed -> installed.run() == report.run())
                .map(installed -> report.installed()
                        .orElse(UpdateList.EMPTY)
                        .and(installed.updates())
                        .cut(titles))
                .map(all -> report.withInstalled(Optional.of(all)))
                .orElse(report);
    }

    private static TurnReport withFailback(TurnQuestions turn, TurnReport report) {
        boolean isReturning = new RollingUpdateState(turn.view()).run().stage() == RollingUpdate.Stage.RETURNING;
        return report.withHasTakenAMigration(isReturning
                && new UpdatedHost(turn.view(), turn.host())
                        .turn()
                        .map(stored -> new HostFailback(new WindowsHost(turn.view(), turn.host()), stored))
                        .filter(HostFailback::hasTakenAMigration)
                        .isPresent());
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
