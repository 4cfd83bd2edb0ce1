package io.drover.engine.update;

import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateTerms;
import io.drover.model.update.UpdateWait;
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
public record RollingUpdateRun(
        RollingUpdateTerms terms,
        RollingUpdate record,
        RollingUpdateStep last,
        int failedCalls,
        Optional<Waiting> waiting,
        Optional<String> refusal,
        Optional<Turn> turn)
        implements RollingUpdateRunBuilder.With {

    /**
     * The current wait.
     *
     * @param sinceNanos on the clock of the {@link RollingUpdateFacts}
     * @param reported the reason that the operator was told last, without its figures; empty if none
     */
    public record Waiting(UpdateWait kind, long sinceNanos, String reported) {}

    /** Takes up a new or an interrupted run, whose stored record names the leader as its runner. */
    public static RollingUpdateRun of(RollingUpdateTerms terms, RollingUpdate record) {
        return new RollingUpdateRun(
                terms, record, new RollingUpdateStep.Wait(), 0, Optional.empty(), Optional.empty(), Optional.empty());
    }
}
