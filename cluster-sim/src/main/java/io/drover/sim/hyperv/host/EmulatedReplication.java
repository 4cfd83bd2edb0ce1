package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.host.ReplicaServer.Connection;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.storage.Tick;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Hyper-V Replica for one copy of a VM. The guest's ticks are the data. Methods throw {@link
 * IllegalArgumentException} where Hyper-V refuses. Thread-safe.
 */
public final class EmulatedReplication {
    static final Duration INTERVAL = Duration.ofMinutes(5);

    /** See {@link Misbehaviour#PLANNED_TYPE_LATE}. */
    private static final Duration TYPE_DELAY = Duration.ofSeconds(8);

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
        enable(target, replica, target.replicaServer.admit(host));
    }

    private void enable(EmulatedHost target, Vm replica, Connection connection) {
        relate(target, replica, connection);
        // An old primary is overwritten on purpose, so its unsent writes no longer count.
        host.ledger().forget(replica);
        host.ledger().own(target, replica);
        EmulatedReplication receiver = new EmulatedReplication(target, replica);
        deliver(receiver, host.now());
        receiver.receiveLater(replica.replication);
    }

    /** Makes this copy the primary of another, and sends nothing. */
    void relate(EmulatedHost target, Vm replica, Connection connection) {
        Duration interval = vm.replication.interval;
        for (Vm copy : List.of(vm, replica)) {
            copy.replication = new Relationship();
            copy.replication.interval = interval;
            copy.replication.state = Relationship.REPLICATING;
            copy.replication.primaryHost = host.hostName();
            copy.replication.replicaHost = target.hostName();
            copy.replication.connection = connection;
            copy.replication.includedDisks =
                    copy.disks().stream().map(disk -> disk.text("InstanceID")).toList();
        }
        vm.replication.mode = Relationship.PRIMARY;
        replica.replication.mode = Relationship.REPLICA;
    }

    /** Sets the time between copies, before replication is enabled. */
    public void setInterval(Duration interval) {
        synchronized (host.site().lock()) {
            require(interval.toSeconds() >= 1 && interval.toSeconds() <= 900, "needs an interval of 1 to 900 seconds");
            vm.replication.interval = interval;
        }
    }

    private void deliver(EmulatedReplication receiver, Instant until) {
        for (Relationship copy : List.of(vm.replication, receiver.vm.replication)) {
            copy.lastArrival = host.now();
            copy.lastType = Relationship.REGULAR;
            copy.hasLastChanges = false;
            copy.backlog = 0;
        }
        List<Tick> sent = host.ticksOf(vm).stream()
                .filter(tick -> !tick.at().isAfter(until))
                .toList();
        receiver.vm.diskPaths().stream().findFirst().ifPresent(disk -> receiver.host.chains.replaceTicks(disk, sent));
    }

    private void receiveLater(Relationship own) {
        host.timeline().after(own.interval, () -> {
            if (own.equals(vm.replication) && host.vm(vm.id()).isPresent()) {
                peer(Relationship.PRIMARY).ifPresent(primary -> primary.sendTo(this));
                receiveLater(own);
            }
        });
    }

    private void sendTo(EmulatedReplication receiver) {
        Relationship replica = receiver.vm.replication;
        Relationship own = vm.replication;
        boolean hasChanges = own.state == Relationship.REPLICATING && vm.state.isInMemory();
        if (!receiver.host.isUp() || receiver.host.has(Misbehaviour.REPLICATION_REFUSED)) {
            if (hasChanges) {
                own.backlog++;
                own.state = host.has(Misbehaviour.BACKLOG_ENDS_IN_ERROR) ? Relationship.CRITICAL : own.state;
            }
        } else if (replica.isFailedOver()) {
            own.state = own.isPrepared() ? own.state : Relationship.CRITICAL;
        } else if (hasChanges && replica.state == Relationship.REPLICATING && !own.isStalled) {
            // Sending takes time, so the data is older than its arrival.
            deliver(receiver, host.now().minus(own.interval.dividedBy(5)));
        }
    }

    /** Runs work on this primary's replica, and returns why that cannot be reached or is in the wrong state. */
    private Optional<MsvmError> withReplica(Predicate<Relationship> isReady, Consumer<EmulatedReplication> work) {
        Optional<EmulatedReplication> replica = peer(Relationship.REPLICA)
                .filter(other -> other.vm.replication.isStandby() && !other.vm.replication.isFailedOver())
                .filter(other -> isReady.test(other.vm.replication));
        Optional<MsvmError> problem = ReplicaServer.refusal(host, vm.replication.replicaHost, vm.replication.connection)
                .or(() -> replica.isPresent() ? Optional.empty() : error("the replica is not ready for changes"));
        replica.filter(_ -> problem.isEmpty()).ifPresent(work);
        return problem;
    }

    private Optional<MsvmError> error(String text) {
        return Optional.of(MsvmError.of("", 0, "'" + vm.name() + "': " + text));
    }

    /** Like the next three methods, does the work of a job, and returns why that fails. */
    Optional<MsvmError> sendInitial() {
        return withReplica(
                replica -> replica.state == Relationship.AWAITING_INITIAL,
                replica -> enable(replica.host, replica.vm, vm.replication.connection));
    }

    Optional<MsvmError> sendLastChanges() {
        return withReplica(replica -> replica.state == Relationship.REPLICATING, replica -> {
            deliver(replica, host.now());
            vm.replication.lastType = Relationship.PLANNED;
            Relationship other = replica.vm.replication;
            other.hasLastChanges = true;
            replica.showType(() -> other.lastType = other.hasLastChanges ? Relationship.PLANNED : other.lastType);
        });
    }

    /** A replica resumes by itself. A primary needs its replica, and sends what that lacks. */
    Optional<MsvmError> resume() {
        return vm.replication.mode != Relationship.PRIMARY
                ? Optional.empty()
                : withReplica(replica -> replica.state != Relationship.AWAITING_INITIAL, replica -> {
                    replica.vm.replication.state = Relationship.REPLICATING;
                    deliver(replica, host.now());
                });
    }

    Optional<MsvmError> reverseTo(String server, Connection connection) {
        Optional<MsvmError> refusal = ReplicaServer.refusal(host, server, connection);
        Optional<EmulatedReplication> found =
                oldPrimary().filter(old -> old.host.shape().isMeantBy(server));
        if (refusal.isPresent() || found.isEmpty()) {
            return refusal.or(() -> error("'" + server + "' has no copy that is off"));
        }
        EmulatedReplication old = found.get();
        if (host.has(Misbehaviour.REVERSAL_FAILS_HALFWAY)) {
            old.vm.replication.mode = Relationship.REPLICA;
            old.vm.replication.state = Relationship.AWAITING_INITIAL;
            return error("the connection was closed during the reversal");
        }
        noteLack(old, "reversing replication has overwritten");
        enable(old.host, old.vm, connection);
        return Optional.empty();
    }

    private Optional<EmulatedReplication> oldPrimary() {
        return peer(Relationship.PRIMARY)
                .or(() -> peer(Relationship.REPLICA)
                        .filter(other -> other.vm.replication.state == Relationship.AWAITING_INITIAL))
                .filter(old -> !old.vm.state.isInMemory());
    }

    /** Makes a failed-over replica a standby again, and discards what its guest has written since. */
    void revert() {
        Relationship own = vm.replication;
        List<Tick> all = host.ticksOf(vm);
        List<Tick> kept =
                all.stream().filter(tick -> !tick.at().isAfter(own.lastArrival)).toList();
        if (kept.size() < all.size()) {
            host.ledger().note(vm, "reverting its failover has discarded " + (all.size() - kept.size()) + " writes");
        }
        vm.diskPaths().stream().findFirst().ifPresent(disk -> host.chains.replaceTicks(disk, kept));
        own.state = Relationship.REPLICATING;
        own.failedOverType = 0;
    }

    private void failOver() {
        Relationship own = vm.replication;
        require(own.isStandby(), "is not a standby replica");
        own.state = Relationship.RECOVERED;
        own.primaryBoots = host.site().hosts().stream()
                .flatMap(each -> each.vm(vm.id()).stream())
                .mapToLong(host.site().ledger()::lastBoot)
                .max()
                .orElse(0);
        if (own.hasLastChanges) {
            showType(() -> own.failedOverType = own.isFailedOver() ? Relationship.PLANNED : 0);
        } else {
            own.failedOverType = Relationship.REGULAR;
        }
        peer(Relationship.PRIMARY)
                .filter(primary -> primary.vm.replication.isPrepared())
                .ifPresent(primary -> noteLack(primary, "a planned failover has left behind"));
    }

    private void showType(Runnable change) {
        if (host.has(Misbehaviour.PLANNED_TYPE_LATE)) {
            host.timeline().after(TYPE_DELAY, change);
        } else {
            change.run();
        }
    }

    /** Notes a loss if another copy has ticks that this one lacks. */
    private void noteLack(EmulatedReplication other, String how) {
        Set<Tick> lacking = new HashSet<>(other.host.ticksOf(other.vm));
        host.ticksOf(vm).forEach(lacking::remove);
        if (!lacking.isEmpty()) {
            host.ledger().note(vm, how + " " + lacking.size() + " writes on " + other.host.hostName());
        }
    }

    public void perform(Action action) {
        synchronized (host.site().lock()) {
            Relationship own = vm.replication;
            switch (action) {
                case FAILOVER -> failOver();
                case REVERSE -> {
                    require(own.isFailedOver(), "has not been failed over");
                    replicateTo(oldPrimary(), "old primary that is off");
                }
                case RESUME -> {
                    require(own.mode == Relationship.PRIMARY, "is not a primary");
                    replicateTo(
                            peer(Relationship.REPLICA).filter(other -> other.vm.replication.isStandby()),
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

    /** Returns this copy's ReplicationMode and ReplicationState, such as {@code 1/3}. */
    public String modeAndState() {
        synchronized (host.site().lock()) {
            return vm.replication.mode + "/" + vm.replication.state;
        }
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
                .filter(other -> other != host && other.isUp())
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
