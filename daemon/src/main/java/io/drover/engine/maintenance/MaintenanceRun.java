package io.drover.engine.maintenance;

import io.drover.model.Maintenance;
import io.drover.model.OperationId;
import java.util.Optional;

/**
 * All that the leader of a run remembers between two steps. Immutable.
 *
 * @param record as it was stored last
 * @param waitingSinceNanos when the present wait began, on the clock of the {@link MaintenanceFacts}
 * @param ownDrain the last drain that this leader has followed
 */
public record MaintenanceRun(
        MaintenanceTerms terms,
        Maintenance record,
        Turn turn,
        Optional<Long> waitingSinceNanos,
        Optional<OperationId> ownDrain) {
    /** Takes up a new or an interrupted run, whose stored record names the leader as its runner. */
    public static MaintenanceRun of(MaintenanceTerms terms, Maintenance record) {
        return new MaintenanceRun(terms, record, Turn.Storing.of(record), Optional.empty(), Optional.empty());
    }

    MaintenanceRun at(Turn next) {
        return new MaintenanceRun(terms, record, next, Optional.empty(), ownDrain);
    }

    MaintenanceRun stored(Maintenance stored) {
        return new MaintenanceRun(terms, stored, turn, waitingSinceNanos, ownDrain);
    }

    MaintenanceRun waitingSince(long nanos) {
        return new MaintenanceRun(terms, record, turn, Optional.of(nanos), ownDrain);
    }

    MaintenanceRun following(OperationId drain) {
        return new MaintenanceRun(terms, record, turn, waitingSinceNanos, Optional.of(drain));
    }
}
