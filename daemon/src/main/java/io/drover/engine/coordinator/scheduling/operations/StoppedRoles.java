package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Fault;
import io.drover.model.problem.WindowsFaults;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.Immovable;
import io.drover.model.windows.PowerAnswer;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.StoppedRole;
import io.drover.model.windows.StoppedRole.Stage;
import io.drover.model.windows.WindowsCluster.Role;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Brings the roles back that a drain has stopped. Everything follows from the host's {@link StoppedRole} notes, which outlast
 * the drain. Windows starts nothing on a paused node, so the pause of a host that stays out of service is lifted for the
 * start, and then renewed. Single use.
 */
public final class StoppedRoles {

    /** How long a guest may still stop because of an order. A later stop is somebody else's. */
    private static final Duration STOP_LINGERS = ClusterSettings.LONGEST_SHUTDOWN.multipliedBy(2);

    /** How long a role waits for the checks between its host's reboot and its resume. */
    private static final Duration CHECKS_MAX = Duration.ofMinutes(10);

    /** A start that takes longer is a problem. */
    private static final Duration START_MAX = Duration.ofMinutes(3);

    private final Round round;
    private final ClusterView view;
    private final NodeView host;
    private final WindowsClusters windows;
    private final Optional<WindowsMembership> membership;
    private final Instant now;
    private final List<Reason> events = new ArrayList<>();

    private StoppedRoles(Round round, NodeView host) {
        this.round = round;
        this.view = round.view();
        this.host = host;
        this.windows = new WindowsClusters(view);
        this.membership = membership(host, view);
        this.now = view.now();
    }

    /** Advances the notes of all hosts. */
    public static void advance(Round round) {
        round.view().nodes().values().stream()
                .filter(host -> !host.record().stoppedRoles().isEmpty())
                .forEach(host -> new StoppedRoles(round, host).store());
    }

    /** Returns what a host says of its Windows cluster, if that answers there. */
    static Optional<WindowsMembership> membership(NodeView host, ClusterView view) {
        return WindowsClusters.answerOf(host, view).flatMap(_ -> host.report()).flatMap(NodeReport::windows);
    }

    /** Returns the roles that a node is to stop or to start now. */
    public static List<PowerOrder> orders(ClusterView view, NodeId node) {
        return view.node(node).stream()
                .flatMap(host -> host.record().stoppedRoles().stream())
                .flatMap(stopped -> switch (stopped.stage()) {
                    case STOPPING ->
                        stoppingDrain(view, stopped)
                                .filter(drain -> !drain.cancelRequested())
                                .map(drain -> stopOrder(drain, stopped))
                                .stream();
                    case STARTING ->
                        Stream.of(startOrder(stopped))
                                .filter(_ -> WindowsDrains.emptying(view, node).isEmpty());
                    case OFF, BACK -> Stream.empty();
                })
                .toList();
    }

    static PowerOrder stopOrder(Operation drain, StoppedRole stopped) {
        return new PowerOrder(
                drain.id(),
                stopped.group(),
                drain.policy().immovable() == Immovable.SAVE ? PowerOrder.Change.SAVE : PowerOrder.Change.SHUT_DOWN);
    }

    private static PowerOrder startOrder(StoppedRole stopped) {
        return new PowerOrder(stopped.drain(), stopped.group(), PowerOrder.Change.START);
    }

    private static Optional<Operation> stoppingDrain(ClusterView view, StoppedRole stopped) {
        return Optional.ofNullable(view.operations().get(stopped.drain()))
                .filter(drain -> !drain.state().isFinal() && hasStep(drain, stopped, StepState.RUNNING));
    }

    private static boolean hasStep(Operation drain, StoppedRole stopped, StepState state) {
        return drain.roles().stream()
                .anyMatch(step -> step.group().equals(stopped.group()) && step.isKept() && step.is(state));
    }

    /** Returns the problems of the roles that should have come back to a host by now. */
    public static Stream<Fault> problems(ClusterView view, NodeView host) {
        // A host that a person has drained may be down for as long as that person likes.
        boolean isLost = (host.record().isPausedByUpdate() || host.record().mode() == NodeMode.ACTIVE)
                && new UpdatedHost(view, host).isOverdue();
        return host.record().stoppedRoles().stream()
                .filter(role -> role.stage() == Stage.STARTING
                        ? !view.now().isBefore(role.since().plus(START_MAX))
                        : role.stage() == Stage.OFF && isLost)
                .map(role -> WindowsFaults.roleNotBack(host.id(), role.role(), whyNotStarted(view, host, role)));
    }

    private static String whyNotStarted(ClusterView view, NodeView host, StoppedRole role) {
        return membership(host, view)
                .map(windows -> windows.cluster().ownState() == WindowsNodeState.UP
                        ? windows.answerTo(startOrder(role))
                                .map(PowerAnswer::error)
                                .filter(error -> !error.isEmpty())
                                .orElse("Windows has not brought it online")
                        : "the node is "
                                + (windows.cluster().ownState().isPaused()
                                        ? "paused"
                                        : windows.cluster().ownState().text()))
                .orElse("the node does not report its cluster");
    }

    private void store() {
        NodeRecord record = round.node(host.id()).orElseThrow();
        // A note that this round has written is not stored yet.
        List<StoppedRole> next = record.stoppedRoles().stream()
                .flatMap(role -> host.record().stoppedRoles().contains(role) ? next(role).stream() : Stream.of(role))
                .toList();
        if (!next.equals(record.stoppedRoles())) {
            round.put(record.withStoppedRoles(next), events.toArray(Reason[]::new));
        }
    }

    /** Returns empty once Drover owes the role nothing more. */
    private Optional<StoppedRole> next(StoppedRole stopped) {
        // The roles of a node that is out are shown as offline, and its own last report is old.
        Optional<Role> role = windows.role(stopped.role(), host).filter(found -> !windows.isStranded(found));
        RoleState state = role.map(Role::state).orElse(RoleState.UNKNOWN);
        return switch (stopped.stage()) {
            case STOPPING -> whileStopping(stopped, state);
            case OFF ->
                state == RoleState.ONLINE
                        ? Optional.empty()
                        : Optional.of(isDue(stopped) ? stopped.at(Stage.STARTING, now) : stopped);
            case STARTING -> Optional.of(whileStarting(stopped, state));
            case BACK -> Optional.of(stopped).filter(_ -> !isPauseSettled());
        };
    }

    private Optional<StoppedRole> whileStopping(StoppedRole stopped, RoleState state) {
        if (state.isAtRest()) {
            return Optional.of(stopped.at(Stage.OFF, now));
        } else if (stoppingDrain(view, stopped).isPresent() || state == RoleState.PENDING) {
            return Optional.of(stopped);
        }
        boolean isOld = !now.isBefore(stopped.since().plus(STOP_LINGERS));
        if (state == RoleState.UNKNOWN) {
            // Only the host's agent can find a role that has gone to a node without one.
            return Optional.of(isOld ? stopped.at(Stage.OFF, now) : stopped);
        }
        return Optional.of(stopped).filter(_ -> !isOld && !wasRefused(stopped));
    }

    /** A guest that an earlier agent has asked to shut down no longer listens, which looks like a refusal. */
    private boolean wasRefused(StoppedRole stopped) {
        return stopped.incarnation() == host.record().incarnation()
                && Optional.ofNullable(view.operations().get(stopped.drain()))
                        .flatMap(drain -> courseOf(stopOrder(drain, stopped)))
                        .equals(Optional.of(PowerAnswer.Course.REFUSED));
    }

    private Optional<PowerAnswer.Course> courseOf(PowerOrder order) {
        return membership.flatMap(said -> said.answerTo(order)).map(PowerAnswer::course);
    }

    /** Returns whether nothing needs a role to stay off any longer. */
    private boolean isDue(StoppedRole stopped) {
        NodeRecord record = host.record();
        UpdatedHost updated = new UpdatedHost(view, host);
        if (round.isStopped() || WindowsDrains.emptying(view, host.id()).isPresent() || !updated.isUp()) {
            return false;
        } else if (record.mode() == NodeMode.ACTIVE) {
            return true;
        }
        return record.isPausedByUpdate() ? !updated.keepsVmsStopped() && !isBeingChecked() : wasInVain(stopped);
    }

    private boolean isBeingChecked() {
        RollingUpdateState update = new RollingUpdateState(view);
        return update.isLed()
                && update.run().isAt(host.id())
                && now.isBefore(TimeOrder.later(
                                update.run().changedAt().orElse(Instant.EPOCH), SignsOfLife.knownSince(host, view))
                        .plus(CHECKS_MAX));
    }

    /** If the role's own step has failed, a person may have stopped it for the next attempt. It then waits for the resume. */
    private boolean wasInVain(StoppedRole stopped) {
        return host.record()
                .drainOperation()
                .filter(stopped.drain()::equals)
                .map(id -> view.operations().get(id))
                .filter(drain -> drain.state() == OperationState.CANCELLED
                        || (drain.state() == OperationState.FAILED && hasStep(drain, stopped, StepState.DONE)))
                .isPresent();
    }

    private StoppedRole whileStarting(StoppedRole stopped, RoleState state) {
        PowerAnswer.Course course = courseOf(startOrder(stopped)).orElse(PowerAnswer.Course.OPEN);
        if (state == RoleState.ONLINE) {
            tell(Severity.INFO, stopped, "is online again after the drain of " + host.id());
        } else if (state == RoleState.FAILED && course == PowerAnswer.Course.ACCEPTED) {
            tell(
                    Severity.WARNING,
                    stopped,
                    "has failed to come online after the drain of " + host.id()
                            + ", and is left to its Windows cluster");
        } else if (course != PowerAnswer.Course.NEEDLESS || state.isAtRest()) {
            return WindowsDrains.emptying(view, host.id())
                    .filter(drain -> state != RoleState.PENDING && hasObeyed(WindowsOrder.drain(drain.id())))
                    .map(drain -> stopped.offFor(drain.id(), now))
                    .orElse(stopped);
        }
        return stopped.at(Stage.BACK, now);
    }

    /** Returns whether the node's pause in Windows no longer depends on a role's return. */
    private boolean isPauseSettled() {
        Optional<OperationId> pause = host.record().windowsPause();
        return pause.isEmpty()
                || WindowsDrains.isInService(host, view)
                || (hasObeyed(WindowsOrder.drain(pause.get()))
                        && membership
                                .filter(said -> said.cluster().ownState().isPaused())
                                .isPresent());
    }

    private boolean hasObeyed(WindowsOrder order) {
        return membership.flatMap(WindowsMembership::obeyed).equals(Optional.of(order));
    }

    private void tell(Severity severity, StoppedRole stopped, String text) {
        events.add(Reason.of(severity, EventKind.VM, stopped.role().vm(), text).on(host.id()));
    }
}
