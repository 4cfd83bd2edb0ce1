package io.drover.sim.world;

import static io.drover.sim.world.SimHypervisor.failure;

import io.drover.coordination.RecordKey;
import io.drover.hyperv.failover.ServiceRestart;
import io.drover.hyperv.failover.StaleRegistration;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.ClosingOrder;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.SimHypervisor.Done;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** How a simulated Hyper-V host loads, moves and removes the definitions of its VMs. */
public final class SimRegistrations {
    private static final long SECOND = 1_000_000_000L;
    private static final long RESTART_FASTEST = 5 * SECOND;
    private static final long RESTART_SLOWEST = 20 * SECOND;

    /** A guest opens its files again sooner than another host can. */
    private static final long REOPENING = 10_000L;

    /** For how many nanoseconds a removal without an answer bars its host. */
    private static final long LATE_EFFECT = 120_000_000_000L;

    /** A removal, with the registration as it was when that was asked for. */
    private record Removal(GuestStatus registration, long until) {}

    private final SimHypervisor host;
    private final HypervisorCalls calls;
    private final Map<VmId, Removal> removals = new TreeMap<>();

    /** The registrations whose definition was rolled back, or changed by a host that had imported it in place. */
    private final Map<VmId, Guest> changedUnderneath = new TreeMap<>();

    private final SimRemovalRehearsal trial;
    private boolean isTested;

    SimRegistrations(SimHypervisor host, HypervisorCalls calls) {
        this.host = host;
        this.calls = calls;
        this.trial = new SimRemovalRehearsal(host);
    }

    public SimRemovalRehearsal trial() {
        return trial;
    }

    /** Returns whether a VM has a definition on the file server. */
    public boolean isOnShare(VmSpec vm) {
        return host.world.hasRegistrations()
                && !host.world.replication().covers(vm.id())
                && !host.world.windows().roles().contains(vm.id());
    }

    private HypervFiles files() {
        return host.world.files();
    }

    /** Returns a VM as this host has it registered, with the path of its definition. */
    public Optional<VmSpec> registered(VmId vm) {
        return Optional.ofNullable(host.guest(vm))
                .map(guest -> guest.spec.withDefinition(SimDefinitions.pathOf(guest.spec)));
    }

    /** Returns whether this host has a VM registered with this very definition. */
    public boolean has(VmSpec vm) {
        Guest guest = host.guest(vm.id());
        return guest != null && SimDefinitions.pathOf(guest.spec).equals(SimDefinitions.pathOf(vm));
    }

    /** Makes a query that changes nothing, and may fail or hang like any call. */
    public void query(Program caller, Done done) {
        calls.call(caller, calls.quickTime(), done, Optional::empty);
    }

    /** Returns the folder of checkpoints that an import would reveal, unless that lies beside the definition. */
    public Optional<String> separateCheckpoints(VmSpec vm) {
        return files().read(vm)
                .map(VmConfiguration::checkpointRoot)
                .filter(root -> !root.isEmpty())
                .map(root -> root + "\\Snapshots");
    }

    /** Makes this a host that merges nothing when it removes a VM without a definition, and whose agent knows that. */
    void passTestFailover() {
        isTested = true;
    }

    /** Begins a restart of vmms, which closes a stale registration's files. Returns false if none is allowed. */
    public boolean restartService(VmId vm, RemovalUrgency urgency) {
        Guest stale = host.guest(vm);
        if (stale == null || !restartService(urgency, "for " + vm)) {
            return false;
        }
        stale.hasLostHandles = true;
        return true;
    }

    boolean restartService(RemovalUrgency urgency, String why) {
        boolean hasJobs =
                host.guests.values().stream().anyMatch(guest -> guest.sending != null || !guest.busyWith.isEmpty());
        if (!ServiceRestart.isAllowed(
                urgency, hasJobs, host.guests.values().stream().anyMatch(Guest::hasMemory))) {
            return false;
        }
        host.world.journal().note(host.self + " restarts vmms " + why);
        calls.stopServiceFor(host.dice.between(RESTART_FASTEST, RESTART_SLOWEST));
        return true;
    }

    /** Waits for the end of a restart of vmms. */
    public void awaitService(Program caller, Done done) {
        int life = caller.life();
        calls.whenServiceRuns(() -> caller.run(life, () -> done.accept(Optional.empty())));
    }

    /** Describes a registration. One without its definition names no disks. */
    public Optional<StaleRegistration> describe(VmId vm, boolean isHostNeeded) {
        return Optional.ofNullable(host.guest(vm)).map(guest -> {
            boolean isCritical = files().read(guest.spec).isEmpty();
            return new StaleRegistration(
                    HypervFiles.definitionOf(guest.spec),
                    isCritical ? List.of() : files().mergeableDisks(guest),
                    guest.hasMemory() || !guest.busyWith.isEmpty(),
                    false,
                    isCritical,
                    isTested,
                    isHostNeeded);
        });
    }

    /** Notes that the share was rolled back under a registration. */
    void rolledBack(Guest guest) {
        changedUnderneath.put(guest.spec.id(), guest);
    }

    /**
     * Returns whether this host has a stale registration whose removal could merge checkpoints. If its definition has changed
     * underneath it, nobody can tell which checkpoints it has cached.
     */
    public boolean isBarredByCheckpoints(VmSpec recorded) {
        Guest guest = host.guest(recorded.id());
        if (guest == null || has(recorded)) {
            return false;
        }
        boolean mayKnowCheckpoints = guest.equals(changedUnderneath.get(recorded.id()))
                && files().read(recorded)
                        .filter(found -> !found.checkpoints().isEmpty())
                        .isPresent();
        return mayKnowCheckpoints || !files().mergeableDisks(guest).isEmpty();
    }

    /** Notes that the host has lost its power with a VM registered. */
    void dies(Guest guest) {
        if (isOnShare(guest.spec) && guest.holdsDisks() && host.shares().serves(guest) && !guest.hasLostHandles) {
            host.world
                    .storage()
                    .fileServer()
                    .keep(guest.spec.id(), host.self, SimDefinitions.pathOf(guest.spec), host.kernel.now());
            keepTimeWhileOpen(guest.spec.id());
        }
    }

    private void keepTimeWhileOpen(VmId vm) {
        if (areKeptForTheDead(vm)) {
            host.kernel.after(SECOND, () -> keepTimeWhileOpen(vm));
        }
    }

    /** A pending event keeps the time until then from being skipped. */
    private void keepTimeUntil(long end) {
        if (end > host.kernel.now()) {
            host.kernel.after(end - host.kernel.now(), () -> {});
        }
    }

    /** Asks the file server to close the handles that an order's hosts have on a VM's files. */
    public ClosedHandles closeHandles(VmSpec vm, ClosingOrder order) {
        Set<String> computers = order.stopped();
        Optional<String> violation = host.world.ensemble().truth(RecordKey.of(vm.id())).stream()
                .flatMap(record -> record.phase().nodes().stream())
                .filter(owner -> computers.stream().anyMatch(owner.value()::equalsIgnoreCase))
                .filter(owner -> host.world
                        .machine(owner)
                        .hypervisor()
                        .state(vm.id())
                        .filter(GuestState::isInMemory)
                        .isPresent())
                .findFirst()
                .map(owner -> host.self + " closes the handles of " + vm.id() + ", which runs on its owner " + owner);
        host.world.truth().usesFiles(FileRule.OWNERS_HANDLES_STAY_OPEN, violation, false);
        return host.machine.reachesStorage() && host.shares().opens(vm)
                ? close(vm.id(), computers).plus(closeStateFiles(order))
                : ClosedHandles.refused("the file server does not answer");
    }

    /** A running host keeps the files of a guest that is saved or off open, except for its disks. */
    private ClosedHandles closeStateFiles(ClosingOrder order) {
        Storage storage = host.world.storage();
        if (!storage.fileServer().allowsClosing()
                || storage.openFor(order.vm(), host.kernel.now()).isPresent()) {
            return ClosedHandles.NONE;
        }
        int count = 0;
        for (Machine machine : host.world.machines()) {
            Guest guest = machine.hypervisor().guest(order.vm());
            if (guest != null
                    && !guest.hasMemory()
                    && !guest.hasLostHandles
                    && order.running().stream().anyMatch(machine.id().value()::equalsIgnoreCase)) {
                guest.hasLostHandles = true;
                count++;
            }
        }
        return new ClosedHandles(count, "");
    }

    /** The server closes handles whether their host is dead or alive. */
    private ClosedHandles close(VmId vm, Set<String> computers) {
        Storage storage = host.world.storage();
        if (!storage.fileServer().allowsClosing()) {
            return ClosedHandles.refused("the file server denies it");
        }
        NodeId holder = storage.openFor(vm, host.kernel.now())
                .filter(node -> computers.stream().anyMatch(node.value()::equalsIgnoreCase))
                .orElse(null);
        if (holder == null) {
            return ClosedHandles.NONE;
        }
        host.world.journal().note(host.self + " closes the handles of " + holder + " on " + vm);
        host.world.truth().closesHandles(vm, holder);
        storage.fileServer().closeKept(vm);
        host.world.machine(holder).hypervisor().registrations().loseHandles(vm);
        return new ClosedHandles(1, "");
    }

    /** Assumes the worst of Hyper-V: a guest that loses its disks keeps running. */
    private void loseHandles(VmId vm) {
        Guest guest = host.guest(vm);
        if (guest == null || !guest.holdsDisks()) {
            return;
        }
        Storage storage = host.world.storage();
        storage.close(vm, host.self);
        guest.hasLostHandles = true;
        calls.after(REOPENING, () -> {
            if (storage.fileServer().guestsReopen()
                    && guest.state.isExecuting()
                    && storage.holder(vm).isEmpty()) {
                host.world.journal().note(vm + " on " + host.self + " opens its files again");
                storage.reopen(vm, host.self);
                guest.hasLostHandles = false;
            }
        });
    }

    boolean areKeptForTheDead(VmId vm) {
        return host.world.storage().fileServer().keptFor(vm, host.kernel.now()).isPresent();
    }

    /** Returns whether a VM's definition and state files exist, whatever their age. */
    boolean hasFiles(VmSpec vm) {
        return !isOnShare(vm)
                || (files().read(vm).isPresent()
                        && VmConfiguration.ENDINGS.stream()
                                .map(HypervFiles.definitionOf(vm)::beside)
                                .allMatch(host.world.storage().fileServer()::has));
    }

    Optional<HypervisorException> refusalToStart(VmSpec vm) {
        if (!host.world.hasRegistrations()) {
            return Optional.empty();
        } else if (host.guest(vm.id()) != null && !has(vm)) {
            return failure(Kind.REFUSED, host.self + " has another copy of VM '" + vm.id() + "'");
        } else if (isOnShare(vm) && files().read(vm).isEmpty()) {
            return failure(
                    has(vm) ? Kind.REFUSED : Kind.STORAGE_UNREACHABLE,
                    "the definition of VM '" + vm.id() + "' is missing");
        }
        return bar(vm.id()).flatMap(why -> failure(Kind.STORAGE_LOCKED, why));
    }

    /**
     * Called when a guest starts or is restored from its files.
     *
     * @param isLate see {@link Truth#executes}. Such a start outdates no other definition, because no lease prevents it
     */
    void loads(Guest guest, boolean isLate) {
        if (!isOnShare(guest.spec)) {
            return;
        }
        VmSpec vm = guest.spec;
        Optional<String> flaw = files().flaw(vm);
        host.world
                .truth()
                .usesFiles(
                        FileRule.STARTS_FROM_CURRENT_FILES,
                        flaw.map(text -> vm.id() + " starts on " + host.self + ", although " + text),
                        isLate);
        if (flaw.isEmpty() && !isLate) {
            VmConfiguration loaded = HypervFiles.asImported(files().current(vm), HypervFiles.definitionOf(vm));
            files().write(vm, loaded.checkpointRoot(), loaded.checkpoints());
        }
        guest.configuration =
                files().read(vm).map(found -> HypervFiles.asImported(found, HypervFiles.definitionOf(vm)));
    }

    /** Removes a registration. Like Hyper-V's, the call names only the VM, and hits whatever it finds. */
    public void remove(Program caller, VmId vm, Done done) {
        Guest guest = host.guest(vm);
        Optional<Removal> earlier = Optional.ofNullable(removals.get(vm));
        if (guest != null) {
            removals.put(vm, new Removal(host.status(guest).in(GuestState.OFF), host.kernel.now() + LATE_EFFECT));
        }
        keepTimeUntil(host.kernel.now() + LATE_EFFECT);
        Done answered = failed -> {
            if (failed.filter(why -> why.kind() == Kind.UNREACHABLE).isEmpty()) {
                removals.compute(vm, (_, own) -> earlier.orElse(null));
            }
            done.accept(failed);
        };
        calls.call(caller, calls.startTime(), answered, () -> destroy(vm));
    }

    /** Assumes the worst of Hyper-V: it deletes and merges by its cached configuration, and no lock prevents that. */
    private Optional<HypervisorException> destroy(VmId vm) {
        Guest guest = host.guest(vm);
        if (guest == null || guest.hasMemory()) {
            return failure(Kind.REFUSED, "cannot remove VM '" + vm + "' from " + host.self);
        }
        DefinitionPath definition = HypervFiles.definitionOf(guest.spec);
        host.world.truth().deletesDefinition(vm, host.self, definition.file());
        List<String> deleted = new ArrayList<>(
                isTested && files().read(guest.spec).isEmpty() ? List.of() : files().mergeableDisks(guest));
        guest.configuration.ifPresent(
                cached -> deleted.addAll(cached.filesAt(definition).keySet()));
        deleted.forEach(file -> files().delete(guest.spec, file, host.self));
        host.remove(guest, GuestEvent.RETIRED);
        return Optional.empty();
    }

    /** Returns why the host takes no VM of this name now. */
    Optional<String> bar(VmId vm) {
        return Optional.ofNullable(removals.get(vm))
                .filter(removal -> host.kernel.now() < removal.until)
                .map(removal -> "a removal of VM '" + vm + "' may be under way on " + host.self);
    }

    /** Returns whether Hyper-V has been asked to remove this definition, and may still do so. */
    boolean isRemoving(VmId vm, DefinitionPath definition) {
        return bar(vm).isPresent()
                && registered(vm)
                        .filter(here -> HypervFiles.definitionOf(here).is(definition))
                        .isPresent();
    }

    /** Returns the registrations that are gone but may yet be removed. */
    List<GuestStatus> lingering() {
        return removals.isEmpty()
                ? List.of()
                : removals.entrySet().stream()
                        .filter(each -> host.guest(each.getKey()) == null
                                && bar(each.getKey()).isPresent())
                        .map(each -> each.getValue().registration)
                        .toList();
    }

    /** Moves the definition of a guest that runs. */
    public void moveDefinition(Program caller, VmSpec vm, DefinitionPath target, Done done) {
        calls.callOn(vm.id(), caller, calls.startTime(), done, () -> {
            Guest guest = host.guest(vm.id());
            if (guest == null || !has(vm) || !canChangeFiles(guest) || !host.hasWorkingDisks(vm.id())) {
                return failure(Kind.REFUSED, "cannot move the definition of VM '" + vm.id() + "'");
            }
            for (Machine machine : host.world.machines()) {
                SimHypervisor other = machine.hypervisor();
                Guest sharing = other.guest(vm.id());
                if (sharing != null
                        && !sharing.equals(guest)
                        && HypervFiles.definitionOf(sharing.spec).equals(HypervFiles.definitionOf(guest.spec))) {
                    other.registrations().changedUnderneath.put(vm.id(), sharing);
                }
            }
            files().move(guest, target);
            host.become(guest, guest.state, GuestEvent.DEFINITION_MOVED);
            return Optional.empty();
        });
    }

    /** Returns whether a guest is idle, and this host reaches its files. */
    boolean canChangeFiles(Guest guest) {
        return guest.sending == null
                && guest.busyWith.isEmpty()
                && host.machine.isAwake()
                && host.machine.reachesStorage()
                && host.shares().opens(guest.spec)
                && hasFiles(guest.spec);
    }
}
