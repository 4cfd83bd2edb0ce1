package io.drover.sim.world;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.GuestHardware;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.kernel.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A host's hypervisor, of the kind with an explicit hand-over. Guests keep running whatever happens to the agent, and a
 * call completes even if its caller has died.
 */
public final class SimHypervisor {

    final Kernel kernel;
    final Dice dice;
    final Machine machine;
    final World world;
    final NodeId self;
    final TreeMap<VmId, Guest> guests = new TreeMap<>();

    private final HypervisorCalls calls = new HypervisorCalls(this);
    private final GuestTransfers transfers = new GuestTransfers(this, calls);
    private final GuestStops stops = new GuestStops(this, calls);
    private final LeaseStops leaseStops = new LeaseStops(this, calls);
    private final SavedGuests saved = new SavedGuests(this, calls);
    private final GuestListings listings = new GuestListings(this, calls);
    private final SimLocalDisks localDisks = new SimLocalDisks(this);
    private final SimShares shares = new SimShares(this);
    private final SimDefinitions definitions = new SimDefinitions(this);
    private final SimRegistrations registrations = new SimRegistrations(this, calls);
    private final SimReplicaService replicas = new SimReplicaService(this, calls);
    private final SimPlannedFailovers plannedFailovers = new SimPlannedFailovers(this, calls);
    private final AutomaticActions automaticActions = new AutomaticActions(this);

    SimHypervisor(Kernel kernel, Dice dice, Machine machine, World world) {
        this.kernel = kernel;
        this.dice = dice;
        this.machine = machine;
        this.world = world;
        this.self = machine.id();
    }

    /** Receives a call's outcome, empty on success. Called only if the caller is still alive. */
    public interface Done extends Consumer<Optional<HypervisorException>> {}

    /** Returns the call timing. */
    public HypervisorCalls calls() {
        return calls;
    }

    public GuestTransfers transfers() {
        return transfers;
    }

    public GuestStops stops() {
        return stops;
    }

    public LeaseStops leaseStops() {
        return leaseStops;
    }

    public GuestListings listings() {
        return listings;
    }

    public SavedGuests saved() {
        return saved;
    }

    public SimLocalDisks localDisks() {
        return localDisks;
    }

    public SimShares shares() {
        return shares;
    }

    public SimDefinitions definitions() {
        return definitions;
    }

    public SimReplicaService replicas() {
        return replicas;
    }

    public SimPlannedFailovers plannedFailovers() {
        return plannedFailovers;
    }

    public AutomaticActions automaticActions() {
        return automaticActions;
    }

    public SimRegistrations registrations() {
        return registrations;
    }

    /** Returns the true status of every guest, sorted by name, and then of the copies. */
    public List<GuestStatus> guests() {
        List<GuestStatus> all = new ArrayList<>(guests.size());
        guests.values().forEach(guest -> all.add(status(guest)));
        all.addAll(definitions.copies());
        all.addAll(registrations.lingering());
        all.addAll(replicas.testCopies());
        return all;
    }

    GuestStatus status(Guest guest) {
        VmId vm = guest.spec.id();
        boolean isKnown = world.hasRegistrations(); // Such hypervisors have identifiers and definitions.
        return new GuestStatus(
                world.outsider().bystanders().nameOf(vm),
                guest.state,
                guest.hasMemory() ? guest.spec.memory() : 0,
                guest.sending != null,
                "",
                isKnown ? SimDefinitions.identifierOf(vm) : "",
                isKnown ? SimDefinitions.pathOf(guest.spec) : "",
                guest.isShutDown || guest.isStoppedByWindows,
                isKnown || guest.spec.disks().isEmpty() || guest.state != GuestState.RUNNING
                        ? Optional.empty()
                        : Optional.of(new GuestHardware(
                                guest.spec.machine(), guest.spec.networks(), guest.spec.disks(), Map.of())),
                guest.busyWith,
                world.replication().side(vm, self).map(side -> side.role).orElse(ReplicationRole.NONE),
                guest.vitals(),
                false,
                0,
                "");
    }

    /** Returns a guest's state; empty if there is no such guest. */
    public Optional<GuestState> state(VmId vm) {
        return Optional.ofNullable(guests.get(vm)).map(guest -> guest.state);
    }

    /** Returns whether a guest is running here. */
    public boolean isExecuting(VmId vm) {
        Guest guest = guests.get(vm);
        return guest != null && guest.state.isExecuting();
    }

    /** Returns whether a guest is running here, and its disks answer. */
    public boolean hasWorkingDisks(VmId vm) {
        Guest guest = guests.get(vm);
        return guest != null
                && guest.state.isExecuting()
                && guest.stall == Guest.Stall.NONE
                && !guest.hasLostHandles
                && shares.serves(guest);
    }

    /** Returns the guests that are running here, including those that the cluster does not know. */
    public List<VmId> executing() {
        return guests.keySet().stream().filter(this::isExecuting).toList();
    }

    /** Returns whether any guest is running here. */
    public boolean isExecutingAny() {
        return guests.values().stream().anyMatch(guest -> guest.state.isExecuting());
    }

    /** Returns the bytes used by guests. */
    public long memoryTaken() {
        long taken = 0;
        for (Guest guest : guests.values()) {
            taken += guest.hasMemory() ? guest.spec.memory() : 0;
        }
        return taken;
    }

    /** Returns whether any guest, or any conflicting copy of one, is neither off nor saved. */
    public boolean hasGuestsInMemory() {
        return guests().stream().anyMatch(guest -> guest.state().isInMemory());
    }

    /** Returns the bytes available to new guests. */
    public long memoryFree() {
        return Math.max(0, machine.memory() - memoryTaken());
    }

    /**
     * Starts a guest from its disks, unless it is already running.
     *
     * @param decidedAt virtual time at which the caller checked that it may do so
     */
    public void start(Program caller, VmSpec vm, long decidedAt, Done done) {
        calls.call(caller, calls.startTime(), counting(vm.id(), done), () -> {
            Optional<HypervisorException> failed = startNow(vm, calls.isLate(decidedAt));
            if (failed.filter(why -> why.kind() == Kind.STORAGE_LOCKED).isPresent() && machine.reachesStorage()) {
                world.storage().request(vm.id());
            }
            return failed;
        });
    }

    /** Counts a start that fails for no cause that anybody could tell from the VM's own. */
    Done counting(VmId vm, Done done) {
        return outcome -> {
            if (outcome.filter(why -> why.kind() == Kind.FAILED).isPresent()) {
                world.faults().noteFailure(vm, kernel.now());
            }
            done.accept(outcome);
        };
    }

    private Optional<HypervisorException> startNow(VmSpec vm, boolean isLate) {
        replicas.noteCall(vm.id(), "starts");
        Guest now = guests.get(vm.id());
        if (now != null && now.state == GuestState.RUNNING) {
            return Optional.empty();
        }
        Optional<HypervisorException> barred = registrations.refusalToStart(vm);
        if (barred.isPresent()) {
            return barred;
        }
        if (now != null && now.state == GuestState.SAVED && world.hasRegistrations()) {
            // The guest arrived between the caller's poll and this call.
            return failure(Kind.STORAGE_LOCKED, "VM '" + vm.id() + "' has just come to " + self + ", and is saved");
        }
        if (now != null && now.state != GuestState.OFF) {
            return failure(Kind.REFUSED, "cannot start VM '" + vm.id() + "': it is " + now.state);
        }
        if (now != null && world.hasRegistrations() && !(machine.reachesStorage() && shares.opens(vm))) {
            return failure(Kind.STORAGE_AWAY, "the storage of VM '" + vm.id() + "' is away");
        }
        if (world.faults().isDue(vm.id(), GuestFaults.Act.START, self)) {
            return failure(Kind.FAILED, "VM '" + vm.id() + "' does not start");
        }
        Optional<String> obstacle = world.outsider().obstacle(vm.id(), this);
        if (obstacle.isPresent()) {
            return failure(Kind.FAILED, obstacle.get());
        }
        if (memoryFree() < vm.memory()) {
            return failure(Kind.OUT_OF_MEMORY, "no room for VM '" + vm.id() + "' on " + self);
        }
        Optional<NodeId> registered = transfers.registeredElsewhere(vm);
        if (registered.isPresent()) {
            return failure(Kind.STORAGE_LOCKED, "VM '" + vm.id() + "' is registered on " + registered.get());
        }

        return execute(vm, null, GuestEvent.STARTS, isLate);
    }

    /** Hyper-V runs no VM with more processors than the host has. */
    public boolean hasProcessorsFor(VmSpec vm) {
        return !world.hasRegistrations() || vm.cpus() <= machine.cpus();
    }

    /** Opens a guest's disks and runs it. This is the only way a guest starts running here. */
    Optional<HypervisorException> execute(VmSpec vm, @Nullable Guest now, GuestEvent what, boolean isLate) {
        automaticActions.runs(vm.id());
        boolean isServed = (now != null && now.holdsDisks()) ? shares.serves(now) : shares.opens(vm);
        if (!machine.reachesStorage() && SimShares.nameOf(vm).isEmpty()) {
            // A real agent learns this by a look at the share, which a VM without disks does not name.
            return failure(Kind.STORAGE_AWAY, "the storage of VM '" + vm.id() + "' is away");
        }
        if ((now == null || !now.hasMemory()) && world.patches().has(self, BadPatches.Effect.NO_START)) {
            return failure(Kind.FAILED, "the worker process of VM '" + vm.id() + "' does not start");
        }
        if (!world.replication().letsRun(vm.id(), self)) {
            return failure(Kind.FAILED, "VM '" + vm.id() + "' is prepared for a planned failover");
        }
        if (!hasProcessorsFor(vm)) {
            return failure(Kind.REFUSED, self + " has too few processors for VM '" + vm.id() + "'");
        }
        if (!localDisks.reachesAll(vm) || !isServed) {
            return failure(Kind.STORAGE_UNREACHABLE, self + " does not reach the disks of VM '" + vm.id() + "'");
        }
        if (registrations.areKeptForTheDead(vm.id())) {
            return failure(Kind.STORAGE_LOCKED, "the file server keeps the disks of VM '" + vm.id() + "' open");
        }
        boolean isOutdated = now != null
                && now.hasMemory()
                && now.hasLostHandles
                && !world.storage().lastWriter(vm.id()).equals(Optional.of(self));
        boolean isOpen = isExcused(isLate)
                ? world.storage().intrude(vm.id(), self)
                : world.storage().open(vm.id(), self);
        if (!isOpen) {
            NodeId holder = world.storage().holder(vm.id()).orElseThrow();
            world.truth().refusedByLock(vm.id(), self, holder, what, isExcused(isLate));
            return failure(Kind.STORAGE_LOCKED, "the disks of VM '" + vm.id() + "' are open on " + holder);
        }
        Guest guest = now == null ? new Guest(vm, GuestState.RUNNING) : now;
        if (now == null || !now.hasMemory()) {
            registrations.loads(guest, isExcused(isLate));
        }
        if (isOutdated && !isExcused(isLate)) {
            world.truth().goesOnFromOldMemory(vm.id(), self);
        }
        guest.hasLostHandles = false;
        guests.put(vm.id(), guest);
        become(guest, GuestState.RUNNING, what, isLate);
        return Optional.empty();
    }

    /**
     * Resumes a paused guest.
     *
     * @param decidedAt virtual time at which the caller checked that it may do so
     */
    public void resume(Program caller, VmId vm, long decidedAt, Done done) {
        calls.callOn(vm, caller, calls.quickTime(), done, () -> resumeNow(vm, decidedAt));
    }

    Optional<HypervisorException> resumeNow(VmId vm, long decidedAt) {
        Guest guest = guests.get(vm);
        if (guest == null || !guest.hasMemory()) {
            return failure(Kind.NO_SUCH_GUEST, "cannot resume VM '" + vm + "': it does not run on " + self);
        }
        if (guest.sending != null && guest.state == GuestState.PAUSED) {
            return failure(Kind.REFUSED, "cannot resume VM '" + vm + "': it is being sent");
        }
        if (guest.state == GuestState.PAUSED && !shares.serves(guest)) {
            shares.stall(guest);
            return Optional.empty();
        }
        return switch (guest.state) {
            case RUNNING -> Optional.empty();
            case PAUSED, DEPARTED, ARRIVED -> execute(guest.spec, guest, GuestEvent.RESUMES, calls.isLate(decidedAt));
            case INCOMING, OFF, SAVED -> failure(Kind.REFUSED, "cannot resume VM '" + vm + "': it is " + guest.state);
        };
    }

    /** Force-kills a guest, as if its process had died. No injected fault prevents this. */
    public void kill(VmId vm, GuestEvent why) {
        Guest guest = guests.get(vm);
        if (guest != null && guest.hasMemory()) {
            become(guest, GuestState.OFF, why);
        }
    }

    /** Crashes a running guest. */
    public void crash(VmId vm) {
        if (isExecuting(vm)) {
            world.faults().noteFailure(vm, kernel.now());
            kill(vm, GuestEvent.CRASHES);
        }
    }

    /** Makes a guest's system hang. */
    public void hang(VmId vm) {
        Guest guest = guests.get(vm);
        if (guest != null && isExecuting(vm)) {
            guest.hangs = true;
        }
    }

    /** Makes a guest one that has no heartbeat to ask for. */
    public void removeHeartbeat(VmId vm) {
        Guest guest = guests.get(vm);
        if (guest != null) {
            guest.lacksHeartbeat = true;
        }
    }

    /** See {@link #removeHeartbeat}. */
    public boolean lacksHeartbeat(VmId vm) {
        Guest guest = guests.get(vm);
        return guest != null && guest.lacksHeartbeat;
    }

    /** Returns whether a guest hangs, or did when it was turned off. */
    public boolean hasHung(VmId vm) {
        Guest guest = guests.get(vm);
        return guest != null && guest.hangs;
    }

    /** Shuts a guest down from inside. */
    public void shutDownInside(VmId vm) {
        Guest guest = guests.get(vm);
        if (guest != null && isExecuting(vm)) {
            kill(vm, GuestEvent.SHUT_DOWN_INSIDE);
            guest.isShutDown = true;
        }
    }

    /** Destroys the local remains of a guest that is not running here. */
    public void forget(Program caller, VmId vm, Done done) {
        calls.callOn(vm, caller, calls.quickTime(), done, () -> {
            Guest guest = guests.get(vm);
            if (guest != null && guest.holdsDisks()) {
                return failure(Kind.REFUSED, "cannot forget VM '" + vm + "': it is " + guest.state);
            }
            if (guest != null) {
                remove(guest, GuestEvent.FORGOTTEN);
            }
            return Optional.empty();
        });
    }

    void remove(Guest guest, GuestEvent what) {
        become(guest, GuestState.OFF, what);
        guests.remove(guest.spec.id());
    }

    @Nullable
    Guest guest(VmId vm) {
        return guests.get(vm);
    }

    /** Places a guest as if it had always run here. */
    public void place(VmSpec vm) {
        if (execute(vm, null, GuestEvent.RUNS, false).isPresent()) {
            throw new IllegalStateException("VM '" + vm.id() + "' cannot run on " + self);
        }
    }

    /** Kills all guests at once. Saved guests survive the reboot, and so do registrations. */
    void powerLost() {
        automaticActions.powerLost();
        replicas.powerLost();
        plannedFailovers.powerLost();
        definitions.powerLost();
        calls.stopServiceFor(0);
        for (Guest guest : List.copyOf(guests.values())) {
            guest.busyWith = "";
            boolean isRegistered = world.hasRegistrations() && (guest.holdsDisks() || guest.state == GuestState.OFF);
            if (isRegistered) {
                // Windows remembers that a role is offline.
                boolean staysOffline =
                        guest.isShutDown && world.windows().roles().contains(guest.spec.id());
                registrations.dies(guest);
                become(guest, GuestState.OFF, GuestEvent.LOSES_HOST);
                guest.isShutDown = staysOffline;
            } else if (guest.state != GuestState.SAVED) {
                remove(guest, GuestEvent.LOSES_HOST);
            }
        }
    }

    /** Called when the host is suspended: nothing runs, and the storage releases the host's locks. */
    void standStill() {
        guests.forEach((vm, guest) -> {
            world.storage().close(vm, self);
            if (guest.state.isExecuting()) {
                world.truth().executes(vm, self, false, GuestEvent.SUSPENDED, false);
            }
        });
    }

    /** Called when the host wakes up: its guests resume, even if another host has opened their disks. */
    void goOn() {
        for (Guest guest : List.copyOf(guests.values())) {
            VmId vm = guest.spec.id();
            if (guest.holdsDisks()) {
                world.storage().intrude(vm, self);
            }
            if (guest.state.isExecuting()) {
                world.truth().executes(vm, self, true, GuestEvent.WAKES_UP, isExcused(false));
            }
        }
    }

    void become(Guest guest, GuestState next, GuestEvent why) {
        become(guest, next, why, false);
    }

    void become(Guest guest, GuestState next, GuestEvent why, boolean isLate) {
        boolean executed = guest.state.isExecuting() && guest.changes > 0;
        GuestState before = guest.state;
        guest.state = next;
        guest.isShutDown = false;
        guest.isStoppedByWindows = false;
        guest.stall = Guest.Stall.NONE;
        guest.hangs &= before != GuestState.OFF;
        if (guest.sending != null && !guest.hasMemory()) {
            guest.sending.lostGuest();
        }
        guest.changes++;
        leaseStops.changed(guest, executed);
        VmId vm = guest.spec.id();
        if (!guest.holdsDisks()) {
            guest.hasLostHandles = false;
            world.storage().close(vm, self);
        }
        world.truth().changes(new Truth.Change(vm, self, before, next, why, isExcused(isLate)));
        if (executed != next.isExecuting()) {
            world.truth().executes(vm, self, next.isExecuting(), why, isExcused(isLate));
        }
        world.guestIs(self, next);
        if (world.journal().isKept()) {
            world.journal().note(vm + " on " + self + " " + why + ": " + next);
        }
    }

    private boolean isExcused(boolean isLate) {
        return isLate || machine.sleep().isWakingLate();
    }

    static Optional<HypervisorException> failure(Kind kind, String text) {
        return Optional.of(new HypervisorException(kind, text, "see the simulated world"));
    }
}
