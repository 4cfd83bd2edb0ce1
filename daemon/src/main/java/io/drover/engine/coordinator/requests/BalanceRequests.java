package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.automatic.BalancePlanner;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.Purpose;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.BalanceMode;
import java.util.Optional;

/** Handles requests to even out memory use. */
final class BalanceRequests {
    private BalanceRequests() {}

    static Verdict balance(ClusterView view, Request.Balance request) {
        String what = "the cluster is not balanced";
        if (view.settings().placement().balance() == BalanceMode.OFF) {
            return Verdicts.refused(
                    what, "placement.balance is off", Remedy.of(Action.set("placement.balance", "manual")));
        }
        if (NodeStates.isSettling(view)) {
            return Verdicts.refused(
                    what,
                    "the new coordinator is still waiting for reports from some nodes",
                    "try again in a few seconds");
        }
        Round round = new Round(view);
        Optional<Operation> busy = round.running().stream()
                .filter(operation -> operation.kind() != OperationKind.START && operation.kind() != OperationKind.STOP)
                .findFirst();
        if (busy.isPresent()) {
            return Verdicts.refused(
                    what,
                    "operation " + busy.get().id() + " moves VMs, so memory use is about to change",
                    Remedy.of(
                            "wait for it to finish",
                            ActionKind.WATCH_OPERATION,
                            busy.get().id()));
        }
        Plan plan = BalancePlanner.plan(round);
        Request.Context context = request.context();
        if (plan.moves().isEmpty()) {
            return new Verdict.Planned(plan);
        }
        Operation operation = BalancePlanner.begin(
                round, plan, Purpose.REQUEST, context.actor(), context.reason(), context.requestId());
        return Verdicts.accepted(round, operation, plan);
    }
}
