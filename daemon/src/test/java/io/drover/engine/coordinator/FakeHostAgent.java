package io.drover.engine.coordinator;

import io.drover.engine.agent.Duties;
import io.drover.engine.agent.Duty;
import io.drover.engine.agent.GuestCall;
import io.drover.engine.agent.LocalGuest;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LeaseState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The agent of a {@link FakeHost}. It obeys its lease and carries out its {@link Duties}. */
final class FakeHostAgent {
    private final ClusterModel cluster;
    private final FakeHost host;
    private final NodeId id;
    private final Map<VmId, LocalGuest> locals = new HashMap<>();
    private final Set<VmId> shuttingDown = new HashSet<>();
    private boolean isSlow;
    /** Guests that the lease holds, and no person. */
    private final Set<VmId> heldByLease = new TreeSet<>();

    private Duties duties;

    FakeHostAgent(ClusterModel cluster, FakeHost host) {
        this.cluster = cluster;
        this.host = host;
        this.id = host.id();
        this.duties = new Duties(id, host.incarnation(), false);
    }

    /** Forgets what the previous incarnation knew. */
    void joined() {
        duties = new Duties(id, host.incarnation(), false);
        locals.clear();
        host.migrations.clear();
    }

    void restarted() {
        joined();
        shuttingDown.clear();
    }

    void powerLost() {
        host.migrations.clear();
        heldByLease.clear();
    }

    void slow() {
        isSlow = true;
    }

    /** Does what there is to do. */
    void act() {
        if (host.isUp()) {
            host.lease().renew();
        }
        if (host.isPowered()) {
            obeyLease();
        }
        if (!host.inContact() || host.lease().state() != LeaseState.HELD) {
            return;
        }
        host.migrations.advance();
        Set<VmId> concerned = new TreeSet<>(host.guests.keySet());
        cluster.vms().values().stream()
                .filter(vm -> vm.phase().nodes().contains(id))
                .forEach(vm -> concerned.add(vm.id()));
        concerned.forEach(this::attend);
    }

    /** What the agent does, or the watchdog process where the agent stands still. */
    private void obeyLease() {
        boolean isFenced = host.inContact() && cluster.nodes().get(id).fencing() != FencingState.CLEAR;
        if (host.inContact() && (isFenced || host.lease().isRevoked())) {
            holdEverything();
            host.joinAgain();
            host.lease().renew();
            return;
        }
        LeaseState state = host.lease().state();
        if (state == LeaseState.HELD) {
            resumeHeld();
            return;
        }
        holdEverything();
        if (state == LeaseState.GIVEN_UP) {
            heldByLease.forEach(vm -> host.guests.computeIfPresent(vm, (key, guest) -> GuestState.OFF));
            heldByLease.clear();
        }
    }

    private void holdEverything() {
        // While nothing executes here yet there is nothing to lose: a lease that was never held has no end.
        host.guests.replaceAll((vm, guest) -> {
            if (guest == GuestState.RUNNING) {
                heldByLease.add(vm);
                return GuestState.PAUSED;
            }
            return guest;
        });
    }

    private void resumeHeld() {
        for (VmId vm : List.copyOf(heldByLease)) {
            Optional<VmRecord> record = host.inContact() ? cluster.vm(vm) : Optional.empty();
            boolean isMine = record.filter(known -> known.phase().equals(new Phase.Placed(id, host.incarnation())))
                    .isPresent();
            if (isMine && host.guests.get(vm) == GuestState.PAUSED) {
                host.guests.put(vm, GuestState.RUNNING);
            }
            if (isMine || host.guests.get(vm) != GuestState.PAUSED) {
                heldByLease.remove(vm);
            }
        }
    }

    private void attend(VmId vm) {
        if (cluster.vm(vm).filter(record -> record.spec().isRole()).isPresent()) {
            // The test plays the Windows cluster that manages it.
            return;
        }
        for (int i = 0; i < 8; i++) {
            Optional<VmRecord> record = cluster.vm(vm);
            if (record.isEmpty() || (isSlow && record.get().phase() instanceof Phase.Assigned)) {
                return;
            }
            host.memoryOf.put(vm, record.get().spec().memory());
            Optional<Duty> duty = duties.next(record.get(), local(vm), cluster.settings(), cluster.now());
            if (duty.isEmpty() || !perform(record.get(), duty.get())) {
                return;
            }
        }
        throw new AssertionError("the agent of " + id + " does not come to rest about " + cluster.vm(vm));
    }

    private LocalGuest local(VmId vm) {
        boolean session = cluster.vm(vm)
                .filter(record -> record.phase() instanceof Phase.Migrating migrating
                        && migrating.nodes().contains(id)
                        && cluster.host(migrating.source()).migrations.isSending(vm)
                        && cluster.isLinked(host, cluster.host(migrating.source())))
                .isPresent();
        LocalGuest guest = locals.getOrDefault(vm, LocalGuest.UNKNOWN)
                .withState(Optional.ofNullable(host.guests.get(vm)))
                .withHasSession(session);
        if (host.guests.get(vm) == GuestState.RUNNING) {
            // It has run: the next time that it is found off is a failure.
            guest = guest.withStartable(false);
            locals.put(vm, guest);
        }
        return guest;
    }

    /** Returns whether there may be more to do. */
    private boolean perform(VmRecord record, Duty duty) {
        VmId vm = record.id();
        if (duty instanceof Duty.Store write) {
            boolean counted = write.next().failures().size() > record.failures().size();
            if (counted || record.phase() instanceof Phase.Assigned) {
                locals.put(vm, local(vm).withStartable(true));
            }
            cluster.store(write.next());
        } else if (duty instanceof GuestCall call) {
            return call(record, call);
        } else if (duty instanceof Duty.Send send) {
            Phase.Migrating migration = send.migration();
            locals.put(
                    vm,
                    local(vm)
                            .withSeen(Optional.of(new LocalGuest.Attempt(migration.operation(), migration.attempt()))));
            host.migrations.send(record, migration);
        } else if (duty instanceof Duty.MoveStorage) {
            // It takes its time; the test says how it ends.
            return false;
        } else if (duty instanceof Duty.Recover) {
            if (record.phase() instanceof Phase.Migrating migration) {
                return host.migrations.recover(record, migration);
            }
            // What a migration has left here belongs to somebody else.
            host.guests.remove(vm);
        }
        return true;
    }

    private boolean call(VmRecord record, GuestCall call) {
        VmId vm = record.id();
        switch (call.kind()) {
            case START -> {
                return start(record);
            }
            case SHUT_DOWN, TURN_OFF -> {
                return stop(vm, call.grace());
            }
            case RESTORE -> host.guests.put(vm, GuestState.RUNNING);
            case SAVE -> host.guests.put(vm, GuestState.SAVED);
            case DISCARD_SAVED_STATE -> host.guests.put(vm, GuestState.OFF);
            case TURN_OFF_COPY -> {
                if (host.guests.put(vm, GuestState.OFF) == GuestState.RUNNING) {
                    cluster.copyTurnedOff(vm);
                }
            }
            case FORGET -> host.guests.remove(vm);
            default -> throw new AssertionError("not modelled: " + call);
        }
        return true;
    }

    private boolean start(VmRecord record) {
        VmId vm = record.id();
        if (cluster.guestFaults.failsToStart(vm, id)) {
            Instant later = cluster.now().plusSeconds(2);
            locals.put(vm, local(vm).withStartable(true).withNotBefore(Optional.of(later)));
            cluster.store(
                    duties.failed(record, "its disk is missing", cluster.now()).next());
            return false;
        }
        host.guests.put(vm, GuestState.RUNNING);
        return true;
    }

    /** A guest that listens is off at the next look. */
    private boolean stop(VmId vm, Duration grace) {
        if (cluster.guestFaults.isUnstoppable(vm)) {
            return false;
        }
        boolean wait = !grace.isZero() && (cluster.guestFaults.isDeaf(vm) || shuttingDown.add(vm));
        if (wait) {
            return false;
        }
        shuttingDown.remove(vm);
        host.guests.put(vm, GuestState.OFF);
        return true;
    }
}
