package io.drover.engine.coordinator;

import io.drover.engine.coordinator.failover.Failover;
import io.drover.engine.coordinator.failover.Fencing;
import io.drover.engine.coordinator.failover.HostIdentities;
import io.drover.engine.coordinator.failover.LeaseChanges;
import io.drover.engine.coordinator.failover.PowerCycles;
import io.drover.engine.coordinator.failover.Quarantine;
import io.drover.engine.coordinator.failover.RoleNotes;
import io.drover.engine.coordinator.failover.SafeMode;
import io.drover.engine.coordinator.failover.UnmanagedGuestNotes;
import io.drover.engine.coordinator.failover.VoterSpread;
import io.drover.engine.coordinator.failover.Voters;
import io.drover.engine.coordinator.health.HostFaults;
import io.drover.engine.coordinator.requests.FailoverSuspension;
import io.drover.engine.coordinator.requests.HostTurns;
import io.drover.engine.coordinator.requests.MissedUpdates;
import io.drover.engine.coordinator.requests.ProtectionUpgrades;
import io.drover.engine.coordinator.requests.QuorumForcing;
import io.drover.engine.coordinator.requests.RoleRecords;
import io.drover.engine.coordinator.requests.TurnReports;
import io.drover.engine.coordinator.requests.Upgrades;
import io.drover.engine.coordinator.round.OperationHistory;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.automatic.AntiAffinityRepair;
import io.drover.engine.coordinator.scheduling.automatic.BalancePlanner;
import io.drover.engine.coordinator.scheduling.automatic.CopyRecords;
import io.drover.engine.coordinator.scheduling.automatic.CutOffVms;
import io.drover.engine.coordinator.scheduling.automatic.Evacuations;
import io.drover.engine.coordinator.scheduling.automatic.Failback;
import io.drover.engine.coordinator.scheduling.automatic.FailedVmRetries;
import io.drover.engine.coordinator.scheduling.automatic.GuestShutdowns;
import io.drover.engine.coordinator.scheduling.automatic.HostTrials;
import io.drover.engine.coordinator.scheduling.automatic.JointPlan;
import io.drover.engine.coordinator.scheduling.automatic.LastOwners;
import io.drover.engine.coordinator.scheduling.automatic.RebootFailback;
import io.drover.engine.coordinator.scheduling.automatic.ReplicaRecords;
import io.drover.engine.coordinator.scheduling.automatic.RuleRepair;
import io.drover.engine.coordinator.scheduling.automatic.ShutdownDrain;
import io.drover.engine.coordinator.scheduling.automatic.Strays;
import io.drover.engine.coordinator.scheduling.automatic.UnheardFailingHosts;
import io.drover.engine.coordinator.scheduling.automatic.UpdatePauses;
import io.drover.engine.coordinator.scheduling.operations.ClusterStop;
import io.drover.engine.coordinator.scheduling.operations.MoveFigures;
import io.drover.engine.coordinator.scheduling.operations.Operations;
import io.drover.engine.coordinator.scheduling.operations.PlannedFailoverStages;
import io.drover.engine.coordinator.scheduling.operations.StopFailures;
import io.drover.engine.coordinator.scheduling.operations.StopRequests;
import io.drover.engine.coordinator.scheduling.operations.StoppedRoles;
import io.drover.engine.coordinator.scheduling.operations.WindowsDrains;
import io.drover.engine.coordinator.scheduling.targets.Starts;
import io.drover.engine.coordinator.status.HostAfterUpdate;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.settings.ClusterSettings;
import java.util.List;

/**
 * Decides what the cluster does next. Level-triggered and stateless: each round examines everything and proposes what
 * is missing, so a round can be lost, repeated or run by another coordinator.
 */
public final class Coordinator {

    private Coordinator() {}

    /**
     * Runs one round. Each phase sees the decisions of the phases before it.
     *
     * @param initial the settings of a new cluster
     * @return the proposals to store, each separately, in the order to try them
     */
    public static List<Proposal> decide(ClusterView view, ClusterSettings initial) {
        Round round = new Round(view);
        // Nothing is decided from records that are outdated, or not yet upgraded.
        if (SafeMode.advance(round) || Upgrades.advance(round, initial)) {
            return round.proposals();
        }
        settleNodes(round);
        settleVmRecords(round);
        advanceOperations(round);
        reactToHosts(round);
        settleStartsAndStops(round);
        improvePlacement(round);
        advanceClusterChanges(round);
        keepRecords(round);
        return round.proposals();
    }

    /**
     * Decides which nodes are fenced, vote or are quarantined. This comes first, because a VM can be taken only from a
     * node that is known to be gone, and given only to a node that is known to be fit.
     */
    private static void settleNodes(Round round) {
        Fencing.advance(round);
        Voters.advance(round);
        VoterSpread.advance(round);
        Quarantine.advance(round);
        PowerCycles.advance(round);
    }

    /**
     * Brings the VMs' records in line with what has happened, and releases the VMs of fenced nodes. This precedes all
     * placement, so that a VM which has lost its host is planned for and started in the same round.
     */
    private static void settleVmRecords(Round round) {
        CopyRecords.advance(round);
        LastOwners.advance(round);
        ReplicaRecords.advance(round);
        Failover.release(round);
        PlannedFailoverStages.advance(round);
        Strays.advance(round);
        GuestShutdowns.advance(round);
        FailedVmRetries.advance(round);
        ProtectionUpgrades.advance(round);
    }

    /**
     * Plans the room for the VMs that must start or leave a node, and takes the next step of each stored operation.
     * This precedes new operations, because an operation is stored before anything is done for it.
     */
    private static void advanceOperations(Round round) {
        UpdatePauses.openIfNeeded(round);
        // The moves that make room begin before the joint plan reserves that room.
        Operations.advanceOthers(round);
        ClusterStop.advance(round);
        JointPlan.advance(round);
        Operations.advanceLeaving(round);
        MoveFigures.amend(round);
        Operations.closeDrains(round);
    }

    /**
     * Begins to empty the hosts that shut down or fail, and brings VMs back to the hosts that return. The operations
     * that this creates take their first steps in the next round. It precedes the starts, so that no VM starts on a
     * host that has just been closed.
     */
    private static void reactToHosts(Round round) {
        ShutdownDrain.advance(round);
        RebootFailback.advance(round);
        HostFaults.advance(round);
        CutOffVms.advance(round);
        Evacuations.advance(round);
        UnheardFailingHosts.advance(round);
        WindowsDrains.advance(round);
        StoppedRoles.advance(round);
    }

    /**
     * Assigns the VMs that should run, and ends the stops that are needless or have failed. This follows the joint
     * plan, which has reserved their places, and precedes the optional moves, which must not take their room.
     */
    private static void settleStartsAndStops(Round round) {
        Starts.whatShouldRun(round);
        UpdatePauses.close(round);
        Starts.reassignUnclaimed(round);
        StopRequests.advance(round);
        StopFailures.advance(round);
    }

    /**
     * Moves running VMs to better places, for the most binding reason first. These moves can wait, so they get the room
     * and the migration slots that the earlier phases have left.
     */
    private static void improvePlacement(Round round) {
        RuleRepair.advance(round);
        Failback.advance(round);
        AntiAffinityRepair.advance(round);
        BalancePlanner.advance(round);
    }

    /**
     * Advances rolling updates, and the changes of failover, lease and quorum that wait for a condition. This follows
     * the phases that place VMs, because proposals are stored in their order, and no VM should wait for these.
     */
    private static void advanceClusterChanges(Round round) {
        HostTurns.advance(round);
        HostTrials.advance(round);
        FailoverSuspension.advance(round);
        LeaseChanges.advance(round);
        QuorumForcing.advance(round);
        MissedUpdates.advance(round);
        TurnReports.advance(round, HostAfterUpdate::ofGuests);
    }

    /**
     * Returns nodes to service, notes what a later coordinator must know, and forgets old operations. This comes last,
     * so that no VM is assigned to a node whose return may fail to be stored, and no note moves a node's other writes
     * earlier.
     */
    private static void keepRecords(Round round) {
        ShutdownDrain.takeBack(round);
        UnmanagedGuestNotes.advance(round);
        HostIdentities.advance(round);
        RoleNotes.advance(round);
        RoleRecords.advance(round);
        OperationHistory.forgetOld(round);
    }
}
