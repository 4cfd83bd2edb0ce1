package io.drover.sim.world;

import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.StartAction;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What Hyper-V does by itself when its host shuts down or boots. It saves the guests on the host's own disks, and starts
 * those that were running. Only a replicated VM can have another start action. Guests on shares have neither action.
 */
public final class AutomaticActions {
    private final SimHypervisor host;
    private final Set<VmId> wereRunning = new HashSet<>();
    private final Set<VmId> startedAtBoot = new HashSet<>();

    /** The VMs whose delayed start is still to come. */
    private final Set<VmId> delayed = new HashSet<>();

    AutomaticActions(SimHypervisor host) {
        this.host = host;
    }

    /** Returns whether this host has a guest of the VM, and the actions apply to it. */
    public boolean applyTo(VmId vm) {
        return host.world.hasRegistrations() && host.localDisks().hasDiskOf(vm);
    }

    public StartAction startAction(VmId vm) {
        return host.world
                .replication()
                .side(vm, host.self)
                .map(ReplicaSide::startAction)
                .orElse(StartAction.START_IF_RUNNING);
    }

    /** Returns whether Hyper-V has tried to start a guest or an old copy in the host's current boot. */
    public boolean isStartedAtBoot(VmId vm) {
        return startedAtBoot.contains(vm);
    }

    /** Returns whether Hyper-V will start a guest once its delay is over. */
    public boolean isDelayed(VmId vm) {
        return delayed.contains(vm);
    }

    /** Drops the delayed start of a guest that somebody else starts. */
    void runs(VmId vm) {
        delayed.remove(vm);
    }

    /** Saves the guests of a host that shuts down, and returns whether there were any. */
    public boolean saveGuests() {
        List<Guest> guests = host.guests.values().stream()
                .filter(guest -> applyTo(guest.spec.id()) && guest.holdsDisks() && guest.sending == null)
                .toList();
        for (Guest guest : guests) {
            noteIfRunning(guest.spec.id());
            host.saved().saveNow(guest, GuestEvent.SAVED_WITH_HOST, false);
        }
        return !guests.isEmpty();
    }

    void powerLost() {
        host.guests.keySet().forEach(this::noteIfRunning);
        host.world.replication().on(host.self).forEach(side -> noteIfRunning(side.spec.id()));
        startedAtBoot.clear();
        delayed.clear();
    }

    private void noteIfRunning(VmId vm) {
        if (host.isExecuting(vm) || host.definitions().runsCopy(vm)) {
            wereRunning.add(vm);
        }
    }

    void booted() {
        List<VmId> own = Stream.concat(
                        host.guests.keySet().stream().filter(this::applyTo),
                        host.world.replication().on(host.self).stream().map(side -> side.spec.id()))
                .distinct()
                .filter(vm -> mayStart(vm) && (startAction(vm) == StartAction.START || wereRunning.contains(vm)))
                .toList();
        for (VmId vm : own) {
            host.world
                    .replication()
                    .side(vm, host.self)
                    .map(ReplicaSide::startDelay)
                    .filter(Duration::isPositive)
                    .ifPresentOrElse(delay -> startLater(vm, delay), () -> start(vm));
        }
        wereRunning.clear();
    }

    private void startLater(VmId vm, Duration delay) {
        int boot = host.machine.powerCycles();
        delayed.add(vm);
        host.kernel.after(delay.toNanos(), () -> {
            if (host.machine.powerCycles() == boot && delayed.remove(vm) && mayStart(vm)) {
                start(vm);
            }
        });
    }

    private void start(VmId vm) {
        startedAtBoot.add(vm);
        Guest guest = host.guest(vm);
        if (guest == null) {
            host.world.journal().note("the old copy of " + vm + " starts with " + host.self);
            host.definitions().runCopy(vm, true);
        } else if (!guest.state.isInMemory()) {
            GuestEvent how = guest.state == GuestState.SAVED ? GuestEvent.RESTORED_AT_BOOT : GuestEvent.STARTS_AT_BOOT;
            var _ = host.execute(guest.spec, guest, how, true);
        }
    }

    private boolean mayStart(VmId vm) {
        return startAction(vm) != StartAction.NOTHING
                && host.world
                        .replication()
                        .side(vm, host.self)
                        .filter(side -> side.role == ReplicationRole.STANDBY || side.isPrepared)
                        .isEmpty();
    }
}
