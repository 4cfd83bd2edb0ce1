package io.drover.sim.world;

import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.StartAction;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What Hyper-V does by itself when its host shuts down or boots. It saves the guests on the host's own disks, and starts
 * those that were running. Only a replicated VM can have another start action. Guests on shares have neither action.
 */
public final class AutomaticActions {
    private final SimHypervisor host;
    private final Set<VmId> wereRunning = new HashSet<>();
    private final Set<VmId> startedAtBoot = new HashSet<>();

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
    }

    private void noteIfRunning(VmId vm) {
        if (host.isExecuting(vm) || host.definitions().runsCopy(vm)) {
            wereRunning.add(vm);
        }
    }

    void booted() {
        for (Guest guest : List.copyOf(host.guests.values())) {
            if (applyTo(guest.spec.id()) && starts(guest.spec.id())) {
                GuestEvent how =
                        guest.state == GuestState.SAVED ? GuestEvent.RESTORED_AT_BOOT : GuestEvent.STARTS_AT_BOOT;
                var unused = host.execute(guest.spec, guest, how, true);
            }
        }
        for (ReplicaSide side : host.world.replication().on(host.self)) {
            VmId vm = side.spec.id();
            if (host.guest(vm) == null && starts(vm)) {
                host.world.journal().note("the old copy of " + vm + " starts with " + host.self);
                host.definitions().runCopy(vm, true);
            }
        }
        wereRunning.clear();
    }

    private boolean starts(VmId vm) {
        boolean cannotStart = host.world
                .replication()
                .side(vm, host.self)
                .filter(side -> side.role == ReplicationRole.STANDBY || side.isPrepared)
                .isPresent();
        StartAction action = startAction(vm);
        if (!cannotStart
                && (action == StartAction.START
                        || (action == StartAction.START_IF_RUNNING && wereRunning.contains(vm)))) {
            startedAtBoot.add(vm);
        }
        return isStartedAtBoot(vm);
    }
}
