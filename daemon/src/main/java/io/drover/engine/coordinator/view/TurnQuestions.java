package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.node.DrainStatus;
import io.drover.model.report.NodeReport;
import io.drover.model.report.UpdateFacts;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateOrder;
import io.drover.model.update.Shortfall;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateHistory;
import io.drover.model.update.UpdateQuestion.Kind;
import java.util.Optional;

/**
 * Says what the host whose turn it is has to answer: its pending updates before the drain, and whether a test VM starts
 * before and after its update. It follows from the stored stage, whoever leads the rolling update. Pure.
 *
 * @param report the stored one, or a new one if the turn has just begun
 */
public record TurnQuestions(ClusterView view, NodeView host, TurnReport report) {
    /** Returns empty unless a host's turn is under way. */
    public static Optional<TurnQuestions> of(ClusterView view) {
        RollingUpdateState state = new RollingUpdateState(view);
        RollingUpdate run = state.run();
        boolean isUnderWay = run.stage() != RollingUpdate.Stage.WAITING
                || (state.isLed() && state.plannedStart().isEmpty());
        return run.pending().stream()
                .findFirst()
                .filter(node -> isUnderWay)
                .flatMap(view::node)
                .map(host -> new TurnQuestions(view, host, reportOf(view, host.id())));
    }

    /** Returns empty unless this host's turn is under way. */
    public static Optional<TurnQuestions> of(ClusterView view, NodeId host) {
        return new RollingUpdateState(view).run().isAt(host) ? of(view) : Optional.empty();
    }

    private static TurnReport reportOf(ClusterView view, NodeId host) {
        UpdateHistory history = view.settings().updateHistory();
        Optional<Long> order = view.settings().openOrder().map(RollingUpdateOrder::id);
        TurnReport report = history.turnOf(host).orElseGet(() -> history.nextTurn(host, order.orElse(0L), view.now()));
        return report.withRun(order.orElse(report.run()))
                .withIsTouched(report.isTouched()
                        || !new RollingUpdateState(view).run().isBeforeCommand());
    }

    /** Returns what the host has yet to answer at this stage. */
    public Optional<Kind> open() {
        // Only a report can show that the agent is one of release 0.7.0, which answers nothing.
        if (host.report().filter(said -> said.updates().isEmpty()).isPresent()) {
            return Optional.empty();
        }
        return switch (run().stage()) {
            case WAITING ->
                Optional.of(Kind.PENDING_UPDATES).filter(kind -> report.check().isEmpty() && mayBeChecked());
            case DRAINING ->
                Optional.of(Kind.TEST_BEFORE).filter(kind -> report.before().isEmpty());
            case WORKING -> Optional.empty();
            // A start before the reboot says nothing about the patch.
            case RETURNING ->
                Optional.of(Kind.TEST_AFTER)
                        .filter(kind -> report.testedAs() != host.record().incarnation());
        };
    }

    /** The agent's check command says nothing about the command of a terminal. */
    private boolean mayBeChecked() {
        return view.settings().openOrder().isPresent()
                && facts().map(UpdateFacts::hasCheck).orElse(true);
    }

    /** Returns what can be asked now. A test VM waits for an empty host, which has the memory for it. */
    public Optional<Kind> due() {
        return open().filter(kind -> switch (kind) {
            case PENDING_UPDATES -> true;
            case TEST_BEFORE -> host.record().drainStatus() == DrainStatus.COMPLETED;
            case TEST_AFTER -> host.record().incarnation() > run().incarnation();
        });
    }

    public Optional<UpdateFacts> facts() {
        return host.report().flatMap(NodeReport::updates);
    }

    /** Returns why the test VM does not let the host count as updated. */
    public Optional<Shortfall> shortfall() {
        return open().isPresent()
                ? Optional.of(Shortfall.notYet("its test VM has not started yet"))
                : report.brokenStart().map(why -> Shortfall.failure("a test VM no longer starts on it: " + why));
    }

    private RollingUpdate run() {
        return new RollingUpdateState(view).run();
    }
}
