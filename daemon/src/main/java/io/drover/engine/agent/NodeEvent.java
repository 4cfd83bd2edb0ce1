package io.drover.engine.agent;

import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeRecord;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.ClosingOrder;
import io.drover.model.report.Survey;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.Assignments;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.ShutdownProgress;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * An input to a {@link NodeCore}. A response to a {@link NodeDecision} carries that decision's id. Duplicate and late
 * responses are ignored. A request times out after {@link Timeouts#RESPONSE}.
 */
public sealed interface NodeEvent {
    /** An event that comes again and again, and is no news unless the core decides something. */
    sealed interface Recurring extends NodeEvent {}

    /**
     * The node has joined. Sent once, as the first event.
     *
     * @param isHoldMarkSet whether paused guests are marked as paused by the lease rather than by an operator
     * @param inherited the remainder of an earlier lease
     * @param isFirstOfBoot whether no earlier incarnation can have started a guest since the host booted. It may still
     *     inherit a lease, because an agent renews the last one until it has joined
     * @param guests those of the last {@link NodeDecision.KeepProtected}, or what the records say if that list is lost
     * @param lateStarts {@link NodeFacts#lateStarts} of this process's previous core; empty for the first core
     */
    record Started(
            boolean isHoldMarkSet,
            Optional<InheritedLease> inherited,
            boolean isFirstOfBoot,
            ProtectedGuests guests,
            Map<VmId, Instant> lateStarts)
            implements NodeEvent {
        public Started {
            lateStarts = Map.copyOf(lateStarts);
        }
    }

    /** Time has passed. Due at {@link NodeCore#wakeAt}; an earlier tick is a no-op. */
    record Tick() implements Recurring {}

    /** The node's lease state has changed. The initial state is {@link LeaseState#NONE}. */
    record LeaseChanged(LeaseState state) implements NodeEvent {}

    /** The hypervisor has said when its host booted. */
    record HostBooted(Instant at) implements NodeEvent {}

    /** The agent's time is now this far ahead of the wall clock of most voters; negative if it is behind. */
    record ClockDiffers(Duration ahead) implements NodeEvent {}

    /** A voter no longer grants anything to this incarnation. */
    record Revoked() implements NodeEvent {}

    /** The watchdog process has set or cleared the hold mark. */
    record HoldMarkChanged(boolean isSet) implements NodeEvent {}

    /** A record may have changed. */
    record Hinted(WatchedRecord subject) implements NodeEvent {}

    /** A VM's record may have changed. */
    record RecordHinted(VmId vm) implements NodeEvent {}

    /**
     * These running guests are about to be added to the cluster and are now subject to the lease. Repeated until they
     * have records.
     */
    record ToBeClustered(SortedSet<VmId> vms) implements Recurring {}

    /** The node's assignments, which are empty if no record exists. */
    record AssignmentsRead(long id, Assignments assignments) implements NodeEvent {}

    /** The cluster settings, or the defaults if no record exists. */
    record SettingsRead(long id, ClusterSettings settings) implements NodeEvent {}

    /** The node's own record. */
    record NodeRead(long id, Optional<NodeRecord> node) implements NodeEvent {}

    /** A watched record could not be read. */
    record NotRead(long id, WatchedRecord subject, String text) implements NodeEvent {}

    /** A VM's record; empty if there is none. */
    record RecordRead(VmId vm, long id, Optional<SeenVm> found) implements NodeEvent {}

    /** A VM's record could not be read. */
    record RecordNotRead(VmId vm, long id, String text) implements NodeEvent {}

    /** A write succeeded. */
    record Committed(VmId vm, long id, SeenVm written) implements NodeEvent {}

    /** A write failed, or its outcome is unknown. */
    record NotCommitted(VmId vm, long id, String text) implements NodeEvent {}

    /**
     * All guests on this host, as of some time after the poll was requested.
     *
     * @param turnedOff the VMs that agent or watchdog process may have turned off for the lease
     */
    record Polled(long id, List<GuestStatus> guests, Set<VmId> turnedOff) implements NodeEvent {
        public Polled {
            guests = List.copyOf(guests);
            turnedOff = Set.copyOf(turnedOff);
        }

        public Polled(long id, List<GuestStatus> guests) {
            this(id, guests, Set.of());
        }
    }

    /** The hypervisor could not be polled. */
    record PollFailed(long id, String text) implements NodeEvent {}

    /** What the host says about its VMs; empty if it did not answer. */
    record Surveyed(long id, Optional<Survey> survey) implements NodeEvent {}

    /** The host's Windows cluster has changed, and may have made a role of one of its VMs. */
    record WindowsClusterChanged() implements NodeEvent {}

    /** Whether the host has announced that it shuts down. It then saves or stops guests by itself. */
    record HostLeaves(boolean isSo) implements NodeEvent {}

    /** The hypervisor is to be polled now, because the last poll is too old for a decision. */
    record PollWanted() implements NodeEvent {}

    /** The agent stops in order, and another will follow. */
    record AgentStops() implements NodeEvent {}

    /** The coordinator still allows these handles to be closed. */
    record ClosingAllowed(List<ClosingOrder> orders) implements Recurring {
        public ClosingAllowed {
            orders = List.copyOf(orders);
        }
    }

    /** A call that closes a fenced host's handles has ended. */
    record HandlesClosed(VmId vm, long id, ClosedHandles result) implements NodeEvent {}

    /** The coordinator says that other hosts have registered the definitions of these VMs too. */
    record ToBeSeparated(List<VmId> vms) implements Recurring {
        public ToBeSeparated {
            vms = List.copyOf(vms);
        }
    }

    /** The coordinator says which guest each of these names means, by its identifier. */
    record Named(Map<VmId, String> identifiers) implements Recurring {
        public Named {
            identifiers = Map.copyOf(identifiers);
        }
    }

    /** The coordinator says that the VMs which these start after are ready. */
    record Cleared(List<VmId> vms) implements Recurring {
        public Cleared {
            vms = List.copyOf(vms);
        }
    }

    /** The coordinator says that an operator has asked to start these paused guests. */
    record ToBeResumed(List<VmId> vms) implements Recurring {
        public ToBeResumed {
            vms = List.copyOf(vms);
        }
    }

    /** The coordinator says that these guests have been silent for long enough. */
    record ToBeReset(List<VmId> vms) implements Recurring {
        public ToBeReset {
            vms = List.copyOf(vms);
        }
    }

    /** The port of a guest's {@code readyWhen} accepts connections. */
    record Ready(VmId vm) implements NodeEvent {}

    /** A hypervisor call succeeded. */
    record Done(VmId vm, long id) implements NodeEvent {}

    /** A {@link GuestCall.Kind#SHUT_DOWN} has returned, and the guest is not off yet. */
    record StillShuttingDown(VmId vm, long id, ShutdownProgress progress) implements NodeEvent {}

    /** A {@link GuestCall.Kind#COPY_DEFINITION} succeeded. */
    record DefinitionCopied(VmId vm, long id, DefinitionImport.Result result) implements NodeEvent {}

    /**
     * A hypervisor call failed, or its success was not confirmed.
     *
     * @param remedy a suggested fix; empty if unknown
     */
    record Failed(VmId vm, long id, FailureKind kind, String text, String remedy) implements NodeEvent {}

    /**
     * A source or target session now handles the VM. Delivered immediately, before any other decision.
     *
     * @param vm as the session's record has it; no node clears {@link VmSpec#isUnleased} during a migration
     */
    record MigrationBegan(VmSpec vm) implements NodeEvent {}

    /** A migration is about to take back a guest that it may have left paused. */
    record MigrationHolds(VmId vm) implements NodeEvent {}

    /** The VM no longer has a migration session. */
    record MigrationEnded(VmId vm) implements NodeEvent {}

    /** Whether the grace of a {@link io.drover.engine.watchdog.LateReturn} lasts. */
    record ReturnedLate(boolean isSo) implements NodeEvent {}

    /** The watchdog process has paused a guest. Somebody may have resumed it so briefly that no poll has seen it run. */
    record PausedByWatchdog(VmId vm) implements NodeEvent {}

    /** If this guest is paused or saved, that was for the lease, perhaps before this agent began. Follows a poll. */
    record HeldForLease(VmId vm) implements Recurring {}

    /** An agent of this host has asked for a guest to be saved, so long ago. Precedes each poll that finds it saved. */
    record SaveWasAsked(VmId vm, Duration ago) implements Recurring {}

    /** The coordinator says that the source of this attempt is gone, so no offer will come. */
    record SourceGone(VmId vm, OperationId operation, int attempt) implements Recurring {}
}
