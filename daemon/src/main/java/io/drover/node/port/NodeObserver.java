package io.drover.node.port;

import io.drover.coordination.CommitOutcome;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.migration.RefusalCause;
import io.drover.model.LeaseAction;
import io.drover.model.MigrationResult;
import io.drover.model.NodeId;
import io.drover.model.RenewalOutcome;
import java.time.Duration;

/** Is told what a node does, to measure it. On the node's loops: it must not block. By itself it does nothing. */
public interface NodeObserver {

    /** This node leads from now on. */
    default void elected(long epoch) {}

    /** It leads no more. */
    default void resigned() {}

    /** A round of decisions has been made by a view. */
    default void decided(ClusterView view, Duration took) {}

    /** A coordinator's transaction has come to an end. */
    default void committed(CommitOutcome outcome, Duration took) {}

    /** A voter was asked for a promise. */
    default void voterAsked(NodeId voter, RenewalOutcome answer) {}

    /**
     * A majority has renewed the lease.
     *
     * @param before what was left of it until then; negative if it had ended
     */
    default void leaseRenewed(Duration before) {}

    /** A guest was paused, resumed or turned off because of the lease. */
    default void did(LeaseAction deed) {}

    /** A move away from this node has ended. */
    default void moveEnded(MigrationResult result) {}

    /** This node has refused a guest. */
    default void guestRefused(RefusalCause cause) {}
}
