package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.report.AutomaticSettings;
import io.drover.model.vm.BootChange;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** One of the two copies of a replicated VM, on its host's own disk. Times are virtual, in nanoseconds. */
public final class ReplicaSide {
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    /** The type of the last copy changes with the next one, which Hyper-V sends at least this often. */
    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(15);

    final VmSpec spec;
    ReplicationRole role;
    StartAction startAction;

    /** The action that Drover has replaced. */
    Optional<StartAction> formerAction = Optional.empty();

    /** The start delay that its administrator has set. */
    Duration ownDelay = Duration.ZERO;

    boolean isDelayed;
    boolean isFailingOver;
    long backupEndsAt;
    /** Whether it is a primary that cannot start, because a planned failover was begun. */
    boolean isPrepared;
    /** Whether its guest has run since its last changes were sent for a planned failover. */
    boolean hasUnsentWrites = true;

    boolean wasConfirmedOff;

    private final SimHypervisor host;
    /** From when and until when its last changes are shown as those for a planned failover. */
    private long plannedTypeFrom = Long.MAX_VALUE;

    private long plannedTypeUntil;
    private long arrivedAt;

    /** The same moment by the host's clock, which must read the same in every survey. */
    private Instant arrivalTime;

    ReplicaSide(SimHypervisor host, VmSpec vm, String folder, ReplicationRole role, StartAction startAction) {
        this.host = host;
        this.spec = vm.withDefinition(
                        "D:\\" + folder + "\\Virtual Machines\\" + SimDefinitions.identifierOf(vm.id()) + ".vmcx")
                .withDisks(List.of(new DiskSpec(SimLocalDisks.folderOf(host.self) + "/" + vm.id() + ".vhdx", "vhdx")));
        this.role = role;
        this.startAction = startAction;
        this.arrivalTime = host.machine.clock().instant();
    }

    public NodeId node() {
        return host.self;
    }

    public ReplicationRole role() {
        return role;
    }

    public StartAction startAction() {
        return startAction;
    }

    public boolean isDelayed() {
        return isDelayed;
    }

    void clearStartAction() {
        if (startAction != StartAction.NOTHING) {
            formerAction = Optional.of(startAction);
            startAction = StartAction.NOTHING;
        }
    }

    Duration startDelay() {
        return isDelayed ? ownDelay.plus(BootChange.START_DELAY) : ownDelay;
    }

    /** Notes a start action that the VM had before Drover cleared it. */
    void noteAgain(BootValues former) {
        int missing = automatic().unnoted(former).startAction();
        Stream.of(StartAction.START, StartAction.START_IF_RUNNING)
                .filter(action -> numberOf(action) == missing)
                .forEach(action -> formerAction = Optional.of(action));
    }

    AutomaticSettings automatic() {
        return new AutomaticSettings(
                new BootValues(numberOf(startAction), BootValues.NOTHING, Optional.of(startDelay())),
                new BootValues(
                        formerAction.map(ReplicaSide::numberOf).orElse(0),
                        0,
                        Optional.of(ownDelay).filter(_ -> isDelayed)),
                false);
    }

    private static int numberOf(StartAction action) {
        return switch (action) {
            case NOTHING -> BootValues.NOTHING;
            case START -> 4;
            default -> 3;
        };
    }

    public boolean isRunning() {
        return host.isExecuting(spec.id()) || host.definitions().runsCopy(spec.id());
    }

    /** Returns whether Hyper-V has started it by itself in the host's current boot. */
    public boolean isStartedAtBoot() {
        return host.automaticActions().isStartedAtBoot(spec.id());
    }

    public boolean isPrepared() {
        return isPrepared;
    }

    public boolean hasUnsentWrites() {
        return hasUnsentWrites;
    }

    boolean isOff() {
        return host.state(spec.id())
                        .or(() -> host.definitions().stateOfCopy(spec.id()))
                        .orElse(GuestState.OFF)
                == GuestState.OFF;
    }

    ReplicaSide peer() {
        return host.world.replication().peerOf(this);
    }

    boolean has(ReplicationFault fault) {
        return host.world.replication().hasHadSince(spec.id(), fault, host.kernel.now());
    }

    void receivedLastChanges(long typeDelay) {
        plannedTypeFrom = host.kernel.now() + typeDelay;
        plannedTypeUntil = Long.MAX_VALUE;
    }

    void awaitRegularCopy() {
        plannedTypeUntil = Math.min(plannedTypeUntil, host.kernel.now() + LONGEST_INTERVAL.toNanos());
    }

    boolean showsPlannedType() {
        long now = host.kernel.now();
        return role != ReplicationRole.PRIMARY && plannedTypeFrom <= now && now < plannedTypeUntil;
    }

    /** Returns whether its host has told an agent that it is off, and it has no way to start by itself. */
    public boolean isReleased() {
        return wasConfirmedOff && !isRunning() && startAction == StartAction.NOTHING;
    }

    String guid() {
        return SimDefinitions.identifierOf(spec.id()).toUpperCase(Locale.ROOT);
    }

    boolean reaches(ReplicaSide other) {
        return host.machine.isAwake()
                && other.host.machine.isAwake()
                && host.world.network().links(host.machine.number(), other.host.machine.number());
    }

    void becomeGuest() {
        wasConfirmedOff = false;
        host.definitions().removeCopy(spec.id());
        host.guests.put(spec.id(), new Guest(spec, GuestState.OFF));
        host.world.storage().register(spec.id(), host.self);
    }

    void becomeCopy() {
        Guest guest = host.guest(spec.id());
        host.definitions().putCopy(spec, guest == null ? GuestState.OFF : guest.state, role);
        if (guest != null) {
            host.remove(guest, GuestEvent.SUPERSEDED);
        }
    }

    void becomeStandby() {
        role = ReplicationRole.STANDBY;
        isPrepared = false;
        hasUnsentWrites = false;
        plannedTypeFrom = Long.MAX_VALUE;
        becomeCopy();
    }

    void powerLost() {
        isFailingOver = false;
    }

    /** Arrivals are worked out when somebody asks, so that they do not keep idle time from being skipped. */
    Replication describe() {
        ReplicaSide peer = peer();
        ReplicationState state = state();
        long now = host.kernel.now();
        long due = now - now % INTERVAL.toNanos();
        if (due > arrivedAt && state == ReplicationState.REPLICATING && reaches(peer)) {
            arrivedAt = due;
            arrivalTime = host.machine.clock().instant().minusNanos(now - due);
        }
        return Replication.unknown(role)
                .with()
                .state(state)
                .peer(peer.node().value())
                .interval(INTERVAL)
                .age(Duration.ofNanos(now - arrivedAt))
                .arrivedAt(arrivalTime)
                .isReplicaServer(true)
                .startAction(isDelayed && startAction.isImmediate() ? StartAction.DELAYED : startAction)
                .build();
    }

    ReplicationState state() {
        if (isFailingOver) {
            return ReplicationState.IN_TRANSITION;
        } else if (role == ReplicationRole.PROMOTED) {
            return ReplicationState.FAILED_OVER;
        } else if (isPrepared) {
            return ReplicationState.PREPARED_FOR_FAILOVER;
        } else if (peer().role == ReplicationRole.PROMOTED) {
            return role == ReplicationRole.STANDBY ? ReplicationState.INITIAL_IN_PROGRESS : ReplicationState.ERROR;
        }
        boolean hasStopped =
                role == ReplicationRole.PRIMARY && (has(ReplicationFault.ERROR) || has(ReplicationFault.LASTING_ERROR));
        return hasStopped ? ReplicationState.ERROR : ReplicationState.REPLICATING;
    }
}
