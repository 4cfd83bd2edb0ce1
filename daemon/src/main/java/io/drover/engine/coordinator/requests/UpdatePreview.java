package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.automatic.HostTrials;
import io.drover.engine.coordinator.scheduling.targets.LeavingSteps;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.RoleObstacles;
import io.drover.model.problem.WindowsFaults;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.text.Summaries;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Immovable;
import io.drover.model.vm.MoveKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells what a rolling update would install, which guests it would stop, and what would hold it up. Pure. */
final class UpdatePreview {
    private UpdatePreview() {}

    /** Previews the run that a request has stored in the settings. The obstacles become the plan's notes. */
    static Verdict.Planned of(ClusterView view, ClusterSettings ordered) {
        List<NodeId> hosts = ordered.rollingUpdateRun().orElseThrow().pending();
        DrainPolicy policy = ordered.openOrder().orElseThrow().policy();
        WindowsClusters windows = new WindowsClusters(view);
        List<Reason> effects = new ArrayList<>(PendingPreview.of(view, hosts).toList());
        List<String> obstacles = new ArrayList<>();
        List<Obstacle> forSettings = new ArrayList<>();
        GateRefusals.gate(view)
                .awaitedUpgrade()
                .ifPresent(why -> obstacles.add("the update would wait, because " + why));
        for (NodeId host : hosts) {
            unprovable(view, host, policy).ifPresent(effects::add);
            view.node(host)
                    .flatMap(node -> new WindowsHost(view, windows, node).updateHoldup())
                    .ifPresent(why -> obstacles.add(host + ": its update would wait, because " + why));
            Previews.ofDrain(view, host, policy).ifPresent(drain -> {
                effects.addAll(downtime(view, host, policy, drain).toList());
                Obstacles.vmsByReason(drain.doubts().stream()
                                .filter(doubt -> doubt.kind() != ObstacleKind.BUSY)
                                .toList())
                        .forEach((why, vms) -> obstacles.add(host + ": " + Summaries.names(vms) + " may stay: " + why));
                drain.doubts().stream()
                        .filter(doubt -> doubt.kind() == ObstacleKind.BUSY)
                        .forEach(doubt -> effects.add(Reason.of(
                                Severity.INFO,
                                EventKind.VM,
                                doubt.vm().orElseThrow(),
                                "could not leave " + host + " at once: " + doubt.why())));
                drain.blocked().stream()
                        .filter(each -> each.remedy()
                                .actions()
                                .anyMatch(RoleObstacles.permitStop(each.vm().orElseThrow())::equals))
                        .forEach(forSettings::add);
                drain.blocked()
                        .forEach(each ->
                                obstacles.add(host + ": " + each.vm().orElseThrow() + " would stay: " + each.why()));
            });
        }
        List<String> sentences = new ArrayList<>(Verdict.sentences(effects));
        WindowsFaults.notPatched(WindowsClusters.withoutAgent(view)).ifPresent(sentences::add);
        return new Verdict.Planned(Plan.EMPTY.withNotes(obstacles).withBlocked(forSettings), sentences);
    }

    /** Previews a run from a terminal, which tries the drains by itself. */
    static Verdict ofTerminal(ClusterView view, Request.TryTerminalRun request) {
        Verdict stored =
                RollingUpdateRequests.set(view, new Request.SetRollingUpdate(request.context(), request.next()));
        return stored instanceof Verdict.Refused
                ? stored
                : new Verdict.Planned(
                        Plan.EMPTY,
                        Verdict.sentences(request.next().pending().stream()
                                .flatMap(host -> unprovable(view, host, request.policy()).stream())
                                .toList()));
    }

    private static Optional<Reason> unprovable(ClusterView view, NodeId host, DrainPolicy policy) {
        return view.node(host)
                .flatMap(node -> HostTrials.whyUnprovable(view, node, policy))
                .map(why -> Reason.of(
                        Severity.WARNING,
                        EventKind.MAINTENANCE,
                        host,
                        "would stay unproven, which stops the update, because " + why));
    }

    /** Returns what happens to each guest that stops in a host's turn. None does if the host cannot be drained. */
    private static Stream<Reason> downtime(ClusterView view, NodeId host, DrainPolicy policy, Plan drain) {
        if (!drain.blocked().isEmpty()) {
            return Stream.empty();
        }
        Round round = new Round(view);
        List<Plan.Move> moves = drain.moves();
        Set<VmId> moving = moves.stream().map(Plan.Move::vm).collect(Collectors.toSet());
        Stream<Reason> restarted = moves.stream()
                .filter(move -> move.kind() != MoveKind.LIVE)
                .map(move -> stop(
                        move.vm(),
                        "restarts on " + move.target() + " if " + host + " reboots, and again when it returns"));
        Stream<Reason> kept = view.vms().placedOn(host).stream()
                .filter(vm -> !moving.contains(vm.id()) && !vm.spec().isWatched() && !Reports.isKeptSaved(view, vm))
                .map(vm -> LeavingSteps.isPausedAndSavable(round, vm)
                        ? stop(vm.id(), Immovable.PAUSED_IS_SAVED)
                        : staying(vm.id(), host, policy.immovable()));
        Stream<Reason> others = OtherVms.left(view, host).stream()
                .map(other -> staying(other.vm().orElseThrow(), host, Immovable.RUN));
        Stream<Reason> roles = drain.roles().stream()
                .filter(Plan.RoleMove::stopsGuest)
                .map(move -> stop(
                        move.step().step().vm(),
                        (move.kind().equals(Optional.of(MoveKind.QUICK)) ? "is saved" : "is stopped")
                                + " by Windows when " + host + " is drained, and goes on elsewhere"));
        Set<String> leaving =
                drain.roles().stream().map(move -> move.step().group()).collect(Collectors.toSet());
        Stream<Reason> pinned = view.node(host).flatMap(node -> WindowsClusters.answerOf(node, view)).stream()
                .flatMap(cluster -> cluster.roles().stream())
                .filter(role -> !role.state().isAtRest() && !leaving.contains(role.group()))
                .map(role -> staying(role.vm(), host, policy.immovable()));
        return Stream.of(restarted, roles, kept, pinned, others).flatMap(Function.identity());
    }

    private static Reason staying(VmId vm, NodeId host, Immovable immovable) {
        String outcome = switch (immovable) {
            case FAIL, RUN -> "stops with its host";
            case SAVE -> "is saved";
            case SHUT_DOWN -> "is shut down";
        };
        return stop(vm, outcome + " if " + host + " reboots");
    }

    private static Reason stop(VmId vm, String text) {
        return Reason.of(Severity.WARNING, EventKind.VM, vm, text);
    }
}
