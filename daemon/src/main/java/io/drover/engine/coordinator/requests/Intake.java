package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.operation.Operation;
import java.util.List;
import java.util.Optional;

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
        if (request instanceof Request.Drain drain) {
            return NodeRequests.drain(view, drain);
        } else if (request instanceof Request.Resume resume) {
            return NodeRequests.resume(view, resume);
        } else if (request instanceof Request.Evacuate evacuate) {
            return NodeRequests.evacuate(view, evacuate);
        } else if (request instanceof Request.Balance balance) {
            return BalanceRequests.balance(view, balance);
        } else if (request instanceof Request.StopCluster stop) {
            return ClusterStopRequests.stop(view, stop);
        } else if (request instanceof Request.AddVm add) {
            return VmAdditions.add(view, add);
        } else if (request instanceof Request.RemoveVm remove) {
            return VmRequests.remove(view, remove);
        } else if (request instanceof Request.StartVm start) {
            return VmRequests.start(view, start);
        } else if (request instanceof Request.RestartVm restart) {
            return RestartRequests.restart(view, restart);
        } else if (request instanceof Request.StopVm stop) {
            return VmRequests.stop(view, stop);
        } else if (request instanceof Request.KeepVm keep) {
            return KeepRequests.keep(view, keep);
        } else if (request instanceof Request.FailOverReplicas replicas) {
            return ReplicaRequests.answer(view, replicas);
        } else if (request instanceof Request.MigrateVm migrate) {
            return RoleRequests.migrate(view, migrate).orElseGet(() -> MigrateRequests.migrate(view, migrate));
        } else if (request instanceof Request.SetVm set) {
            return VmSettings.set(view, set);
        } else if (request instanceof Request.Configure configure) {
            return SettingRequests.configure(view, configure);
        } else if (request instanceof Request.SetRollingUpdate set) {
            return RollingUpdateRequests.set(view, set);
        } else if (request instanceof Request.RunnerLives lives) {
            return RollingUpdateRequests.hear(view, lives);
        } else if (request instanceof Request.NoteRollingUpdate note) {
            return RollingUpdateRequests.note(view, note);
        } else if (request instanceof Request.StartRollingUpdate start) {
            return RollingUpdateOrders.start(view, start);
        } else if (request instanceof Request.ResumeRollingUpdate resume) {
            return RollingUpdateOrders.resume(view, resume);
        } else if (request instanceof Request.ResumeFailover arm) {
            return FailoverSuspension.arm(view, arm);
        } else if (request instanceof Request.SuspendFailover disarm) {
            return FailoverSuspension.disarm(view, disarm);
        } else if (request instanceof Request.CancelVm cancel) {
            return RoleRequests.cancel(view, cancel).orElseGet(() -> CancelRequests.vm(view, cancel));
        } else if (request instanceof Request.CancelOperation cancel) {
            return CancelRequests.operation(view, cancel);
        }
        return membership(view, request);
    }

    private static Verdict membership(ClusterView view, Request request) {
        if (request instanceof Request.Fence fence) {
            return FencingRequests.fence(view, fence);
        } else if (request instanceof Request.ConfirmDead confirm) {
            return FencingRequests.confirmDead(view, confirm);
        } else if (request instanceof Request.ClearQuarantine clear) {
            return FencingRequests.clearQuarantine(view, clear);
        } else if (request instanceof Request.ClearFaults clear) {
            return NodeRequests.clearFaults(view, clear);
        } else if (request instanceof Request.DismissMissedUpdates dismiss) {
            return MissedUpdates.dismiss(view, dismiss);
        } else if (request instanceof Request.RemoveNode remove) {
            return MembershipRequests.remove(view, remove);
        } else if (request instanceof Request.AddVoter add) {
            return MembershipRequests.addVoter(view, add);
        } else if (request instanceof Request.RemoveVoter remove) {
            return MembershipRequests.removeVoter(view, remove);
        } else if (request instanceof Request.ForceQuorum force) {
            return QuorumForcing.force(view, force);
        } else if (request instanceof Request.CommitUpgrade) {
            return Upgrades.commit(view);
        }
        throw new AssertionError("unhandled request: " + request);
    }

    /** Returns the operation created by an earlier copy of this request, whose response may have been lost. */
    private static Optional<Operation> repeated(ClusterView view, Request request) {
        String id = request.context().requestId();
        return view.operations().values().stream()
                .filter(operation -> !id.isEmpty() && operation.requestId().equals(id))
                .findFirst();
    }
}
