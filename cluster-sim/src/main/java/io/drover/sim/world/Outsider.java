package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.sim.kernel.Dice;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * People and programs that handle VMs in the hypervisor, without Drover. They go by what the hosts show, and give up
 * when a host refuses. Times are in nanoseconds.
 */
public final class Outsider {
    /** Ends the reason for every change that the outsider makes. */
    private static final long MOVE_FASTEST = 200_000_000L;

    private static final long MOVE_SLOWEST = 5_000_000_000L;
    private static final long REPORTED_WITHIN = 3_000_000_000L;

    private final World world;
    private final Dice dice;

    /** The host whose disk a VM has been given. */
    private final Map<VmId, Device> devices = new HashMap<>();

    private OptionalLong attachedAt = OptionalLong.empty();

    private final Set<VmId> renamed = new HashSet<>();

    private final Bystanders bystanders;

    /** The buttons of a hypervisor's own console. */
    public enum Button {
        /** Starts a guest that is off, restores one that is saved, or resumes one that is paused. */
        START,
        TURN_OFF,
        PAUSE,
        SAVE
    }

    Outsider(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
        this.bystanders = new Bystanders(world);
    }

    public Bystanders bystanders() {
        return bystanders;
    }

    /** Gives a VM another name in its hypervisor, if that has identifiers. The name goes wherever the VM goes. */
    public void rename(VmId vm) {
        if (world.hasRegistrations()) {
            renamed.add(vm);
        }
    }

    /** Returns what the hosts call a guest. */
    VmId nameOf(VmId vm) {
        return renamed.contains(vm) ? new VmId("renamed " + vm) : bystanders.nameOf(vm);
    }

    public void press(VmId vm, Button button) {
        withIdleGuest(vm, (host, guest) -> press(host, guest, button));
    }

    private void press(SimHypervisor host, Guest guest, Button button) {
        if (button == Button.START) {
            start(host, guest);
        } else if (button == Button.TURN_OFF && guest.holdsDisks()) {
            host.become(guest, GuestState.OFF, GuestEvent.TURNED_OFF_BY_HAND);
            guest.isShutDown = true;
        } else if (button == Button.PAUSE && guest.state == GuestState.RUNNING) {
            host.become(guest, GuestState.PAUSED, GuestEvent.PAUSED_BY_HAND);
        } else if (button == Button.SAVE && guest.holdsDisks()) {
            host.saved().saveNow(guest, GuestEvent.SAVED_BY_HAND, false);
        }
    }

    private void start(SimHypervisor host, Guest guest) {
        // Hyper-V does not start a VM whose definition has been renamed.
        boolean isAtRest = (guest.state == GuestState.OFF || guest.state == GuestState.SAVED)
                && host.registrations().hasFiles(guest.spec);
        if (guest.state == GuestState.PAUSED || (isAtRest && host.memoryFree() >= guest.spec.memory())) {
            // Drover has not decided this, so no lease can prevent it: the same excuse as for a late call.
            var _ = host.execute(guest.spec, guest, GuestEvent.STARTED_BY_HAND, true);
        }
    }

    /** Moves a VM to another host in whatever state it is, as {@code Move-VM} does without its storage. */
    public void move(VmId vm, NodeId to) {
        withIdleGuest(vm, (host, guest) -> {
            GuestState before = guest.state;
            keepBusy(
                    host,
                    guest,
                    "a migration that somebody else began",
                    dice.between(MOVE_FASTEST, MOVE_SLOWEST),
                    () -> {
                        if (guest.state == before && takes(world.machine(to), host, guest)) {
                            relocate(
                                    world.machine(to).hypervisor(),
                                    host,
                                    guest,
                                    GuestEvent.MOVED_AWAY_BY_HAND,
                                    GuestEvent.MOVED_HERE_BY_HAND);
                        }
                    });
        });
    }

    private boolean takes(Machine target, SimHypervisor source, Guest guest) {
        VmId vm = guest.spec.id();
        return target.isAwake()
                && source.registrations().hasFiles(guest.spec)
                && target.reachesStorage()
                && target.hypervisor().localDisks().reachesAll(guest.spec)
                && world.network().links(source.machine.number(), target.number())
                && target.hypervisor().guest(vm) == null
                && target.hypervisor().memoryFree() >= guest.spec.memory()
                && obstacle(vm, target.hypervisor()).isEmpty()
                && (!world.windows().roles().contains(vm) || world.windows().takesRoles(target.id()))
                && !(guest.hasMemory() && world.patches().has(target.id(), BadPatches.Effect.NO_MIGRATION));
    }

    /** Moves a guest in its present state, at once. */
    void relocate(SimHypervisor target, SimHypervisor source, Guest guest, GuestEvent leaves, GuestEvent arrives) {
        Guest moved = guest.copy();
        source.remove(guest, leaves);
        VmId vm = guest.spec.id();
        target.guests.put(vm, moved);
        world.storage().register(vm, target.self);
        GuestState state = moved.state;
        moved.state = GuestState.OFF;
        if (state.isInMemory()) {
            world.storage().open(vm, target.self);
        }
        target.become(moved, state, arrives, true);
        awaitPolls();
    }

    /**
     * Backs a VM up. It cannot be moved or saved meanwhile.
     *
     * @param saves whether the guest is saved for that time instead, as one without integration services is
     */
    public void backUp(VmId vm, long length, boolean saves) {
        world.replication()
                .sides(vm)
                .forEach(side -> side.backupEndsAt = world.kernel().now() + length);
        withIdleGuest(vm, (host, guest) -> {
            if (!saves) {
                keepBusy(host, guest, "a backup", length, () -> {});
            } else if (guest.state == GuestState.RUNNING) {
                press(host, guest, Button.SAVE);
                int changes = guest.changes;
                host.calls().after(length, () -> {
                    if (host.machine.isUp() && guest.changes == changes && find(vm).equals(Optional.of(host))) {
                        start(host, guest);
                    }
                });
            }
        });
    }

    /** Gives a running guest another amount of memory, in bytes. */
    public void resize(VmId vm, long memory) {
        withIdleGuest(vm, (host, guest) -> {
            if (guest.state == GuestState.RUNNING && memory - guest.spec.memory() <= host.memoryFree()) {
                guest.spec = guest.spec.withMemory(memory);
            }
        });
    }

    /** Gives a VM a disk of its host, or takes that away. */
    public void passThrough(VmId vm, boolean isAttached) {
        if (isAttached) {
            attach(vm, MobilityLimit.PASS_THROUGH_DISK);
        } else {
            devices.remove(vm);
        }
    }

    private record Device(NodeId host, MobilityLimit kind) {}

    /** Gives a VM a disk or a device of its host, in place of any that it has. */
    public void attach(VmId vm, MobilityLimit kind) {
        withIdleGuest(vm, (host, guest) -> {
            devices.put(vm, new Device(host.self, kind));
            attachedAt = OptionalLong.of(world.kernel().now());
        });
    }

    /** Returns when a VM was last given a disk or a device of its host, in nanoseconds of the kernel's time. */
    public OptionalLong attachedAt() {
        return attachedAt;
    }

    /** Returns what ties a VM to its host, apart from a disk in the local folder. */
    public List<MobilityLimit> mobilityLimits(VmId vm) {
        if (world.replication().covers(vm)) {
            return List.of(MobilityLimit.LOCAL_FILES);
        } else if (world.windows().roles().contains(vm)) {
            return Stream.concat(
                            Stream.of(MobilityLimit.ROLE),
                            world.windows().ties().limits(vm))
                    .toList();
        }
        Device device = devices.get(vm);
        return device == null ? List.of() : List.of(device.kind());
    }

    /** Registers a replica or a restored backup of a VM on a host that does not have the VM. It stays off. */
    public void copy(VmId vm, NodeId node, boolean isReplica) {
        SimHypervisor host = world.machine(node).hypervisor();
        if (host.machine.isAwake() && host.guest(vm) == null) {
            host.definitions().addCopy(vm, isReplica);
            awaitPolls();
        }
    }

    /** Starts a host's copy of a VM, or turns it off. */
    public void runCopy(VmId vm, NodeId node, boolean isOn) {
        SimHypervisor host = world.machine(node).hypervisor();
        if (host.machine.isAwake() && host.definitions().hasCopy(vm)) {
            host.definitions().runCopy(vm, isOn);
            awaitPolls();
        }
    }

    /** Deletes a host's copy of a VM, also one that runs. */
    public void removeCopy(VmId vm, NodeId node) {
        SimHypervisor host = world.machine(node).hypervisor();
        if (host.machine.isAwake()) {
            host.definitions().removeCopy(vm);
            awaitPolls();
        }
    }

    /** A pending event keeps time from being skipped before the agents have reported a change. */
    void awaitPolls() {
        world.kernel().after(REPORTED_WITHIN, () -> {});
    }

    /** Removes all copies, bystanders and passed-through disks. */
    public void tidyUp() {
        devices.clear();
        bystanders.removeAll();
        world.machines().forEach(machine -> machine.hypervisor().definitions().removeCopies());
    }

    /** Returns whether a host cannot have a VM, because of a copy there or a disk of another host. */
    public boolean bars(VmId vm, NodeId node) {
        return obstacle(vm, world.machine(node).hypervisor()).isPresent();
    }

    /** Returns why a host cannot have a VM, because of what the outsider has done. */
    Optional<String> obstacle(VmId vm, SimHypervisor host) {
        if (host.definitions().hasCopy(vm)) {
            return Optional.of(host.self + " has a copy of VM '" + vm + "'");
        }
        return Optional.ofNullable(devices.get(vm))
                .map(Device::host)
                .filter(owner -> !owner.equals(host.self))
                .map(owner -> "VM '" + vm + "' has a disk of " + owner);
    }

    private void keepBusy(SimHypervisor host, Guest guest, String what, long length, Runnable then) {
        guest.busyWith = what;
        host.calls().after(length, () -> {
            guest.busyWith = "";
            if (host.machine.isUp()
                    && find(guest.spec.id()).equals(Optional.of(host))
                    && host.guest(guest.spec.id()) == guest) {
                then.run();
            }
        });
    }

    private void withIdleGuest(VmId vm, BiConsumer<SimHypervisor, Guest> deed) {
        find(vm).filter(host -> host.machine.isAwake()).ifPresent(host -> {
            Guest guest = host.guest(vm);
            boolean isIdle = guest != null && guest.sending == null && guest.busyWith.isEmpty();
            if (guest != null && isIdle && (guest.holdsDisks() || !guest.hasMemory())) {
                deed.accept(host, guest);
            }
        });
    }

    /** Returns the host that has a VM's disks open, or else the one that had it last. */
    private Optional<SimHypervisor> find(VmId vm) {
        return world.storage()
                .holder(vm)
                .or(() -> world.storage().lastWriter(vm))
                .map(node -> world.machine(node).hypervisor());
    }
}
