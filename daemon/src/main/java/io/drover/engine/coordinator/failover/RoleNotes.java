package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.StepState;
import io.drover.model.report.GuestReport;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.GuestState;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsNotes;
import io.drover.model.windows.WindowsNotes.NotedRole;
import io.drover.model.windows.WindowsNotes.RoleLoss;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records which roles of a Windows failover cluster run on each host, and which went down with it. A role that leaves a
 * node while that takes part in its cluster has been moved. One that is still there when the node is out fails over,
 * unless the node is quarantined or shuts down: Windows live migrates the roles of such a node. The guests of an isolated
 * node may run on, so they count as down only once the host, its boot or Windows shows that.
 */
public final class RoleNotes {
    /** A new agent reports no Windows cluster until it has asked. */
    private static final Duration FIRST_ANSWER = Duration.ofMinutes(1);

    /** A new coordinator waits for the reports of all hosts before it notes what they run. */
    private static final Duration FIRST_ROUNDS = Duration.ofSeconds(10);

    private final Round round;
    private final ClusterView view;
    private final WindowsClusters windows;
    private final NodeView host;
    private final WindowsNotes before;
    private final List<Reason> events = new ArrayList<>();

    private RoleNotes(Round round, WindowsClusters windows, NodeView host) {
        this.round = round;
        this.view = round.view();
        this.windows = windows;
        this.host = host;
        this.before = host.record().windows();
    }

    public static void advance(Round round) {
        List<NodeView> members = round.view().nodes().values().stream()
                .filter(WindowsClusters::isMember)
                .toList();
        if (!members.isEmpty()) {
            WindowsClusters windows = new WindowsClusters(round.view());
            boolean isSettling = NodeStates.isSettling(round.view());
            members.stream()
                    .map(host -> new RoleNotes(round, windows, host))
                    .filter(notes -> !isSettling || notes.isKnownToBeDown())
                    .forEach(RoleNotes::store);
        }
    }

    /** That cannot wait for the last report: a role that runs again by then may as well have been live migrated. */
    private boolean isKnownToBeDown() {
        return host.heard().isEmpty()
                && windows.stateOf(host).equals(Optional.of(WindowsNodeState.DOWN))
                && !windows.mayRunUnseen();
    }

    private void store() {
        WindowsNotes next = hasLeftForGood()
                ? WindowsNotes.NONE
                : windows.stateOf(host)
                        .map(state -> state.isOut() ? whileOut(state) : whileIn(state))
                        .orElse(before);
        if (!next.equals(before)) {
            round.node(host.id())
                    .ifPresent(record -> round.put(record.withWindows(next), events.toArray(Reason[]::new)));
        }
    }

    private boolean hasLeftForGood() {
        return host.report().filter(report -> report.windows().isEmpty()).isPresent()
                && host.heard().orElseThrow().at().isAfter(reportingSince().plus(FIRST_ANSWER));
    }

    private WindowsNotes whileIn(WindowsNodeState state) {
        Optional<WindowsCluster> answer = WindowsClusters.answerOf(host, view);
        List<NotedRole> roles = answer.map(seen -> seen.roles().stream()
                        .filter(role -> !role.state().isAtRest())
                        .map(role -> new NotedRole(role.vm(), role.group()))
                        .filter(role -> isRunningHere(role) || !(isElsewhere(role) || hasArrivedElsewhere(role))))
                .orElseGet(() -> before.roles().stream().filter(role -> !isElsewhere(role)))
                .sorted(Comparator.comparing(NotedRole::group))
                .toList();
        boolean hasLostRoles = answer.isPresent()
                && hasRebootedInIsolation()
                && !before.roles().isEmpty();
        if (before.loss().filter(RoleLoss::isNodeOut).isPresent()) {
            events.add(Reason.of(
                    Severity.INFO, EventKind.NODE_STATE_CHANGED, host.id(), "is back in its Windows cluster"));
        }
        Optional<RoleLoss> loss = hasLostRoles ? Optional.of(lose(before.roles())) : before.loss();
        return new WindowsNotes(
                WindowsClusters.nameOf(host),
                answer.isPresent() ? host.record().incarnation() : before.incarnation(),
                roles,
                loss.map(known -> followed(known, false)),
                new AwayRoles(view, windows).of(host, roles),
                state.isPaused() && roles.isEmpty(),
                answer.isPresent() ? bootId() : before.bootId(),
                answer.isEmpty() && before.isIsolated(),
                answer.isPresent()
                        ? view.findings().self().equals(Optional.of(host.id()))
                        : mayHaveDiedAsCoordinator());
    }

    /**
     * Returns whether the host's death may have ended the last coordinator's term. A node that Windows still counts on
     * long afterwards has outlived its agent, so its roles can leave live while there is no coordinator.
     */
    private boolean mayHaveDiedAsCoordinator() {
        Instant learnedAt = view.findings().knownSince().getOrDefault(host.id(), view.now());
        return before.isCoordinator() && view.now().isBefore(learnedAt.plus(WindowsCluster.HEARTBEATS));
    }

    private WindowsNotes whileOut(WindowsNodeState state) {
        // Of a host that has restarted since, nobody knows when and how its roles left.
        boolean isKnown = before.incarnation() == host.record().incarnation() || before.isIsolated();
        List<NotedRole> had = isKnown ? before.roles() : List.of();
        List<NotedRole> kept = had.stream()
                .filter(role -> !hasRebootedInIsolation() && !isElsewhere(role))
                .filter(role -> isRunningHere(role) || mayRunUnheard(role, state) || isLeavingLive(role, state))
                .toList();
        List<NotedRole> lost = had.stream()
                .filter(role -> !kept.contains(role))
                .filter(role -> hasRebootedInIsolation()
                        || (!isLeavingLive(role, state) && !hasLeftUnseen(role) && !mayHaveArrivedLive(role)))
                .toList();
        Optional<RoleLoss> loss = lost.isEmpty() ? before.loss() : Optional.of(lose(lost));
        return new WindowsNotes(
                WindowsClusters.nameOf(host),
                before.incarnation(),
                kept,
                loss.map(known -> followed(known, known.isNodeOut())),
                new AwayRoles(view, windows).of(host, kept),
                before.isEmptied(),
                before.bootId(),
                !kept.isEmpty() && (before.isIsolated() || state == WindowsNodeState.ISOLATED),
                !kept.isEmpty() && before.isCoordinator());
    }

    /**
     * Windows waits minutes for an isolated node, which joins again with its guests if it has only lost its network. A guest
     * that is gone without having stopped may have migrated after that, before a poll has shown the node back.
     */
    private boolean mayRunUnheard(NotedRole role, WindowsNodeState state) {
        boolean isAwaited =
                state == WindowsNodeState.ISOLATED || (before.isIsolated() && state == WindowsNodeState.JOINING);
        boolean isUnseen =
                !NodeStates.isHeard(host, view.now()) || host.guest(role.vm()).isEmpty();
        return isAwaited && isUnseen && !isAtRest(role);
    }

    private boolean hasRebootedInIsolation() {
        return before.isIsolated()
                && !before.bootId().isEmpty()
                && !bootId().isEmpty()
                && !bootId().equals(before.bootId());
    }

    private String bootId() {
        return host.live().map(LiveNode::bootId).orElse("");
    }

    private boolean isAtRest(NotedRole role) {
        return windows.role(role, host)
                .filter(found -> found.state().isAtRest())
                .isPresent();
    }

    /**
     * The host has not seen the guest stop, and Windows has not given the role up. A host that shuts down may be gone before
     * it can report that its last role has left.
     */
    private boolean isLeavingLive(NotedRole role, WindowsNodeState state) {
        boolean isEmptiedByWindows = host.record().mode() == NodeMode.LEAVING
                || (state == WindowsNodeState.QUARANTINED && NodeStates.isHeard(host, view.now()));
        return isEmptiedByWindows
                && host.guest(role.vm()).map(GuestReport::isInMemory).orElse(true)
                && !isAtRest(role);
    }

    /**
     * A host may shut down just after its last role has left, and before a poll has shown where that went. And a role that
     * was gone when this coordinator first heard its host may have been live migrated while there was none.
     */
    private boolean hasLeftUnseen(NotedRole role) {
        return host.guest(role.vm()).isEmpty()
                && host.report()
                        .flatMap(NodeReport::windows)
                        .filter(said -> said.cluster().ownState().isPaused()
                                || view.now().isBefore(reportingSince().plus(FIRST_ROUNDS)))
                        .isPresent();
    }

    /**
     * A role that already runs elsewhere may have arrived just before its host failed, if it was being moved. Or its host
     * may have shut down in good order while there was no coordinator.
     */
    private boolean mayHaveArrivedLive(NotedRole role) {
        boolean wasUnobserved = host.heard().isEmpty() && !before.isCoordinator() && !before.isIsolated();
        return runsElsewhere(role) && (wasUnobserved || isBeingMoved(role) || hasLeftAfterIsolation(role));
    }

    /** Returns whether the poll that has found a role on its new node also shows this node back. Other polls may lag. */
    private boolean hasLeftAfterIsolation(NotedRole role) {
        return before.isIsolated()
                && windows.role(role, host)
                        .flatMap(windows::runsOn)
                        .flatMap(owner -> WindowsClusters.answerOf(owner, view))
                        .filter(seen -> seen.roles().stream()
                                .anyMatch(own -> own.group().equals(role.group())))
                        .filter(seen ->
                                !seen.stateOf(WindowsClusters.nameOf(host)).isOut())
                        .isPresent();
    }

    private boolean runsElsewhere(NotedRole role) {
        return isElsewhere(role)
                && windows.role(role, host).flatMap(windows::runsOn).isPresent();
    }

    private boolean isBeingMoved(NotedRole role) {
        return view.operations().values().stream()
                .flatMap(operation -> operation.roles().stream())
                .anyMatch(step -> step.is(StepState.RUNNING)
                        && step.role().equals(role)
                        && step.source().equals(host.id()));
    }

    private Instant reportingSince() {
        return view.findings().reportingSince().getOrDefault(host.id(), view.now());
    }

    private RoleLoss lose(List<NotedRole> lost) {
        String text = "went down: " + host.id()
                + (hasRebootedInIsolation()
                        ? " has rebooted while it was isolated"
                        : " is out of its Windows cluster, which fails the role over");
        lost.forEach(role -> events.add(Reason.of(Severity.WARNING, EventKind.VM_LOST_ITS_HOST, role.vm(), text)
                .on(host.id())));
        RoleLoss soFar = before.loss()
                .filter(RoleLoss::isNodeOut)
                .orElseGet(() -> new RoleLoss(view.now(), true, List.of(), List.of(), Map.of()));
        return new RoleLoss(
                soFar.at(),
                true,
                Stream.concat(soFar.down().stream(), lost.stream()).toList(),
                soFar.back(),
                soFar.backOn());
    }

    private RoleLoss followed(RoleLoss loss, boolean isNodeOut) {
        List<NotedRole> down = new ArrayList<>();
        List<NotedRole> back = new ArrayList<>(loss.back());
        Map<String, NodeId> backOn = new TreeMap<>(loss.backOn());
        for (NotedRole role : loss.down()) {
            Optional<NodeId> target =
                    windows.role(role, host).flatMap(windows::runsOn).map(NodeView::id);
            boolean runsBeyondAgents = windows.role(role, host)
                    .filter(found -> found.state() == RoleState.ONLINE && windows.isBeyondAgents(found))
                    .isPresent();
            (target.isPresent() || runsBeyondAgents ? back : down).add(role);
            target.ifPresent(node -> backOn.put(role.group(), node));
            target.ifPresent(node -> events.add(Reason.of(
                            Severity.INFO,
                            EventKind.VM_WORKS_AGAIN,
                            role.vm(),
                            "was restarted on " + node + " by its Windows cluster")
                    .on(node)));
        }
        return new RoleLoss(loss.at(), isNodeOut, down, back, backOn);
    }

    /** No lease covers a role, so it may run on a host that is fenced. */
    private boolean isRunningHere(NotedRole role) {
        return NodeStates.isHeard(host, view.now())
                && host.guest(role.vm())
                        .filter(guest -> guest.state() == GuestState.RUNNING)
                        .isPresent();
    }

    /** Hosts poll their guests more often than their Windows cluster, which may go on naming the old node for seconds. */
    private boolean hasArrivedElsewhere(NotedRole role) {
        return host.guest(role.vm()).isEmpty()
                && Reports.runsOn(view, role.vm(), Optional.of(host.id())).isPresent();
    }

    private boolean isElsewhere(NotedRole noted) {
        return windows.role(noted, host)
                .filter(role -> !role.owner().equalsIgnoreCase(WindowsClusters.nameOf(host)))
                .isPresent();
    }
}
