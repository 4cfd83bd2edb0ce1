package io.drover.metrics;

import io.drover.coordination.CommitOutcome;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.migration.RefusalCause;
import io.drover.model.NodeId;
import io.drover.model.node.LeaseAction;
import io.drover.model.node.RenewalOutcome;
import io.drover.model.vm.MigrationResult;
import io.drover.node.port.NodeObserver;
import java.time.Duration;

/** Records a node's activity as metrics. */
public final class NodeMeter implements NodeObserver {
    private final DroverMetrics metrics;
    private final FailoverTimes failovers;

    public NodeMeter(DroverMetrics metrics) {
        this.metrics = metrics;
        this.failovers = new FailoverTimes(metrics.fencing());
    }

    @Override
    public void elected(long epoch) {
        failovers.begin();
        metrics.electionWon(epoch);
    }

    @Override
    public void resigned() {
        metrics.electionLost();
    }

    @Override
    public void decided(ClusterView view, Duration took) {
        metrics.decisionTook(took);
        failovers.poll(view);
    }

    @Override
    public void committed(CommitOutcome outcome, Duration took) {
        metrics.committed(outcome, took);
    }

    @Override
    public void voterAsked(NodeId voter, RenewalOutcome answer) {
        metrics.lease().asked(voter.value(), answer);
    }

    @Override
    public void leaseRenewed(Duration before) {
        metrics.lease().renewed(before);
    }

    @Override
    public void did(LeaseAction deed) {
        metrics.lease().did(deed);
    }

    @Override
    public void moveEnded(MigrationResult result) {
        metrics.migrationEnded(result.outcome(), result.blackout(), result.duration(), result.bytes());
    }

    @Override
    public void guestRefused(RefusalCause cause) {
        metrics.refused(cause);
    }
}
