package io.drover.node.update;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateOrder;
import io.drover.model.update.RollingUpdateTerms;
import java.util.Optional;

/**
 * A rolling update that the coordinator has to lead now. Pure.
 *
 * @param runner who runs its commands: {@link RollingUpdate#CLUSTER} or a terminal
 */
record Mandate(String runner, RollingUpdateOrder order, RollingUpdateTerms terms) {
    /** Returns empty if there is no run, its time has not come, or its terminal is silent or has been told the end. */
    static Optional<Mandate> of(ClusterView view) {
        RollingUpdateState state = new RollingUpdateState(view);
        return view.settings()
                .openOrder()
                .filter(_ -> state.plannedStart().isEmpty())
                .map(order -> new Mandate(RollingUpdate.CLUSTER, order, RollingUpdateTerms.of(order)))
                .or(() -> state.lead()
                        .terminal()
                        .filter(terminal -> terminal.ending().isEmpty() && state.isLed())
                        .map(terminal -> new Mandate(state.run().runner(), terminal.order(), terminal.terms())));
    }

    boolean isOfTerminal() {
        return !runner.equals(RollingUpdate.CLUSTER);
    }
}
