package io.drover.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What is stored about a node.
 *
 * @param id its name
 * @param incarnation grows by one each time the node joins anew; 0 before it first joins
 * @param fencing whether this incarnation may still execute VMs
 * @param fencingProof by what the node counts as fenced; while it is being fenced, who asked for that, if somebody did;
 *     empty otherwise
 * @param mode what an operator wants of it
 * @param drainStatus how far its last drain has come
 * @param drainOperation the operation that drains or last drained it
 * @param voter counts for leases and quorum
 * @param faultDomain rack, chassis or site that it fails with; empty if unknown
 * @param reason why it is in this mode, in the words of whoever asked for it; empty if not given
 * @param actor who asked for it; empty if nobody did
 * @param departures when it was lost lately, oldest first; at most {@link #DEPARTURES_KEPT}
 * @param quarantinedUntil until when it may own no VMs since it came and went too often
 * @param witness it votes and runs no VMs
 * @param strangers what it executes that is no node's by the records
 * @param home which agent the name stands for
 * @param expectedBack by when the next agent is expected, since this one is being stopped in order, or has been; empty if
 *     nobody has said so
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
        UnmanagedGuests strangers,
        NodeHome home,
        Optional<Instant> expectedBack) {

    /** Nobody announces a longer absence: whoever seems to has a clock that is off. */
    private static final Duration LONGEST_ABSENCE = Duration.ofMinutes(5);

    /** Departures that a record keeps. */
    public static final int DEPARTURES_KEPT = 20;

    /** Keeps the newest departures only. */
    public NodeRecord {
        int surplus = Math.max(0, departures.size() - DEPARTURES_KEPT);
        departures = List.copyOf(departures.subList(surplus, departures.size()));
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
                Optional.empty());
    }

    /** A witness before it first joins. */
    public static NodeRecord unseenWitness(NodeId id) {
        return NodeRecordBuilder.builder(unseen(id, true)).witness(true).build();
    }

    /**
     * The same node after it has joined anew. One whose host was shut down takes part again; its drain stays on record
     * until the coordinator has brought back what left it then.
     */
    public NodeRecord joined() {
        return NodeRecordBuilder.builder(this)
                .incarnation(incarnation + 1)
                .fencing(FencingState.CLEAR)
                .fencingProof("")
                .mode(mode == NodeMode.LEAVING ? NodeMode.ACTIVE : mode)
                .expectedBack(Optional.empty())
                .build();
    }

    /** The same node in another mode, as someone asked. */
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

    /** The same node with its drain further on. */
    public NodeRecord withDrainStatus(DrainStatus drainStatus) {
        return NodeRecordBuilder.builder(this).drainStatus(drainStatus).build();
    }

    /** The same node on its way to a proof that it executes nothing, or there. */
    public NodeRecord withFencing(FencingState fencing, String proof) {
        return NodeRecordBuilder.builder(this)
                .fencing(fencing)
                .fencingProof(proof)
                .build();
    }

    /** Whether the node's agent was stopped in order, or is about to be, and the next one still has time to come. */
    public boolean isExpectedBack(Instant now) {
        return expectedBack
                .filter(until -> now.isBefore(until) && until.isBefore(now.plus(LONGEST_ABSENCE)))
                .isPresent();
    }

    /** The same node while its agent is replaced by the next one. */
    public NodeRecord stopping(Instant expectedBack) {
        return NodeRecordBuilder.builder(this)
                .expectedBack(Optional.of(expectedBack))
                .build();
    }

    /** The same node with one more departure. */
    public NodeRecord departed(Instant at) {
        List<Instant> more = new ArrayList<>(departures);
        more.add(at);
        return withQuarantine(more, quarantinedUntil);
    }

    /** The same node with other departures on record and in quarantine until a moment, or not. */
    public NodeRecord withQuarantine(List<Instant> departures, Optional<Instant> until) {
        return NodeRecordBuilder.builder(this)
                .departures(departures)
                .quarantinedUntil(until)
                .build();
    }

    /** The same node with what it executes that is nobody's. */
    public NodeRecord withStrangers(UnmanagedGuests strangers) {
        return NodeRecordBuilder.builder(this).strangers(strangers).build();
    }

    /** The same node with its wish to vote. */
    public NodeRecord withVoter(boolean voter) {
        return NodeRecordBuilder.builder(this).voter(voter).build();
    }
}
