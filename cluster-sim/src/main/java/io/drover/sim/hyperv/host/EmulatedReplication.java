package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.storage.Tick;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Hyper-V Replica for one copy of a VM. The guest's ticks are the data. Methods throw {@link
 * IllegalArgumentException} where Hyper-V refuses. Thread-safe.
 */
public final class EmulatedReplication {
    static final Duration INTERVAL = Duration.ofMinutes(5);

    /** What an administrator can do. */
    public enum Action {
        /** Lets a replica start, as Start-VMFailover does. */
        FAILOVER,
        /** Makes a failed-over replica the primary. The old primary must be off, and becomes its replica. */
        REVERSE,
        /** Ends a primary's stall or error, includes all its disks, and sends a copy. */
        RESUME,
        /** Takes the last disk out of the replication. */
        EXCLUDE_DISK,
        /** Has a replica report extended replication. No third copy is made. */
        EXTEND,
        /** Connects a replica, and its later test copies, to the host's first switch. */
        CONNECT
    }

    private final EmulatedHost host;
    private final Vm vm;

    public EmulatedReplication(EmulatedHost host, Vm vm) {
        this.host = host;
        this.vm = vm;
    }

    /** Makes this copy the primary of another, with the initial replication complete. */
    void enable(EmulatedHost target, Vm replica) {
        target.isReplicaServer = true;
        Duration interval = vm.replication.interval;
        for (Vm copy : List.of(vm, replica)) {
            copy.replication = new Relationship();
            copy.replication.interval = interval;
            copy.replication.state = Relationship.REPLICATING;
            copy.replication.primaryHost = host.hostName();
            copy.replication.replicaHost = target.hostName();
            copy.replication.lastArrival = host.now();
            copy.replication.includedDisks =
                    copy.disks().stream().map(disk -> disk.text("InstanceID")).toList();
        }
        vm.replication.mode = Relationship.PRIMARY;
        replica.replication.mode = Relationship.REPLICA;
        // An old primary is overwritten on purpose, so its unsent writes no longer count.
        host.ledger().forget(replica);
        host.ledger().own(target, replica);
        EmulatedReplication receiver = new EmulatedReplication(target, replica);
        copyTicks(receiver, host.now());
        receiver.receiveLater(replica.replication);
    }

    /** Sets the time between copies, before replication is enabled. */
    public void setInterval(Duration interval) {
        synchronized (host.site().lock()) {
            require(interval.toSeconds() >= 1 && interval.toSeconds() <= 900, "needs an interval of 1 to 900 seconds");
            vm.replication.interval = interval;
        }
    }

    private void copyTicks(EmulatedReplication receiver, Instant until) {
        List<Tick> sent = host.ticksOf(vm).stream()
                .filter(tick -> !tick.at().isAfter(until))
                .toList();
        receiver.vm.diskPaths().stream().findFirst().ifPresent(disk -> receiver.host.chains.replaceTicks(disk, sent));
    }

    private void receiveLater(Relationship own) {
        host.timeline().after(own.interval, () -> {
            if (own.equals(vm.replication) && host.vm(vm.id()).isPresent()) {
                peer(Relationship.PRIMARY).filter(unused -> host.isUp()).ifPresent(primary -> primary.sendTo(this));
                receiveLater(own);
            }
        });
    }

    private void sendTo(EmulatedReplication receiver) {
        Relationship replica = receiver.vm.replication;
        Relationship own = vm.replication;
        if (replica.isFailedOver()) {
            own.state = Relationship.CRITICAL;
        } else if (own.state == Relationship.REPLICATING
                && replica.state == Relationship.REPLICATING
                && !own.isStalled
                && vm.state.isInMemory()) {
            own.lastArrival = host.now();
            replica.lastArrival = own.lastArrival;
            // Sending takes time, so the data is older than its arrival.
            copyTicks(receiver, host.now().minus(own.interval.dividedBy(5)));
        }
    }

    public void perform(Action action) {
        synchronized (host.site().lock()) {
            Relationship own = vm.replication;
            switch (action) {
                case FAILOVER -> {
                    require(own.refusesStart(), "is not a standby replica");
                    own.state = Relationship.RECOVERED;
                    own.primaryBoots = host.site().hosts().stream()
                            .flatMap(each -> each.vm(vm.id()).stream())
                            .mapToLong(host.site().ledger()::lastBoot)
                            .max()
                            .orElse(0);
                }
                case REVERSE -> {
                    require(own.isFailedOver(), "has not been failed over");
                    replicateTo(
                            peer(Relationship.PRIMARY).filter(old -> !old.vm.state.isInMemory()),
                            "old primary that is off");
                }
                case RESUME -> {
                    require(own.mode == Relationship.PRIMARY, "is not a primary");
                    replicateTo(
                            peer(Relationship.REPLICA).filter(other -> other.vm.replication.refusesStart()),
                            "standby replica");
                }
                case EXTEND -> {
                    require(own.mode == Relationship.REPLICA, "is not a replica");
                    own.isExtended = true;
                }
                case CONNECT -> {
                    require(
                            own.mode == Relationship.REPLICA && own.testSwitch.isEmpty(),
                            "is not a disconnected replica");
                    own.testSwitch = host.shape().switches().get(0);
                    host.forms.addAdapter(vm, own.testSwitch);
                    host.save(vm);
                }
                case EXCLUDE_DISK -> {
                    require(!own.includedDisks.isEmpty(), "has no replicated disk");
                    own.includedDisks = own.includedDisks.subList(0, own.includedDisks.size() - 1);
                }
            }
        }
    }

    private void replicateTo(Optional<EmulatedReplication> other, String what) {
        require(other.isPresent(), "reaches no " + what);
        other.ifPresent(replica -> enable(replica.host, replica.vm));
    }

    /** Sets this copy's ReplicationState. */
    public void setState(long state) {
        synchronized (host.site().lock()) {
            require(vm.replication.mode != 0, "is not replicated");
            vm.replication.state = state;
        }
    }

    /** Stops a primary's copies without changing its state, and backdates the last one on both sides. */
    public void stall(Duration age) {
        synchronized (host.site().lock()) {
            require(vm.replication.mode == Relationship.PRIMARY, "is not a primary");
            vm.replication.isStalled = true;
            vm.replication.lastArrival = host.now().minus(age);
            peer(Relationship.REPLICA)
                    .ifPresent(replica -> replica.vm.replication.lastArrival = vm.replication.lastArrival);
        }
    }

    private Optional<EmulatedReplication> peer(long mode) {
        return host.site().hosts().stream()
                .filter(EmulatedHost::isUp)
                .flatMap(other -> other
                        .vm(vm.id())
                        .filter(copy -> copy.replication.mode == mode && !copy.isBroken)
                        .map(copy -> new EmulatedReplication(other, copy))
                        .stream())
                .findFirst();
    }

    private void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(vm.name() + " " + otherwise);
        }
    }
}
