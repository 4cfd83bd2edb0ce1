package io.drover.engine.maintenance;

import io.drover.model.maintenance.Maintenance;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * What the leader of a rolling update remembers between two steps. The next leader does not need any of it. Immutable.
 *
 * @param record the stored progress, as last seen
 * @param last the step that was decided last
 * @param failedCalls how many changes in a row the cluster has refused or not answered
 * @param refusal why the Windows cluster refused to pause the host when its drain was last followed
 * @param turn empty until the leader has seen the cluster
 */
@RecordBuilder
public record MaintenanceRun(
        MaintenanceTerms terms,
        Maintenance record,
        MaintenanceStep last,
        int failedCalls,
        Optional<Waiting> waiting,
        Optional<String> refusal,
        Optional<Turn> turn)
        implements MaintenanceRunBuilder.With {

    /**
     * The current wait.
     *
     * @param sinceNanos on the clock of the {@link MaintenanceFacts}
     * @param reported the reason that the operator was told last, without its figures; empty if none
     */
    public record Waiting(Holdup.Kind kind, long sinceNanos, String reported) {}

    /** Takes up a new or an interrupted run, whose stored record names the leader as its runner. */
    public static MaintenanceRun of(MaintenanceTerms terms, Maintenance record) {
        return new MaintenanceRun(
                terms, record, new MaintenanceStep.Wait(), 0, Optional.empty(), Optional.empty(), Optional.empty());
    }
}
