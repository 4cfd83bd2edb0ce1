package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.Purpose;
import io.drover.model.update.MaintenanceWindow;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateLead;
import io.drover.model.update.RollingUpdateOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How the cluster's rolling update stands. Pure. */
public record RollingUpdateState(ClusterView view) {
    private static final Duration CATCHING_UP = Duration.ofMinutes(10);

    public RollingUpdate run() {
        return view.settings().rollingUpdateRun().orElse(RollingUpdate.NONE);
    }

    public RollingUpdateLead lead() {
        return view.settings().rollingUpdateLead();
    }

    /** Whether a process has the run, and has stopped giving signs of life. */
    public boolean isRunnerSilent() {
        return !run().pending().isEmpty() && lead().isSilent(view.since(), view.now());
    }

    /** Whether the cluster has stopped its own run between two hosts, without being asked to. A new one may replace it. */
    public boolean isGivenUp() {
        return isWithoutLeader()
                && lead().order().isPresent()
                && run().stage() == RollingUpdate.Stage.WAITING
                && !run().isPaused();
    }

    /** Whether the run's leader has left in the middle of a host's turn, which is still out of service or unchecked. */
    public boolean isBrokenOff() {
        return isWithoutLeader()
                && run().stage() != RollingUpdate.Stage.WAITING
                && (run().stage() == RollingUpdate.Stage.RETURNING || isStillDrained(run().current()));
    }

    /** Whether the run has told this host to reboot, so that a VM started there would lose power. */
    public boolean isRebootOrdered(NodeId host) {
        return view.node(host)
                .filter(node -> new UpdatedHost(view, node).isRebootOrdered())
                .isPresent();
    }

    /** Whether an operation is a drain or a failback of the cluster's own run, and that run's end time has passed. */
    public boolean isPastEndTime(Operation operation) {
        // A failback may outlast the run, but a person's later resume is no part of it.
        boolean isFailback = operation.kind() == OperationKind.RESUME
                && operation.node().filter(run()::isAt).isPresent()
                && (view.settings().openOrder().isPresent()
                        || run().changedAt()
                                .filter(at -> !at.isBefore(operation.createdAt()))
                                .isPresent());
        return (isFailback || operation.purpose() == Purpose.ROLLING_UPDATE)
                && lead().order()
                        .flatMap(RollingUpdateOrder::until)
                        .filter(view.now()::isAfter)
                        .isPresent();
    }

    /** Whether the coordinator or a live process leads the run. */
    public boolean isLed() {
        return !run().runner().isEmpty() && !isRunnerSilent();
    }

    private boolean isWithoutLeader() {
        return run().runner().isEmpty() && !run().pending().isEmpty();
    }

    /** Returns the hosts that have failed in a run of the cluster's own, and have been out of service since. */
    public List<NodeId> leftDrained() {
        return run().failed().entrySet().stream()
                .filter(_ -> lead().order().isPresent())
                .filter(failed -> failed.getValue().kind() != RollingUpdate.Setback.Kind.LEFT_ALONE)
                .map(Map.Entry::getKey)
                .filter(this::isStillDrained)
                .toList();
    }

    private boolean isStillDrained(NodeId node) {
        return view.node(node)
                .map(NodeView::record)
                .filter(record -> record.mode() == NodeMode.PAUSED)
                .flatMap(NodeRecord::drainOperation)
                .filter(drain -> !isAfterTheRun(drain))
                .isPresent();
    }

    private boolean isAfterTheRun(OperationId id) {
        Operation drain = view.operations().get(id);
        return drain != null
                && run().runner().isEmpty()
                && run().changedAt().filter(drain.createdAt()::isAfter).isPresent();
    }

    /**
     * Returns the host whose turn has just ended. The replicas on it fell behind during its reboot, and Hyper-V takes some
     * minutes to try again.
     */
    public Optional<NodeId> catchingUp() {
        RollingUpdate run = run();
        return run.changedAt()
                .filter(at -> !run.done().isEmpty() && view.now().isBefore(at.plus(CATCHING_UP)))
                .map(_ -> run.done().getLast());
    }

    /** Returns the nodes that rolling updates are meant for: all but the witnesses. */
    public List<NodeId> hosts() {
        return view.nodes().values().stream()
                .filter(node -> !node.record().witness())
                .map(NodeView::id)
                .toList();
    }

    /** Returns when the cluster's run begins, if that is still to come. One that is under way goes on if clocks are set back. */
    public Optional<Instant> plannedStart() {
        boolean isUnderWay =
                run().stage() != RollingUpdate.Stage.WAITING || !run().done().isEmpty();
        return view.settings()
                .openOrder()
                .map(RollingUpdateOrder::at)
                .filter(at -> !isUnderWay && view.now().isBefore(at));
    }

    /** Returns a warning if the next window cannot start its run, because a later one is planned. */
    public Optional<String> windowConflict() {
        MaintenanceWindow window = view.settings().maintenance().window();
        return plannedStart()
                .flatMap(start -> nextWindow()
                        .filter(span -> !span.until().isAfter(start))
                        .map(span -> "the rolling update planned for " + window.format(start)
                                + " blocks every maintenance window before it, starting with "
                                + window.format(span.from())));
    }

    /** Returns the open or next opening of the window that no run has used; empty if there is no window. */
    public Optional<MaintenanceWindow.Span> nextWindow() {
        MaintenanceWindow window = view.settings().maintenance().window();
        return window.next(view.now())
                .flatMap(span -> run().changedAt()
                                .filter(at -> !at.isBefore(span.from()))
                                .isPresent()
                        ? window.next(span.until())
                        : Optional.of(span));
    }
}
