package io.drover.sim.world;

import static io.drover.sim.world.SimHypervisor.failure;

import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.DefinitionPath;
import io.drover.model.Grounds;
import io.drover.model.GuestState;
import io.drover.model.GuestStatus;
import io.drover.model.Takeover;
import io.drover.model.VmId;
import io.drover.model.VmSpec;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.SimHypervisor.Done;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** What a simulated Hyper-V host and its adapter do with definitions. See {@link io.drover.hypervisor.HostManagement}. */
public final class SimTakeovers {
    /** For how many nanoseconds a removal without an answer bars its host. */
    private static final long LATE_EFFECT = 120_000_000_000L;

    /** A removal, with the registration as it was when that was asked for. */
    private record Removal(GuestStatus registration, long until) {}

    private final SimHypervisor host;
    private final HypervisorCalls calls;
    private final Map<VmId, Removal> removals = new TreeMap<>();

    SimTakeovers(SimHypervisor host, HypervisorCalls calls) {
        this.host = host;
        this.calls = calls;
    }

    private DefinitionFiles files() {
        return host.world.storage().definitions();
    }

    /** Returns whether this host has a VM registered with this very definition. */
    boolean has(VmSpec vm) {
        Guest guest = host.guest(vm.id());
        return guest != null && SimDefinitions.pathOf(guest.spec).equals(SimDefinitions.pathOf(vm));
    }

    /** Copies a definition. The result is told before the call ends. */
    public void takeOver(Program caller, Takeover request, Consumer<Takeover.Result> result, Done done) {
        VmSpec vm = request.vm();
        calls.call(caller, calls.quickTime(), done, () -> {
            String source = files().latest(vm.definition());
            if (!reaches(vm)) {
                result.accept(new Takeover.Result(vm.definition(), "the agent does not find " + source));
            } else if (files().isCopyFor(source, host.self, request.generation())) {
                result.accept(new Takeover.Result(source, ""));
            } else if (isInUse(request)) {
                host.world.storage().request(vm.id());
                return failure(Kind.STORAGE_LOCKED, "another host has the files of VM '" + vm.id() + "' open");
            } else {
                result.accept(new Takeover.Result(files().copy(source, host.self, request.generation()), ""));
            }
            return Optional.empty();
        });
    }

    private boolean reaches(VmSpec vm) {
        return host.machine.reachesStorage() && host.shares().opens(vm);
    }

    private boolean isInUse(Takeover request) {
        VmSpec vm = request.vm();
        return host.world.storage().holder(vm.id()).isPresent()
                || areKeptForTheDead(vm.id())
                || (request.awaitsHandOver()
                        && host.transfers().registeredElsewhere(vm).isPresent());
    }

    /** Notes that the host has lost its power with a VM registered. */
    void dies(Guest guest) {
        if (guest.holdsDisks() && host.shares().serves(guest)) {
            long end = files().keep(guest.spec.id(), host.self, host.kernel.now());
            keepTimeUntil(end);
        }
    }

    /** A pending event keeps the time until then from being skipped. */
    private void keepTimeUntil(long end) {
        if (end > host.kernel.now()) {
            host.kernel.after(end - host.kernel.now(), () -> {});
        }
    }

    boolean areKeptForTheDead(VmId vm) {
        return files().keptFor(vm, host.kernel.now()).isPresent();
    }

    /** Completes a VM whose record names no definition: with this host's own, or the one that a search ends at. */
    VmSpec found(VmSpec vm) {
        if (!host.world.hasRegistrations() || !vm.definition().isEmpty()) {
            return vm;
        }
        Guest guest = host.guest(vm.id());
        return vm.withDefinition(guest != null ? guest.spec.definition() : files().latest(SimDefinitions.pathOf(vm)));
    }

    Optional<HypervisorException> refusalToStart(VmSpec vm) {
        if (!host.world.hasRegistrations()) {
            return Optional.empty();
        } else if (host.guest(vm.id()) != null && !has(vm)) {
            return failure(Kind.REFUSED, host.self + " has another copy of VM '" + vm.id() + "'");
        } else if (files().isRenamed(SimDefinitions.pathOf(vm))
                || (has(vm) && files().isSuperseded(SimDefinitions.pathOf(vm)))) {
            return failure(Kind.REFUSED, "the definition of VM '" + vm.id() + "' has been replaced");
        }
        return bar(vm.id()).flatMap(why -> failure(Kind.STORAGE_LOCKED, why));
    }

    /** Called when a VM is about to start from its definition. */
    void imports(VmSpec vm, boolean isLate) {
        if (host.world.hasRegistrations() && reaches(vm) && !isLate) {
            retireBefore(vm.id(), SimDefinitions.pathOf(vm));
        }
    }

    private void retireBefore(VmId vm, String current) {
        String later = current;
        for (Optional<String> earlier = files().sourceOf(later);
                earlier.isPresent();
                earlier = files().sourceOf(later)) {
            String definition = earlier.get();
            files().supersede(definition, later);
            if (host.world.machines().stream().noneMatch(machine -> holds(machine, vm, definition))) {
                files().rename(definition);
            }
            later = definition;
        }
    }

    private static boolean holds(Machine machine, VmId vm, String definition) {
        Guest guest = machine.hypervisor().guest(vm);
        return guest != null
                && machine.isUp()
                && !machine.hypervisor().shares().isDropped(vm)
                && SimDefinitions.pathOf(guest.spec).equals(definition);
    }

    /** Removes a registration. Like Hyper-V's, the call names only the VM, and hits whatever it finds. */
    public void retire(Program caller, VmSpec vm, Announcer acts, Done done) {
        Guest guest = host.guest(vm.id());
        if (guest == null) {
            calls.call(caller, calls.quickTime(), done, Optional::empty);
            return;
        }
        Optional<HypervisorException> refusal = refusalToRetire(vm, guest);
        if (refusal.isPresent()) {
            calls.call(caller, calls.quickTime(), done, () -> refusal);
            return;
        }
        acts.aboutTo("its stale registration is removed", Grounds.REGISTRATION_RETIRED);
        Optional<Removal> earlier = Optional.ofNullable(removals.get(vm.id()));
        removals.put(vm.id(), new Removal(host.status(guest).in(GuestState.OFF), host.kernel.now() + LATE_EFFECT));
        keepTimeUntil(host.kernel.now() + LATE_EFFECT);
        Done answered = failed -> {
            if (failed.filter(why -> why.kind() == Kind.UNREACHABLE).isEmpty()) {
                removals.compute(vm.id(), (unused, own) -> earlier.orElse(null));
            }
            done.accept(failed);
        };
        calls.call(caller, calls.startTime(), answered, () -> destroy(vm.id()));
    }

    private Optional<HypervisorException> refusalToRetire(VmSpec vm, Guest guest) {
        String old = SimDefinitions.pathOf(guest.spec);
        if (!reaches(vm)) {
            return failure(Kind.STORAGE_UNREACHABLE, "the agent does not find " + old);
        } else if (guest.hasMemory() || !guest.busyWith.isEmpty() || files().isRenamed(vm.definition())) {
            return failure(Kind.REFUSED, "it is in use, or may be the only one");
        }
        retireBefore(vm.id(), vm.definition());
        return DefinitionPath.areRelated(old, vm.definition()) && files().isSuperseded(old)
                ? Optional.empty()
                : failure(Kind.REFUSED, "it is not known to be of an earlier definition");
    }

    private Optional<HypervisorException> destroy(VmId vm) {
        Guest guest = host.guest(vm);
        if (guest == null || guest.hasMemory()) {
            return failure(Kind.REFUSED, "cannot remove VM '" + vm + "' from " + host.self);
        }
        String definition = SimDefinitions.pathOf(guest.spec);
        files().rename(definition);
        host.world.truth().deletesDefinition(vm, host.self, definition);
        host.remove(guest, "is retired");
        return Optional.empty();
    }

    /** Returns why the host takes no VM of this name now. */
    Optional<String> bar(VmId vm) {
        return Optional.ofNullable(removals.get(vm))
                .filter(removal -> host.kernel.now() < removal.until)
                .map(removal -> "a removal of VM '" + vm + "' may be under way on " + host.self);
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
    public void separate(Program caller, VmSpec vm, long generation, Done done) {
        calls.callOn(vm.id(), caller, calls.startTime(), done, () -> {
            Guest guest = host.guest(vm.id());
            boolean isIdle = guest != null && guest.sending == null && guest.busyWith.isEmpty();
            if (guest == null || !isIdle || !host.hasWorkingDisks(vm.id()) || !has(vm) || !reaches(vm)) {
                return failure(Kind.REFUSED, "cannot move the definition of VM '" + vm.id() + "'");
            }
            String copy = files().copy(vm.definition(), host.self, generation);
            files().supersede(vm.definition(), copy);
            files().rename(vm.definition());
            guest.spec = guest.spec.withDefinition(copy);
            host.become(guest, guest.state, "has its definition moved");
            return Optional.empty();
        });
    }

    /** Retires all other definitions of a VM that runs here. That takes no call to the hypervisor. */
    public void tidy(VmSpec vm, long generation) {
        if (has(vm) && reaches(vm)) {
            files().isCurrent(vm.definition(), generation);
            retireBefore(vm.id(), vm.definition());
        }
    }
}
