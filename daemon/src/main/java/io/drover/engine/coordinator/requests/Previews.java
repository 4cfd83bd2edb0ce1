package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.automatic.RuleRepair;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.Starts;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Losses;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.text.Summaries;
import io.drover.model.update.DrainPolicy;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns the verdict on a request into its preview: nothing is stored, and what would follow is told too. Pure. */
final class Previews {
    private Previews() {}

    static Verdict of(ClusterView before, Request request, Verdict verdict) {
        if (verdict instanceof Verdict.ForNextCoordinator next) {
            return of(before, request, next.then());
        } else if (verdict instanceof Verdict.Refused refused && refused.plan().isPresent()) {
            return new Verdict.Planned(refused.plan().get());
        }
        return verdict instanceof Verdict.Accepted accepted
                        && !accepted.proposal().puts().isEmpty()
                ? of(before, request, accepted)
                : verdict;
    }

    private static Verdict of(ClusterView before, Request request, Verdict.Accepted accepted) {
        ClusterView after = accepted.proposal().appliedTo(before);
        Plan plan = accepted.plan();
        List<String> effects = new ArrayList<>(accepted.effects());
        effects.addAll(Losses.between(before, after));
        if (request instanceof Request.StartRollingUpdate || request instanceof Request.ResumeRollingUpdate) {
            Verdict.Planned update = UpdatePreview.of(before, after.settings());
            plan = update.plan();
            effects.addAll(update.effects());
        }
        if (request instanceof Request.Resume resume) {
            plan = plan.withFurtherNotes(startedBy(resume.node(), before, after));
        } else if (request instanceof Request.Evacuate && !plan.roles().isEmpty()) {
            plan = plan.withFurtherNotes(
                    List.of(
                            "a healthy node is resumed in its Windows cluster once it is empty, so roles may return at once; to keep it empty, drain it"));
        }
        if (!before.settings().rules().containsAll(after.settings().rules())) {
            effects.addAll(Verdict.sentences(repairs(after).toList()));
        }
        return new Verdict.Planned(plan, effects);
    }

    /** Names the VMs that are down, and start because a host returns to service. */
    private static List<String> startedBy(NodeId host, ClusterView before, ClusterView after) {
        Round without = new Round(before);
        Round with = new Round(after);
        Starts.whatShouldRun(without);
        Starts.whatShouldRun(with);
        List<VmId> started = before.vms().values().stream()
                .filter(vm -> (vm.isParked() && vm.phase().node().equals(Optional.of(host)))
                        || (isStopped(without, vm) && !isStopped(with, vm)))
                .map(VmRecord::id)
                .toList();
        return started.isEmpty() ? List.of() : List.of("the resume starts " + Summaries.names(started));
    }

    private static boolean isStopped(Round round, VmRecord vm) {
        return round.vm(vm.id())
                .filter(now -> now.phase() instanceof Phase.Stopped)
                .isPresent();
    }

    /** Attaches the plan whose obstacle a refusal names. */
    static Verdict showing(Plan plan, Verdict refusal) {
        return new Verdict.Refused(((Verdict.Refused) refusal).problem(), Optional.of(plan));
    }

    /** Returns what an update's drain would do now. Empty if it would be refused. */
    static Optional<Plan> ofDrain(ClusterView view, NodeId host, DrainPolicy policy) {
        Request.Context dryRun = new Request.Context(Operation.SELF, "", true, "");
        Request drain = new Request.Drain(
                dryRun, host, Optional.empty(), Optional.empty(), policy, Request.Drain.Asker.UPDATE_AHEAD);
        return Intake.answer(view, drain) instanceof Verdict.Planned planned
                ? Optional.of(planned.plan())
                : Optional.empty();
    }

    /** Tells the first moves that new rules would begin. */
    private static Stream<Reason> repairs(ClusterView after) {
        Round round = new Round(after);
        RuleRepair.advance(round);
        return round.together(Optional.empty()).puts().stream()
                .flatMap(put -> put instanceof Proposal.Put.Op begun ? Stream.of(begun.next()) : Stream.empty())
                .flatMap(move -> move.steps().stream()
                        .map(step -> Reason.of(
                                Severity.INFO,
                                EventKind.MIGRATION,
                                step.vm(),
                                "would then move live"
                                        + step.target()
                                                .or(move::target)
                                                .map(node -> " to " + node)
                                                .orElse(""))));
    }
}
