package io.drover.sim.world;

import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.SendListener;
import io.drover.hypervisor.SendOptions;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.SimHypervisor.Done;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Moves guests and their registrations between simulated hypervisors. */
public final class GuestTransfers {
    private static final long MILLI = 1_000_000L;

    /** How long the last part of a guest's state may take to arrive once its target was told to let it run. */
    private static final long ARRIVAL_LIMIT = 30_000 * MILLI;

    private static final long POLL_EVERY = 5 * MILLI;

    private final SimHypervisor host;
    private final HypervisorCalls calls;
    private long slotsTakenUntil;

    GuestTransfers(SimHypervisor host, HypervisorCalls calls) {
        this.host = host;
        this.calls = calls;
    }

    /** Returns the other live host, if any, that ran the VM last and has this definition of it open. */
    public Optional<NodeId> registeredElsewhere(VmSpec spec) {
        VmId vm = spec.id();
        if (!host.world.hasRegistrations()) {
            return Optional.empty();
        }
        return host.world
                .storage()
                .lastWriter(vm)
                .filter(last -> !last.equals(host.self))
                .filter(last -> host.world.machine(last).isUp())
                .filter(last -> !host.world.machine(last).hypervisor().shares().isDropped(vm))
                .filter(last ->
                        host.world.machine(last).hypervisor().transfers().holdsConfiguration(vm))
                .filter(last ->
                        host.world.machine(last).hypervisor().registrations().has(spec));
    }

    private boolean holdsConfiguration(VmId vm) {
        Guest guest = host.guests.get(vm);
        return guest != null && isRegistered(vm) && !guest.hasLostHandles;
    }

    private boolean isRegistered(VmId vm) {
        Guest guest = host.guests.get(vm);
        return guest != null && (guest.state == GuestState.OFF || guest.state == GuestState.SAVED);
    }

    /** Hands the registration of a guest that is off or saved over to a host that does not have it. */
    public void handOver(Program caller, VmId vm, Machine target, Done done) {
        calls.call(caller, calls.startTime(), done, () -> {
            Guest guest = host.guests.get(vm);
            if (guest == null || target.hypervisor().guest(vm) != null) {
                return Optional.empty();
            }
            if (!isRegistered(vm) || !guest.busyWith.isEmpty()) {
                return SimHypervisor.failure(
                        Kind.REFUSED, "cannot hand VM '" + vm + "' over from " + host.self + ": it is " + guest.state);
            }
            if (!host.shares().opens(guest.spec)
                    || !target.hypervisor().shares().opens(guest.spec)) {
                return SimHypervisor.failure(Kind.STORAGE_AWAY, "cannot hand VM '" + vm + "' over without its storage");
            }
            if (!target.isAwake()) {
                return SimHypervisor.failure(
                        Kind.UNREACHABLE, "cannot hand VM '" + vm + "' over: " + target.id() + " is down");
            }
            Optional<String> obstacle = host.world
                    .outsider()
                    .obstacle(vm, target.hypervisor())
                    .or(() -> target.hypervisor().registrations().bar(vm));
            if (obstacle.isPresent()) {
                return SimHypervisor.failure(Kind.REFUSED, obstacle.get());
            }
            Guest arrived = guest.copy();
            host.remove(guest, GuestEvent.HANDED_OVER);
            target.hypervisor().transfers().register(arrived);
            return Optional.empty();
        });
    }

    private void register(Guest guest) {
        VmId vm = guest.spec.id();
        host.guests.put(vm, guest);
        host.world.storage().register(vm, host.self);
        host.become(guest, guest.state, GuestEvent.REGISTERED);
    }

    /**
     * On the target, resumes a guest once all its state has arrived. A pause cancels the request.
     *
     * @param decidedAt virtual time at which the caller checked that it may do so
     */
    public void resumeArriving(Program caller, VmId vm, long decidedAt, Done done) {
        Guest meant = host.guests.get(vm);
        calls.begin(caller, calls.quickTime(), done, told -> {
            if (meant != null) {
                meant.isAwaited = true;
            }
            awaitArrival(vm, meant, decidedAt, host.kernel.now() + ARRIVAL_LIMIT, told);
        });
    }

    private void awaitArrival(VmId vm, @Nullable Guest meant, long decidedAt, long end, Done done) {
        if (meant == null || host.guests.get(vm) != meant) {
            done.accept(calls.gone(vm));
        } else if (!meant.isAwaited) {
            done.accept(SimHypervisor.failure(Kind.REFUSED, "cannot resume VM '" + vm + "': it was paused meanwhile"));
        } else if (meant.state != GuestState.INCOMING || host.kernel.now() > end) {
            done.accept(host.resumeNow(vm, decidedAt));
        } else {
            calls.after(POLL_EVERY, () -> awaitArrival(vm, meant, decidedAt, end, done));
        }
    }

    /** Lets migrations that are not Drover's take all of this host's slots, for so many nanoseconds. */
    public void takeSlots(long length) {
        slotsTakenUntil = Math.max(slotsTakenUntil, host.kernel.now() + length);
    }

    /** Returns why this host cannot take part in another migration now. */
    Optional<String> noSlot() {
        return host.kernel.now() < slotsTakenUntil
                ? Optional.of(host.self + " has reached its limit of simultaneous migrations")
                : Optional.empty();
    }

    /** Prepares to receive a guest. */
    public void receive(Program caller, VmSpec vm, Done done) {
        calls.call(caller, host.dice.between(50 * MILLI, 200 * MILLI), done, () -> {
            Guest present = host.guests.get(vm.id());
            if (present != null && (present.state != GuestState.OFF || host.world.hasRegistrations())) {
                return SimHypervisor.failure(Kind.REFUSED, "cannot receive VM '" + vm.id() + "': it is here already");
            }
            Optional<String> obstacle = host.world
                    .outsider()
                    .obstacle(vm.id(), host)
                    .or(() -> host.registrations().bar(vm.id()));
            if (obstacle.isPresent()) {
                return SimHypervisor.failure(Kind.REFUSED, obstacle.get());
            }
            if (!host.shares().opens(vm)) {
                return SimHypervisor.failure(
                        Kind.STORAGE_UNREACHABLE, "cannot receive VM '" + vm.id() + "' without its disks");
            }
            if (host.memoryFree() < vm.memory()) {
                return SimHypervisor.failure(Kind.OUT_OF_MEMORY, "no room for VM '" + vm.id() + "' on " + host.self);
            }
            Optional<String> full = noSlot();
            if (full.isPresent()) {
                return SimHypervisor.failure(Kind.NO_SLOT, full.get());
            }
            Guest guest = new Guest(vm, GuestState.INCOMING);
            host.guests.put(vm.id(), guest);
            host.become(guest, GuestState.INCOMING, GuestEvent.EXPECTED);
            return Optional.empty();
        });
    }

    /** Starts sending a guest without changing its state. The listener receives progress and the outcome. */
    public void send(Program caller, VmId vm, Machine target, SendOptions options, SendListener listener, Done done) {
        SimMigration.Call call = new SimMigration.Call(caller, caller.life(), host.kernel.now(), listener);
        calls.callOn(vm, caller, calls.quickTime(), done, () -> {
            Guest guest = host.guests.get(vm);
            if (guest == null || !guest.holdsDisks() || guest.sending != null || !guest.busyWith.isEmpty()) {
                return SimHypervisor.failure(Kind.REFUSED, "cannot send VM '" + vm + "' from " + host.self);
            }
            if (guest.stall != Guest.Stall.NONE || !host.shares().serves(guest)) {
                return SimHypervisor.failure(Kind.STORAGE_UNREACHABLE, "cannot send VM '" + vm + "' without its disks");
            }
            guest.sending = new SimMigration(host, guest, target, options, call);
            guest.sending.begin();
            return Optional.empty();
        });
    }

    /** Requests cancellation of a transfer. Its listener receives the outcome. */
    public void cancelSending(Program caller, VmId vm, Done done) {
        calls.callOn(vm, caller, calls.quickTime(), done, () -> {
            Guest guest = host.guests.get(vm);
            if (guest != null && guest.sending != null) {
                guest.sending.cancel();
            }
            return Optional.empty();
        });
    }

    /** Destroys a received copy. */
    public void discard(Program caller, VmId vm, Done done) {
        calls.callOn(vm, caller, calls.quickTime(), done, () -> {
            Guest guest = host.guests.get(vm);
            if (guest != null && guest.holdsDisks()) {
                return SimHypervisor.failure(Kind.REFUSED, "cannot discard VM '" + vm + "': it is " + guest.state);
            }
            if (guest != null) {
                host.remove(guest, GuestEvent.DISCARDED);
            }
            return Optional.empty();
        });
    }
}
