package io.drover.sim.world;

import io.drover.model.NodeId;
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

/** One of the two copies of a replicated VM, on its host's own disk. Times are virtual, in nanoseconds. */
public final class ReplicaSide {
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    final VmSpec spec;
    ReplicationRole role;
    StartAction startAction;
    boolean isFailingOver;
    long backupEndsAt;

    private final SimHypervisor host;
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

    public StartAction startAction() {
        return startAction;
    }

    public boolean isRunning() {
        return host.isExecuting(spec.id()) || host.definitions().runsCopy(spec.id());
    }

    /** Returns whether Hyper-V has started it by itself in the host's current boot. */
    public boolean isStartedAtBoot() {
        return host.automaticActions().isStartedAtBoot(spec.id());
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
        becomeCopy();
    }

    void powerLost() {
        isFailingOver = false;
    }

    /** Arrivals are worked out when somebody asks, so that they do not keep idle time from being skipped. */
    Replication describe() {
        ReplicaSide peer = host.world.replication().peerOf(this);
        ReplicationState state = state(peer);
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
                .startAction(startAction)
                .build();
    }

    private ReplicationState state(ReplicaSide peer) {
        if (isFailingOver) {
            return ReplicationState.IN_TRANSITION;
        } else if (role == ReplicationRole.PROMOTED) {
            return ReplicationState.FAILED_OVER;
        } else if (peer.role == ReplicationRole.PROMOTED) {
            return role == ReplicationRole.STANDBY ? ReplicationState.INITIAL_IN_PROGRESS : ReplicationState.ERROR;
        }
        return ReplicationState.REPLICATING;
    }
}
