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
     * Runs one round.
     *
     * @param initial the settings of a new cluster
     * @return the proposals to store, each separately, in the order to try them
     */
    public static List<Proposal> decide(ClusterView view, ClusterSettings initial) {
        Round round = new Round(view);
        if (SafeMode.advance(round) || Upgrades.advance(round, initial)) {
            return round.proposals();
        }
        Fencing.advance(round);
        Voters.advance(round);
        VoterSpread.advance(round);
        Quarantine.advance(round);
        PowerCycles.advance(round);
        CopyRecords.advance(round);
        LastOwners.advance(round);
        ReplicaRecords.advance(round);
        Failover.release(round);
        PlannedFailoverStages.advance(round);
        Strays.advance(round);
        GuestShutdowns.advance(round);
        FailedVmRetries.advance(round);
        ProtectionUpgrades.advance(round);
        UpdatePauses.openIfNeeded(round);
        // The moves that make room begin before that room is reserved.
        Operations.advanceOthers(round);
        ClusterStop.advance(round);
        JointPlan.advance(round);
        Operations.advanceLeaving(round);
        MoveFigures.amend(round);
        Operations.closeDrains(round);
        // The drain's first moves come next round: an operation is stored before anything is done for it.
        ShutdownDrain.advance(round);
        RebootFailback.advance(round);
        HostFaults.advance(round);
        CutOffVms.advance(round);
        Evacuations.advance(round);
        UnheardFailingHosts.advance(round);
        WindowsDrains.advance(round);
        StoppedRoles.advance(round);
        Starts.whatShouldRun(round);
        UpdatePauses.close(round);
        Starts.reassignUnclaimed(round);
        StopRequests.advance(round);
        StopFailures.advance(round);
        RuleRepair.advance(round);
        Failback.advance(round);
        AntiAffinityRepair.advance(round);
        BalancePlanner.advance(round);
        HostTurns.advance(round);
        HostTrials.advance(round);
        FailoverSuspension.advance(round);
        LeaseChanges.advance(round);

        QuorumForcing.advance(round);
        MissedUpdates.advance(round);
        TurnReports.advance(round, HostAfterUpdate::ofGuests);
        ShutdownDrain.takeBack(round);
        // Last, so that they do not move the round's other node writes earlier.
        UnmanagedGuestNotes.advance(round);
        HostIdentities.advance(round);
        RoleNotes.advance(round);
        RoleRecords.advance(round);
        OperationHistory.forgetOld(round);
        return round.proposals();
    }
}
