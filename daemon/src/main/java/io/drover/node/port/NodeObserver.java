package io.drover.node.port;

import io.drover.coordination.CommitOutcome;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.migration.RefusalCause;
import io.drover.model.NodeId;
import io.drover.model.node.LeaseAction;
import io.drover.model.node.RenewalOutcome;
import io.drover.model.vm.MigrationResult;
import java.time.Duration;

/** Observes a node for metrics. Methods run on the node's loops and must not block. The defaults do nothing. */
public interface NodeObserver {

    /** Called when this node becomes leader. */
    default void elected(long epoch) {}

    /** Called when this node stops being leader. */
    default void resigned() {}

    /** Called after a round of decisions on a view. */
    default void decided(ClusterView view, Duration took) {}

    /** The coordinator has left out the steps of a round, because nothing was due. {@link #decided} follows. */
    default void skipped(ClusterView view) {}

    /** Called when a coordinator transaction finishes. */
    default void committed(CommitOutcome outcome, Duration took) {}

    /** Called after a voter was asked for a promise. */
    default void voterAsked(NodeId voter, RenewalOutcome answer) {}

    /**
     * Called when a majority renews the lease.
     *
     * @param before the time left before the renewal; negative if the lease had ended
     */
    default void leaseRenewed(Duration before) {}

    /** Called when a guest is paused, resumed or turned off because of the lease. */
    default void did(LeaseAction deed) {}

    /** Called when an outgoing move ends. */
    default void moveEnded(MigrationResult result) {}

    /** Called when this node refuses a guest. */
    default void guestRefused(RefusalCause cause) {}
}
