package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.LiveNode;
import io.drover.model.report.NodeReport;
import io.drover.model.report.UpdateFacts;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateOrder;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateHistory;
import io.drover.model.update.UpdateQuestion.Kind;
import java.util.Optional;

/**
 * Says what a host has to answer: in its turn, its pending updates and whether a test VM starts, each before and after its
 * update. An unproven host is also asked after its turn. It follows from the records, whoever leads the update. Pure.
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

    /** Returns empty unless this host's turn is under way, or has left it unproven. */
    public static Optional<TurnQuestions> ofAnyTurn(ClusterView view, NodeId host) {
        return of(view, host)
                .or(() -> view.settings()
                        .updateHistory()
                        .of(host)
                        .unproven()
                        .filter(turn -> turn.endedAt().isPresent())
                        .flatMap(turn -> view.node(host).map(node -> new TurnQuestions(view, node, turn))));
    }

    public TurnQuestions with(TurnReport next) {
        return new TurnQuestions(view, host, next);
    }

    /** Returns the stage of the host's turn; empty after its end. */
    public Optional<RollingUpdate.Stage> stage() {
        return Optional.of(run().stage()).filter(_ -> report.endedAt().isEmpty());
    }

    /** Returns whether the host's commands are over, and it has had the reboot that they need. */
    public boolean isBack() {
        return stage().map(stage ->
                        stage == RollingUpdate.Stage.RETURNING && host.record().incarnation() > run().incarnation())
                .orElseGet(() -> report.rebootPendingIn().isEmpty() && !new UpdatedHost(view, host).isRebootPending());
    }

    /** Returns the id of the host's present boot, which may be an empty text; empty while its agent is not heard. */
    public Optional<String> bootId() {
        return host.live()
                .filter(live ->
                        live.incarnation() == host.record().incarnation() && NodeStates.isHeard(host, view.now()))
                .map(LiveNode::bootId);
    }

    /** Returns what tells the present boot from others. Without a boot id, each start of the agent may be a new one. */
    public Optional<String> boot() {
        return bootId().map(id -> id.isEmpty() ? "incarnation " + host.record().incarnation() : id);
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
        if (host.report().filter(said -> said.updates().isEmpty()).isPresent()) {
            return Optional.empty();
        }
        return switch (stage().orElse(RollingUpdate.Stage.RETURNING)) {
            case WAITING ->
                Optional.of(Kind.PENDING_UPDATES).filter(_ -> report.check().isEmpty() && mayBeChecked());
            case DRAINING ->
                Optional.of(Kind.TEST_BEFORE).filter(_ -> report.before().isEmpty());
            case WORKING -> Optional.empty();
            case RETURNING -> openAfterUpdate().filter(_ -> report.failure().isEmpty());
        };
    }

    private Optional<Kind> openAfterUpdate() {
        return report.after().isEmpty()
                ? Optional.of(Kind.TEST_AFTER)
                : Optional.of(Kind.PENDING_AFTER)
                        .filter(_ -> report.checkAfter().isEmpty() && mayBeChecked());
    }

    /** The agent's check command says nothing about the command of a terminal. */
    private boolean mayBeChecked() {
        boolean isOwnCommand = stage().isPresent() ? view.settings().openOrder().isPresent() : report.run() != 0;
        return isOwnCommand && facts().map(UpdateFacts::hasCheck).orElse(true);
    }

    /** Returns what can be asked now. A test VM waits for an empty host, which has the memory for it. */
    public Optional<Kind> due() {
        return open().filter(kind -> switch (kind) {
            case PENDING_UPDATES -> true;
            case TEST_BEFORE -> host.record().drainStatus() == DrainStatus.COMPLETED;
            case TEST_AFTER, PENDING_AFTER -> report.backAt().isPresent();
        });
    }

    public Optional<UpdateFacts> facts() {
        return host.report().flatMap(NodeReport::updates);
    }

    private RollingUpdate run() {
        return new RollingUpdateState(view).run();
    }
}
