package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.model.operation.Operation;
import io.drover.model.update.RollingUpdateOrder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks an operator's request against the cluster view, and returns its effect or why it is refused. */
public final class Intake {
    private Intake() {}

    /** Answers one request. A dry run is decided like any other, and {@link Previews} then discards its changes. */
    public static Verdict answer(ClusterView view, Request request) {
        if (!request.context().dryRun()) {
            return new Offers(view).of(decide(view, request));
        }
        ClusterView prepared = AwaitedReports.asIfListed(view, request);
        return new Offers(view).of(Previews.of(prepared, request, decide(prepared, request)));
    }

    static Verdict decide(ClusterView view, Request request) {
        Optional<Operation> same = repeated(view, request);
        if (same.isPresent()) {
            return new Verdict.Accepted(
                    new Proposal(Optional.empty(), List.of(), List.of()), same.map(Operation::id), Plan.EMPTY);
        }
        return switch (request) {
            case Request.Drain drain -> NodeRequests.drain(view, drain);
            case Request.Resume resume -> NodeRequests.resume(view, resume);
            case Request.Evacuate evacuate -> NodeRequests.evacuate(view, evacuate);
            case Request.Balance balance -> BalanceRequests.balance(view, balance);
            case Request.StopCluster stop -> ClusterStopRequests.stop(view, stop);
            case Request.AddVm add -> VmAdditions.add(view, add);
            case Request.RemoveVm remove -> VmRequests.remove(view, remove);
            case Request.StartVm start -> VmRequests.start(view, start);
            case Request.RestartVm restart -> RestartRequests.restart(view, restart);
            case Request.StopVm stop -> VmRequests.stop(view, stop);
            case Request.KeepVm keep -> KeepRequests.keep(view, keep);
            case Request.FailOverReplicas replicas -> ReplicaRequests.answer(view, replicas);
            case Request.MigrateVm migrate ->
                RoleRequests.migrate(view, migrate).orElseGet(() -> MigrateRequests.migrate(view, migrate));
            case Request.SetVm set -> VmSettings.set(view, set);
            case Request.Configure configure -> SettingRequests.configure(view, configure);
            case Request.SetRollingUpdate set -> RollingUpdateRequests.set(view, set);
            case Request.TryTerminalRun run -> UpdatePreview.ofTerminal(view, run);
            case Request.RunnerLives lives -> RollingUpdateRequests.hear(view, lives);
            case Request.OfferCommand offer -> RollingUpdateRequests.offer(view, offer);
            case Request.EndTerminalRun end -> RollingUpdateRequests.end(view, end);
            case Request.NoteRollingUpdate note -> RollingUpdateRequests.note(view, note);
            case Request.StartRollingUpdate start -> RollingUpdateOrders.start(view, start);
            case Request.ResumeRollingUpdate resume -> RollingUpdateOrders.resume(view, resume);
            case Request.ResumeFailover arm -> FailoverSuspension.arm(view, arm);
            case Request.SuspendFailover disarm -> FailoverSuspension.disarm(view, disarm);
            case Request.CancelVm cancel ->
                RoleRequests.cancel(view, cancel).orElseGet(() -> CancelRequests.vm(view, cancel));
            case Request.CancelOperation cancel -> CancelRequests.operation(view, cancel);
            case Request.Fence fence -> FencingRequests.fence(view, fence);
            case Request.ConfirmDead confirm -> FencingRequests.confirmDead(view, confirm);
            case Request.ClearQuarantine clear -> FencingRequests.clearQuarantine(view, clear);
            case Request.ClearFaults clear -> NodeRequests.clearFaults(view, clear);
            case Request.DismissMissedUpdates dismiss -> MissedUpdates.dismiss(view, dismiss);
            case Request.RemoveNode remove -> MembershipRequests.remove(view, remove);
            case Request.AddVoter add -> MembershipRequests.addVoter(view, add);
            case Request.RemoveVoter remove -> MembershipRequests.removeVoter(view, remove);
            case Request.ForceQuorum force -> QuorumForcing.force(view, force);
            case Request.CommitUpgrade _ -> Upgrades.commit(view);
        };
    }

    /** Returns whether the request with this ID, or one VM's part of it, has begun an operation or a rolling update. */
    public static boolean hasBegun(ClusterView view, String requestId) {
        Stream<String> begun = Stream.concat(
                view.operations().values().stream().map(Operation::requestId),
                new RollingUpdateState(view).lead().order().map(RollingUpdateOrder::requestId).stream());
        return !requestId.isEmpty() && begun.anyMatch(id -> id.equals(requestId) || id.startsWith(requestId + "/"));
    }

    /** Returns the operation created by an earlier copy of this request, whose response may have been lost. */
    private static Optional<Operation> repeated(ClusterView view, Request request) {
        String id = request.context().requestId();
        return view.operations().values().stream()
                .filter(operation -> !id.isEmpty() && operation.requestId().equals(id))
                .findFirst();
    }
}
