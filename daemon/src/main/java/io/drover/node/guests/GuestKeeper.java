package io.drover.node.guests;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.engine.agent.NodeCore;
import io.drover.engine.agent.NodeDecision;
import io.drover.engine.agent.NodeEvent;
import io.drover.engine.agent.WatchedRecord;
import io.drover.model.ClusterSettings;
import io.drover.model.GuestStatus;
import io.drover.model.LeaseState;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.node.lease.NodeLease;
import io.drover.node.port.Alarm;
import io.drover.node.port.Loop;
import io.drover.node.port.Permit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Brings a {@link NodeCore} its events, one at a time, and has its decisions carried out. Decides nothing. For one
 * incarnation; on the node's loop.
 */
public final class GuestKeeper {
    private final Loop loop;
    private final RecordStore store;
    private final NodeLease lease;
    private final Neighbourhood others;
    private final NodeCore core;
    private final LeasePermits permits;
    private final ActionRunner runner;
    private final Alarm wake;
    private final RecordKey<?> assignments;
    private final RecordKey<?> node;
    private final Deque<NodeEvent> events = new ArrayDeque<>();
    private final List<Runnable> endings = new ArrayList<>();

    private LeaseState toldLease = LeaseState.NONE;
    private boolean toldMark;
    private boolean toldRevoked;
    private Optional<Instant> wakesAt = Optional.empty();
    private boolean isFeeding;
    private boolean isClosed;

    /** Does what concerns other parts of the node. On its loop. */
    public interface Neighbourhood {
        /** Something that a report says may have changed. */
        void changed();

        /** The node has to join anew. */
        void rejoin(String why);

        /** Begin to send a guest, as its record says; {@link NodeEvent.MigrationEnded} follows even if that fails. */
        void beginMove(Versioned<VmRecord> record);

        /** Begin to move a guest's files, as its record asks; nothing if that is under way. */
        void moveStorage(Versioned<VmRecord> record);

        /** Take no offer of this attempt any more. */
        void voidAttempt(VmId vm, OperationId operation, int attempt);

        /** A VM's record was read: a move may be waiting for it. */
        void recordRead(VmId vm);

        /** The node holds its lease from now on, or does not. */
        void leaseIs(boolean isHeld);
    }

    /** For the incarnation of a lease. Does nothing before {@link #start}. */
    public GuestKeeper(KeeperPorts ports, NodeLease lease, Neighbourhood others) {
        this.loop = ports.loop();
        this.store = ports.store();
        this.lease = lease;
        this.others = others;
        this.core = new NodeCore(
                ports.self(),
                lease.incarnation(),
                ports.moves().isAtomic(),
                ports.moves().hasRegistrations());
        this.permits = new LeasePermits(lease::state);
        this.runner = new ActionRunner(ports, permits, this::feed);
        this.wake = new Alarm(loop, this::wakeUp);
        this.assignments = RecordKey.assignmentsOf(ports.self());
        this.node = RecordKey.of(ports.self());
    }

    /**
     * Begins: watches the records that the core goes by, and tells it that the node has joined.
     *
     * @param lateStarts of the keeper before, see {@link NodeCore#lateStarts}
     */
    public void start(Map<VmId, Instant> lateStarts) {
        toldMark = lease.isHoldMarkSet();
        feed(new NodeEvent.Started(toldMark, lease.inherited(loop.instant()), lease.clustered(), lateStarts));
        watch(assignments, WatchedRecord.ASSIGNMENTS);
        watch(RecordKey.CONFIG, WatchedRecord.SETTINGS);
        watch(node, WatchedRecord.NODE);
        lease.onChange(() -> loop.execute(this::tick));
    }

    private void watch(RecordKey<?> key, WatchedRecord subject) {
        RecordStore.Watch watch = store.watch(key, () -> loop.execute(() -> feed(new NodeEvent.Hinted(subject))));
        endings.add(watch::close);
    }

    private void tick() {
        feed(new NodeEvent.Tick());
    }

    /** {@link NodeCore#lateStarts}. */
    public Map<VmId, Instant> lateStarts() {
        return core.lateStarts();
    }

    /** Tells the core nothing more, and lets no guest begin to execute any more. */
    public void close() {
        isClosed = true;
        permits.close();
        endings.forEach(Runnable::run);
    }

    /** Brings an event. */
    public void feed(NodeEvent event) {
        if (isClosed) {
            return;
        }
        events.add(event);
        if (isFeeding) {
            return;
        }
        isFeeding = true;
        try {
            while (!events.isEmpty()) {
                observeLease();
                give(events.remove());
            }
        } finally {
            isFeeding = false;
        }
        Optional<Instant> next = core.wakeAt();
        if (next.isPresent() && !next.equals(wakesAt)) {
            wake.set(loop.nanos() + Duration.between(loop.instant(), next.get()).toNanos());
        }
        wakesAt = next;
    }

    private void wakeUp() {
        wakesAt = Optional.empty();
        tick();
    }

    /** The lease before everything else: what was allowed at the last event may not be any more. */
    private void observeLease() {
        LeaseState state = lease.state();
        if (state != toldLease) {
            toldLease = state;
            permits.leaseIs(state);
            give(new NodeEvent.LeaseChanged(state));
        }
        boolean isMarked = lease.isHoldMarkSet();
        if (isMarked != toldMark) {
            toldMark = isMarked;
            give(new NodeEvent.HoldMarkChanged(isMarked));
        }
        if (lease.isRevoked() && !toldRevoked) {
            toldRevoked = true;
            give(new NodeEvent.Revoked());
        }
    }

    private void give(NodeEvent event) {
        List<NodeDecision> decisions = core.on(event, loop.instant());
        decisions.forEach(this::carryOut);
        if (!(event instanceof NodeEvent.Tick) || !decisions.isEmpty()) {
            others.changed();
        }
    }

    private void carryOut(NodeDecision decision) {
        if (decision instanceof NodeDecision.SetHoldMark mark) {
            lease.setHoldMark(mark.isSet());
            toldMark = mark.isSet();
        } else if (decision instanceof NodeDecision.KeepClustered keep) {
            lease.keepClustered(keep.guests());
        } else if (decision instanceof NodeDecision.BeginSend send) {
            others.beginMove(StoredVm.of(send.seen()));
        } else if (decision instanceof NodeDecision.MoveStorage move) {
            others.moveStorage(StoredVm.of(move.seen()));
        } else if (decision instanceof NodeDecision.VoidAttempt attempt) {
            others.voidAttempt(attempt.vm(), attempt.operation(), attempt.attempt());
        } else if (decision instanceof NodeDecision.HintMigration hint) {
            others.recordRead(hint.vm());
        } else if (decision instanceof NodeDecision.TellMigrations tell) {
            others.leaseIs(tell.isLeaseHeld());
        } else if (decision instanceof NodeDecision.Rejoin rejoin) {
            others.rejoin(rejoin.why());
        } else {
            runner.carryOut(decision);
        }
    }

    // ---- questions

    /** Whether the hypervisor has been looked at. */
    public boolean hasLooked() {
        return core.hasLooked();
    }

    /** What the hypervisor said last of each guest. */
    public Collection<GuestStatus> inventory() {
        return core.guests();
    }

    /** Whether this host's disk says that a guest is the cluster's, so that lease and guard hold it. */
    public boolean isListed(VmId vm) {
        return core.isListed(vm);
    }

    /** Whether that stays so for long enough to write a record, though there is none. */
    public boolean isExpected(VmId vm) {
        return core.isExpected(vm);
    }

    /** The VMs that do not execute here and may be started at any moment, by the records that have been read. */
    public List<VmId> mayStart() {
        return core.mayStart();
    }

    /** What is wrong with a VM here; empty if nothing is. */
    public String trouble(VmId vm) {
        return core.trouble(vm);
    }

    /** Bytes that each guest holds. */
    public Map<VmId, Long> memoryTaken() {
        Map<VmId, Long> taken = new HashMap<>();
        core.guests().forEach(guest -> taken.put(guest.vm(), guest.memory()));
        return taken;
    }

    /** The cluster's settings, as last read. */
    public ClusterSettings settings() {
        return core.settings();
    }

    /** Why the node may not receive a guest now; empty if it may. */
    public Optional<String> notReceiving() {
        return core.notReceiving();
    }

    /** Whether the lease is held at this moment. */
    public boolean isLeaseHeld() {
        return lease.state() == LeaseState.HELD;
    }

    /** The right to let a guest execute, for as long as the lease of this incarnation is held without a break. */
    public Permit permit() {
        return permits.issue();
    }

    /** Whether no call of the hypervisor is under way. */
    public boolean isIdle() {
        return runner.isIdle();
    }
}
