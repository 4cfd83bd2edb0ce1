package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.maintenance.DrainPolicy;
import io.drover.model.maintenance.Immovable;
import io.drover.model.vm.MoveKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the guests that a rolling update would stop, for its preview. Pure. */
final class UpdateDowntime {
    private UpdateDowntime() {}

    /** Returns what happens to each guest that stops in a host's turn. None does if the host cannot be drained. */
    static Stream<Reason> of(ClusterView view, Request.Context dryRun, NodeId host, DrainPolicy policy) {
        Request.Drain drain = new Request.Drain(dryRun, host, Optional.empty(), Optional.empty(), policy);
        if (!(NodeRequests.drain(view, drain) instanceof Verdict.Planned planned)
                || !planned.plan().blocked().isEmpty()) {
            return Stream.empty();
        }

        Round round = new Round(view);
        List<Plan.Move> moves = planned.plan().moves();
        Set<VmId> moving = moves.stream().map(Plan.Move::vm).collect(Collectors.toSet());
        Stream<Reason> restarted = moves.stream()
                .filter(move -> move.kind() != MoveKind.LIVE)
                .map(move -> stop(
                        move.vm(),
                        "restarts on " + move.target() + " if " + host + " reboots, and again when it returns"));
        Stream<Reason> kept = view.vms().placedOn(host).stream()
                .filter(vm -> !moving.contains(vm.id()) && !vm.spec().isWatched() && !Reports.isKeptSaved(view, vm))
                .map(vm -> MovePlanner.isPausedAndSavable(round, vm)
                        ? stop(vm.id(), Immovable.PAUSED_IS_SAVED)
                        : staying(vm.id(), host, policy.immovable()));
        Stream<Reason> others = OtherVms.left(view, host).stream()
                .map(other -> staying(other.vm().orElseThrow(), host, Immovable.RUN));
        return Stream.of(restarted, kept, others).flatMap(Function.identity());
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
