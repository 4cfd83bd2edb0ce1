package io.drover.sim.world;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.DiskUse;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Program;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A simulated host's ways to the shares: what a look at a disk finds, and what becomes of the guests. */
public final class SimShares {
    private static final String SERVER = "\\\\fs\\";
    private static final long SECOND = 1_000_000_000L;

    /** How long the file server keeps the handles of a host that has lost it, in nanoseconds. */
    public static final long HANDLES_KEPT = 30 * SECOND;

    /** How long an agent needs to notice and report that its storage is back. */
    private static final long RECOVERY_NOTICED = 10 * SECOND;

    /** The state of the way to a share, or to one disk. */
    public enum Way {
        REACHED,
        /** Looks and guests get network errors. */
        LOST,
        /** Nothing answers. */
        HUNG,
        /** It is lost, and looks fail with an error that does not say so. */
        ERROR,
        /** Nothing can be opened, but open disks work on. */
        CLOSED,
        /** It works, but the agent may not look. */
        DENIED;

        boolean servesGuests() {
            return opens() || this == CLOSED;
        }

        boolean opens() {
            return this == REACHED || this == DENIED;
        }
    }

    private final SimHypervisor host;

    /** The ways that are not sound, by share or disk. */
    private final Map<String, Way> ways = new HashMap<>();

    /** Since when the file server has not heard about the files of a guest. */
    private final Map<VmId, Long> unheardSince = new HashMap<>();

    private final List<Runnable> hungLooks = new ArrayList<>();
    private boolean isWatching;
    private long watchUntil;

    SimShares(SimHypervisor host) {
        this.host = host;
    }

    /** Returns a VM's disk on a share. */
    public static DiskSpec diskOf(VmId vm, String share) {
        return new DiskSpec(SERVER + share + "\\" + vm + ".vhdx", "vhdx").withSize(1L << 30);
    }

    /** Returns the name of the share that has a VM's disk. */
    public static Optional<String> nameOf(VmSpec vm) {
        for (DiskSpec disk : vm.disks()) {
            if (disk.path().startsWith(SERVER)) {
                return Shares.of(disk.path()).map(share -> share.substring(SERVER.length()));
            }
        }
        return Optional.empty();
    }

    /** Changes the way to a share, or to only one VM's disk on it. */
    public void set(String share, Optional<VmId> vm, Way way) {
        String place = vm.map(one -> diskOf(one, share).path()).orElse(SERVER + share);
        ways.put(place, way);
        ways.remove(place, Way.REACHED);
        changed();
    }

    /** Mends all ways. */
    public void mend() {
        ways.clear();
        changed();
    }

    private Way way(String disk) {
        if (!host.machine.reachesStorage()) {
            return Way.LOST;
        }
        return ways.isEmpty()
                ? Way.REACHED
                : ways.getOrDefault(disk, Shares.of(disk).map(ways::get).orElse(Way.REACHED));
    }

    Way way(VmSpec vm) {
        if (areSound()) {
            return Way.REACHED;
        }
        return nameOf(vm).map(share -> way(diskOf(vm.id(), share).path())).orElse(Way.REACHED);
    }

    /** Returns whether the host could open a VM's disk on a share, if nobody else had it. True if it has none. */
    public boolean opens(VmSpec vm) {
        return way(vm).opens();
    }

    /** Returns whether the host reaches all of its storage. */
    public boolean areSound() {
        return ways.isEmpty() && host.machine.reachesStorage();
    }

    /** Returns whether the host has lost a whole share. */
    public boolean hasLost(String share) {
        return !host.machine.reachesStorage()
                || !ways.getOrDefault(SERVER + share, Way.REACHED).opens();
    }

    /** Returns whether a guest's open disk on a share works. True if it has none. */
    boolean serves(Guest guest) {
        return way(guest.spec).servesGuests();
    }

    /** Returns whether the file server has closed what this host had open of a VM, with its definition. */
    public boolean isDropped(VmId vm) {
        return host.kernel.now() - unheardSince.getOrDefault(vm, host.kernel.now()) >= HANDLES_KEPT;
    }

    /** Looks at a disk for a caller.  */
    public CompletionStage<DiskAccess> poll(Program caller, String disk) {
        CompletableFuture<DiskAccess> found = new CompletableFuture<>();
        int life = caller.life();
        answer(disk, found, wakeUp -> caller.run(life, wakeUp));
        return found;
    }

    private void answer(String disk, CompletableFuture<DiskAccess> found, Consumer<Runnable> caller) {
        switch (way(disk)) {
            case REACHED -> found.complete(isOpenElsewhere(disk) ? DiskAccess.IN_USE : DiskAccess.READ);
            case LOST, CLOSED -> found.complete(DiskAccess.MISSING);
            case DENIED -> found.complete(DiskAccess.DENIED);
            case ERROR ->
                found.completeExceptionally(new HypervisorException(
                        HypervisorException.Kind.FAILED, "cannot look at " + disk, "see the simulated world"));
            case HUNG -> hungLooks.add(() -> caller.accept(() -> answer(disk, found, caller)));
        }
    }

    /** Finds out whether another host, alive or dead, has a VM's files open. The answer waits while the share hangs. */
    public void diskUse(Program caller, VmSpec vm, Consumer<DiskUse> answer) {
        Way way = host.machine.reachesStorage() ? way(vm) : Way.LOST;
        if (way == Way.HUNG) {
            int life = caller.life();
            hungLooks.add(() -> caller.run(life, () -> diskUse(caller, vm, answer)));
        } else if (!canCheck(vm)) {
            answer.accept(DiskUse.UNKNOWN);
        } else {
            boolean isOpen =
                    host.world.storage().openFor(vm.id(), host.kernel.now()).isPresent();
            answer.accept(isOpen ? DiskUse.OPEN : DiskUse.FREE);
        }
    }

    /** Returns whether the host's agent can find out if a VM's disks are free. */
    public boolean canCheck(VmSpec vm) {
        return host.machine.reachesStorage()
                && way(vm) == Way.REACHED
                && host.localDisks().reachesAll(vm);
    }

    private boolean isOpenElsewhere(String disk) {
        if (!disk.startsWith(SERVER)) {
            return false;
        }
        VmId vm = new VmId(disk.substring(disk.lastIndexOf('\\') + 1, disk.lastIndexOf('.')));

        return host.world
                .storage()
                .holder(vm)
                .filter(holder -> !holder.equals(host.self)
                        && !host.world.machine(holder).hypervisor().shares().isDropped(vm))
                .isPresent();
    }

    /** Called when a way may have changed. Guests notice at their next request. */
    void changed() {
        List<Runnable> waiting = List.copyOf(hungLooks);
        hungLooks.clear();
        waiting.forEach(Runnable::run);
        if (!isWatching && host.world.storage().hasShares()) {
            isWatching = true;
            host.kernel.after(host.dice.between(0, SECOND), this::watch);
        }
    }

    /** The pending event also keeps time from being skipped, in which agents would look at no disk. */
    private void watch() {
        unheardSince.keySet().retainAll(host.guests.keySet());
        if (host.machine.isAwake()) {
            List.copyOf(host.guests.values()).forEach(this::follow);
        }
        boolean isTroubled = !ways.isEmpty()
                || !host.machine.reachesStorage()
                || !unheardSince.isEmpty()
                || host.guests.values().stream().anyMatch(guest -> guest.stall != Guest.Stall.NONE);
        if (isTroubled) {
            watchUntil = host.kernel.now() + RECOVERY_NOTICED;
        }
        isWatching = host.kernel.now() < watchUntil;
        if (isWatching) {
            host.kernel.after(SECOND, this::watch);
        }
    }

    private void follow(Guest guest) {
        VmId vm = guest.spec.id();
        if (serves(guest)) {
            goOn(guest);
            return;
        }
        unheardSince.putIfAbsent(vm, host.kernel.now());
        if (guest.sending != null) {
            guest.sending.lostDisks();
        }
        if (guest.state == GuestState.RUNNING && guest.sending == null) {
            stall(guest);
        }
        if (isDropped(vm) && guest.state != GuestState.RUNNING) {
            host.world.storage().close(vm, host.self);
        }
    }

    /** Both hypervisors pause a guest whose request fails. On QEMU, one that gets no answer only waits. */
    void stall(Guest guest) {
        if (guest.state == GuestState.RUNNING && !host.world.hasRegistrations() && way(guest.spec) == Way.HUNG) {
            guest.stall = Guest.Stall.WAITING;
            return;
        }
        host.become(guest, GuestState.PAUSED, GuestEvent.STALLS);
        guest.stall = Guest.Stall.PAUSED;
    }

    /** Hyper-V resumes a guest by itself and asks for no lease, unless another host has had the VM. QEMU has to be told. */
    private void goOn(Guest guest) {
        VmId vm = guest.spec.id();
        unheardSince.remove(vm);
        if (guest.stall == Guest.Stall.WAITING) {
            guest.stall = Guest.Stall.NONE;
        }
        Storage storage = host.world.storage();
        boolean isStillOwn = guest.holdsDisks()
                && !guest.hasLostHandles
                && storage.lastWriter(vm).equals(Optional.of(host.self));
        if (isStillOwn) {
            storage.reopen(vm, host.self);
        }
        if (isStillOwn && guest.stall == Guest.Stall.PAUSED && host.world.hasRegistrations()) {
            host.become(guest, GuestState.RUNNING, GuestEvent.REGAINS_DISKS, !host.machine.mayRunGuests());
        }
    }
}
