package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.CopyChoices;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.CopyStates;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.CopyReport;
import io.drover.model.text.Summaries;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Handles an operator's choice between a VM and a conflicting copy. It changes only the record. */
final class KeepRequests {
    private KeepRequests() {}

    static Verdict keep(ClusterView view, Request.KeepVm request) {
        return unknownName(view, request)
                .orElseGet(() -> choose(view, view.vm(request.vm()).orElseThrow(), request));
    }

    /** Returns the only refusals that hold whatever the operator does with the copies first. */
    static Optional<Verdict> unknownName(ClusterView view, Request.KeepVm request) {
        VmRecord vm = view.vms().get(request.vm());
        if (vm == null) {
            return Optional.of(Verdicts.unknownVm(view, request.vm()));
        }
        NodeId node = request.node();
        return vm.copyOn(node).isEmpty()
                        && view.node(node).isEmpty()
                        && !vm.phase().node().equals(Optional.of(node))
                ? Optional.of(Verdicts.unknownNode(view, node))
                : Optional.empty();
    }

    private static Verdict choose(ClusterView view, VmRecord vm, Request.KeepVm request) {
        boolean isCopy = vm.copyOn(request.node()).isPresent();
        String what = "VM '" + vm.id() + "' is not kept on " + request.node();
        if (vm.conflictingHosts().isEmpty() && vm.otherCopies().stream().noneMatch(OtherCopy::isRejected)) {
            return Verdicts.refused(what, "it has no conflicting copy", Remedy.of(ActionKind.SHOW_VM, vm.id()));
        }
        return isCopy ? keepCopy(view, vm, request, what) : keepOriginal(view, vm, request, what);
    }

    /** If no host has the original registered, any host without a copy stands for it. */
    private static Verdict keepOriginal(ClusterView view, VmRecord vm, Request.KeepVm request, String what) {
        Optional<NodeId> home = vm.phase().node().filter(node -> vm.copyOn(node).isEmpty());
        if (home.isPresent() && !home.get().equals(request.node())) {
            return Verdicts.refused(
                    what,
                    "that host has no copy of it",
                    "name " + home.get() + " for the original, or the host of a copy: "
                            + Summaries.names(vm.otherCopies().stream()
                                    .map(OtherCopy::node)
                                    .toList()));
        }
        Round round = new Round(view);
        if (!vm.conflictingHosts().isEmpty()) {
            VmRecord next = CopyChoices.withoutConflicts(vm, view.now());
            round.put(next, effects(view, vm, next, request, "remains the original, and may start again"));
        }
        return accepted(round);
    }

    private static Verdict keepCopy(ClusterView view, VmRecord vm, Request.KeepVm request, String what) {
        Optional<CopyReport> report = CopyStates.report(view, vm, request.node())
                .filter(copy -> !copy.definition().isEmpty());
        if (report.isEmpty()) {
            return Verdicts.refused(
                    what, "that host is not reporting its copy", "start the host and its agent, and try again");
        } else if (!report.get().canTakeOver()) {
            return Verdicts.refused(
                    what, "its replica there has not been failed over", "run Start-VMFailover on that host first");
        } else if (vm.phase() instanceof Phase.Migrating || vm.storageMove().isPresent()) {
            return Verdicts.refused(
                    what,
                    "the original is being moved",
                    Remedy.of("wait for the move").or(Remedy.of("cancel it", ActionKind.CANCEL_MOVE, vm.id())));
        }
        Round round = new Round(view);
        VmRecord next = CopyChoices.replacedByCopy(view, vm, request.node());
        round.put(
                next,
                Set.of(request.node()),
                effects(
                        view,
                        vm,
                        next,
                        request,
                        "is now the copy on " + request.node() + ", at "
                                + next.spec().definition()));
        return accepted(round);
    }

    private static Reason[] effects(
            ClusterView view, VmRecord before, VmRecord after, Request.KeepVm request, String choice) {
        List<String> texts = new ArrayList<>(List.of(choice + Verdicts.because(request.context())));
        if (after.spec().protectionLevel() != before.spec().protectionLevel()) {
            texts.add("is migration only, because a replica cannot be highly available until replication is"
                    + " reversed or removed");
        }
        for (OtherCopy copy : after.otherCopies()) {
            if (copy.isRejected() && !before.otherCopies().contains(copy)) {
                boolean runs = Reports.isRunningOn(view, before.id(), copy.node())
                        || CopyStates.report(view, before, copy.node())
                                .filter(CopyReport::isRunning)
                                .isPresent();
                texts.add(
                        "leaves a rejected copy on " + copy.node()
                                + (runs
                                        ? ", which is still running: turn it off, or both will run"
                                        : ": delete it, or make sure that it is off and that its automatic start action is Nothing"));
            }
        }
        return texts.stream()
                .map(text -> Reason.of(Severity.INFO, EventKind.VM, after.id(), text)
                        .by(request.context().actor()))
                .toArray(Reason[]::new);
    }

    private static Verdict accepted(Round round) {
        return new Verdict.Accepted(round.together(Optional.empty()), Optional.empty(), Plan.EMPTY);
    }
}
