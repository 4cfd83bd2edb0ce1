package io.drover.engine.migration;

import io.drover.model.event.Reason;
import java.util.List;

/**
 * The result of handling an event.
 *
 * @param next the new state
 * @param actions the actions to run, in order
 * @param reasons the messages for operators
 * @param <S> the state machine
 */
public record MigrationStep<S>(S next, List<MigrationAction> actions, List<Reason> reasons) {
    public MigrationStep {
        actions = List.copyOf(actions);
        reasons = List.copyOf(reasons);
    }
}
