package io.drover.model.node;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.Purpose;
import io.drover.model.settings.Integration;
import io.drover.model.settings.IntegrationType;
import io.drover.model.settings.Integrations;
import io.drover.model.windows.StoppedRole;
import io.drover.model.windows.WindowsNotes;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The stored state of a node.
 *
 * @param incarnation incremented each time the node joins; 0 before the first join
 * @param fencing whether this incarnation may still run VMs
 * @param fencingProof the evidence that it is fenced; during fencing, the requester, if any; otherwise empty
 * @param mode the mode an operator requested
 * @param drainStatus the progress of its last drain
 * @param drainOperation the current or last drain
 * @param voter whether it counts for leases and quorum
 * @param faultDomain its rack, chassis or site; empty if unknown
 * @param reason the requester's reason for the mode; empty if not given
 * @param actor who requested the mode; empty if no one did
 * @param departures when it was recently lost, oldest first; at most {@link #DEPARTURES_KEPT}
 * @param quarantinedUntil until when it may own no VMs because it was flapping
 * @param witness whether it only votes and runs no VMs
 * @param unmanaged the guests it runs that have no owner in the records
 * @param home identifies the agent behind the name
 * @param expectedBack when the next agent is due, during or after a clean stop; empty if not announced
 * @param mayHoldEarlierLease whether it may hold a longer lease that the current voters do not know of; outlasts a join
 * @param confirmedOff the last incarnation that an operator has confirmed to be off; 0 if none
 * @param windowsPause the operation for which Drover paused it in its Windows failover cluster, until it is resumed
 * @param isVoteChosen whether an operator has said if it votes, so that the cluster does not move its vote
 * @param faults its hardware faults, at most one for each probe
 * @param isPausedByUpdate whether a rolling update, rather than an administrator, has paused it
 * @param readsVotersOnJoin whether its agent reads the voters between a join and its first request for a lease, which
 *     agents up to 0.4.0 do not
 * @param powerCycle present while the cluster is powering the host off, or has yet to power it on again
 * @param proof the kind of {@code fencingProof}
 * @param powerOffRequestedAt when an administrator asked to fence this incarnation
 * @param host what its agent has last reported about its host
 * @param windows its roles in a Windows failover cluster
 * @param stoppedRoles those that Drover has stopped on it, and has yet to bring back
 */
@RecordBuilder
public record NodeRecord(
        NodeId id,
        long incarnation,
        FencingState fencing,
        String fencingProof,
        NodeMode mode,
        DrainStatus drainStatus,
        Optional<OperationId> drainOperation,
        boolean voter,
        String faultDomain,
        String reason,
        String actor,
        List<Instant> departures,
        Optional<Instant> quarantinedUntil,
        boolean witness,
        UnmanagedGuests unmanaged,
        NodeHome home,
        Optional<Instant> expectedBack,
        boolean mayHoldEarlierLease,
        long confirmedOff,
        Optional<OperationId> windowsPause,
        boolean isVoteChosen,
        List<HostFault> faults,
        boolean isPausedByUpdate,
        boolean readsVotersOnJoin,
        Optional<PowerCycle> powerCycle,
        ProofKind proof,
        Optional<Instant> powerOffRequestedAt,
        HostIdentity host,
        WindowsNotes windows,
        List<StoppedRole> stoppedRoles) {

    /** No agent announces a longer absence, so a longer one indicates a wrong clock. */
    private static final Duration LONGEST_ABSENCE = Duration.ofMinutes(5);

    /** Departures that a record keeps. */
    public static final int DEPARTURES_KEPT = 20;

    /** Keeps the newest departures only, and forgets who paused a node that is no longer paused. */
    public NodeRecord {
        int surplus = Math.max(0, departures.size() - DEPARTURES_KEPT);
        departures = List.copyOf(departures.subList(surplus, departures.size()));
        faults = List.copyOf(faults);
        stoppedRoles = List.copyOf(stoppedRoles);
        isPausedByUpdate &= mode == NodeMode.PAUSED;
        if (fencing != FencingState.FENCED) {
            proof = ProofKind.NONE;
        } else if (confirmedOff == incarnation) {
            proof = ProofKind.ADMINISTRATOR;
        } else if (proof == ProofKind.NONE) {
            // Releases up to 0.5.0 store no kind, so the weakest is assumed.
            proof = ProofKind.LEASE_EXPIRED;
        }
    }

    /** A node before it first joins. */
    public static NodeRecord unseen(NodeId id, boolean voter) {
        return new NodeRecord(
                id,
                0,
                FencingState.CLEAR,
                "",
                NodeMode.ACTIVE,
                DrainStatus.NOT_INITIATED,
                Optional.empty(),
                voter,
                "",
                "",
                "",
                List.of(),
                Optional.empty(),
                false,
                UnmanagedGuests.UNKNOWN,
                NodeHome.UNKNOWN,
                Optional.empty(),
                false,
                0,
                Optional.empty(),
                false,
                List.of(),
                false,
                false,
                Optional.empty(),
                ProofKind.NONE,
                Optional.empty(),
                HostIdentity.UNKNOWN,
                WindowsNotes.NONE,
                List.of());
    }

    /** A witness before it first joins. */
    public static NodeRecord unseenWitness(NodeId id) {
        return NodeRecordBuilder.builder(unseen(id, true)).witness(true).build();
    }

    /**
     * Returns the record after the node rejoins. A node whose host was shut down returns to service; its drain stays on
     * record until the coordinator has moved the drained VMs back.
     */
    public NodeRecord joined() {
        return NodeRecordBuilder.builder(this)
                .incarnation(incarnation + 1)
                .readsVotersOnJoin(true)
                .fencing(FencingState.CLEAR)
                .fencingProof("")
                .powerOffRequestedAt(Optional.empty())
                .mode(mode == NodeMode.LEAVING ? NodeMode.ACTIVE : mode)
                .expectedBack(Optional.empty())
                .build();
    }

    /** Returns a copy in the requested mode. */
    public NodeRecord withMode(
            NodeMode mode, DrainStatus drainStatus, Optional<OperationId> drainOperation, String reason, String actor) {
        return NodeRecordBuilder.builder(this)
                .mode(mode)
                .drainStatus(drainStatus)
                .drainOperation(drainOperation)
                .reason(reason)
                .actor(actor)
                .build();
    }

    /** Returns a copy that is paused by whoever began this drain. */
    public NodeRecord pausedFor(Operation drain) {
        return NodeRecordBuilder.builder(withMode(
                        NodeMode.PAUSED,
                        DrainStatus.IN_PROGRESS,
                        Optional.of(drain.id()),
                        drain.reason(),
                        drain.actor()))
                .isPausedByUpdate(drain.purpose() == Purpose.ROLLING_UPDATE)
                .build();
    }

    /** Whether it is paused, and its drain has completed. */
    public boolean isDrained() {
        return mode == NodeMode.PAUSED && drainStatus == DrainStatus.COMPLETED;
    }

    public NodeRecord withDrainStatus(DrainStatus drainStatus) {
        return NodeRecordBuilder.builder(this).drainStatus(drainStatus).build();
    }

    /** Returns a copy with the given fencing state and proof. */
    public NodeRecord withFencing(FencingState fencing, String proof) {
        return NodeRecordBuilder.builder(this)
                .fencing(fencing)
                .fencingProof(proof)
                .build();
    }

    /** Returns whether the agent is stopping or has stopped cleanly and its successor is not yet overdue. */
    public boolean isExpectedBack(Instant now) {
        return expectedBack
                .filter(until -> now.isBefore(until) && until.isBefore(now.plus(LONGEST_ABSENCE)))
                .isPresent();
    }

    /** Returns a copy for the time while the agent is being replaced. */
    public NodeRecord stopping(Instant expectedBack) {
        return NodeRecordBuilder.builder(this)
                .expectedBack(Optional.of(expectedBack))
                .build();
    }

    /** Returns a copy that records whether the node may hold a lease from earlier voters. */
    public NodeRecord withEarlierLease(boolean isPossible) {
        return NodeRecordBuilder.builder(this).mayHoldEarlierLease(isPossible).build();
    }

    /** Whether an operator has confirmed that the host runs nothing, not even guests that no lease covers. */
    public boolean isConfirmedOff() {
        return proof == ProofKind.ADMINISTRATOR;
    }

    public NodeRecord withWindowsPause(Optional<OperationId> operation) {
        return NodeRecordBuilder.builder(this).windowsPause(operation).build();
    }

    public NodeRecord withWindows(WindowsNotes notes) {
        return NodeRecordBuilder.builder(this).windows(notes).build();
    }

    public NodeRecord withStoppedRoles(List<StoppedRole> roles) {
        return NodeRecordBuilder.builder(this).stoppedRoles(roles).build();
    }

    /** Returns what is stored about a role that Drover has stopped here, by the role's name in its Windows cluster. */
    public Optional<StoppedRole> stoppedRole(String group) {
        return stoppedRoles.stream().filter(role -> role.group().equals(group)).findFirst();
    }

    /** Returns the roles that are off because Drover has stopped them here. */
    public List<VmId> owedRoles() {
        return stoppedRoles.stream()
                .filter(stopped ->
                        stopped.stage() == StoppedRole.Stage.OFF || stopped.stage() == StoppedRole.Stage.STARTING)
                .map(stopped -> stopped.role().vm())
                .toList();
    }

    /** Returns whether Drover may have lifted its pause in Windows, to start a role that it has stopped. */
    public boolean hasReturningRoles() {
        return stoppedRoles.stream().anyMatch(StoppedRole::isReturning);
    }

    public NodeRecord withPowerCycle(Optional<PowerCycle> cycle) {
        return NodeRecordBuilder.builder(this).powerCycle(cycle).build();
    }

    public NodeRecord withFaults(List<HostFault> faults) {
        return NodeRecordBuilder.builder(this).faults(faults).build();
    }

    /** Returns the hardware faults that nobody has cleared. */
    public List<HostFault> openFaults() {
        return faults.isEmpty()
                ? faults
                : faults.stream().filter(fault -> !fault.isCleared()).toList();
    }

    /** Returns a copy with one more departure. */
    public NodeRecord departed(Instant at) {
        List<Instant> more = new ArrayList<>(departures);
        more.add(at);
        return withQuarantine(more, quarantinedUntil);
    }

    /** Returns a copy with the given departures and quarantine end, if any. */
    public NodeRecord withQuarantine(List<Instant> departures, Optional<Instant> until) {
        return NodeRecordBuilder.builder(this)
                .departures(departures)
                .quarantinedUntil(until)
                .build();
    }

    /** Returns a copy with the given unmanaged guests. */
    public NodeRecord withUnmanaged(UnmanagedGuests unmanaged) {
        return NodeRecordBuilder.builder(this).unmanaged(unmanaged).build();
    }

    /** Returns a copy that records whether the node wants to vote. */
    public NodeRecord withVoter(boolean voter) {
        return NodeRecordBuilder.builder(this).voter(voter).build();
    }

    /** Returns a copy that votes, or does not, because an operator says so. */
    public NodeRecord withChosenVote(boolean voter) {
        return NodeRecordBuilder.builder(this).voter(voter).isVoteChosen(true).build();
    }

    /** Returns its BMC, unless another host has taken the name. The old server's BMC would report it as off. */
    public Optional<Integration> bmcIn(Integrations integrations) {
        return integrations.find(IntegrationType.BMC, id.value()).filter(bmc -> home.isSameHostAs(bmc.host()));
    }
}
