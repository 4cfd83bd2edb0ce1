package io.drover.hyperv;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.calls.VmFailures;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.failover.StartSequence;
import io.drover.hyperv.guests.AutomaticAction;
import io.drover.hyperv.guests.DiskMerges;
import io.drover.hyperv.guests.Endings;
import io.drover.hyperv.guests.ExpectedRegistrations;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.MacAddresses;
import io.drover.hyperv.guests.Registration;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.guests.VmPower;
import io.drover.hyperv.guests.VmSizes;
import io.drover.hyperv.host.Capacity;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.SavedState.Saver;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts VMs on this host: it makes the calls that {@link StartSequence} orders. Blocks; thread-safe. */
final class VmStarts {
    private static final Logger LOG = LoggerFactory.getLogger(VmStarts.class);

    private final HostCalls calls;
    private final Inventory inventory;
    private final VmGuids names;
    private final Registration registration;
    private final ExpectedRegistrations expected;
    private final Endings endings;
    private final Capacity capacity;
    private final VmPower power;
    private final StartChecks checks;
    private final FailoverParts parts;
    private final StartSequence sequence;

    VmStarts(
            HostCalls calls,
            Inventory inventory,
            VmGuids names,
            Registration registration,
            ExpectedRegistrations expected,
            Endings endings,
            Capacity capacity,
            VmPower power,
            StartChecks checks) {
        this.calls = calls;
        this.inventory = inventory;
        this.names = names;
        this.registration = registration;
        this.expected = expected;
        this.endings = endings;
        this.capacity = capacity;
        this.power = power;
        this.checks = checks;
        this.parts = checks.parts();
        this.sequence = new StartSequence(parts.failoverFiles());
    }

    /** See {@link Hypervisor#start}. */
    void start(VmSpec vm, Saver saver, List<SystemFacts> lastPoll, Runnable checkPermit) {
        checks.refuseIfBeingRemoved(vm);
        Supplier<Long> free = ReadAhead.of(capacity::memoryFree);
        Supplier<Boolean> wasPlanned =
                StartSequence.copyOf(vm).isPresent() ? ReadAhead.of(() -> isPlanned(vm)) : () -> isPlanned(vm);
        Optional<SystemFacts> listed = find(vm, lastPoll);
        if (listed.isPresent()) {
            SystemFacts here = listed.get();
            checks.refuseCopy("start", vm, here);
            if (here.state() == GuestState.RUNNING) {
                keepFromStartingByItself(vm, here, () -> registration.systemSettings(here.guid()));
                return;
            }
            requireOff(vm, here);
        }
        StartChecks.checkMemory(vm, free.get());
        try {
            sequence.start(vm, new Start(vm, saver, listed, wasPlanned, checkPermit));
        } catch (HypervisorException e) {
            boolean isVersion = e.kind() == HypervisorException.Kind.IMPORT_FAILED
                    && capacity.unsupportedVersion(vm).isPresent();
            throw isVersion
                    ? ErrorCodes.exception("cannot import VM '" + vm.id() + "'", HypervProblem.INCOMPATIBLE_VERSION, "")
                    : e;
        }
    }

    /** See {@link StartSequence#requireCurrent}. */
    void requireCurrent(VmId vm, SystemFacts here) {
        sequence.requireCurrent(vm, parts.known().definitionOf(here.guid()));
    }

    private boolean isPlanned(VmSpec vm) {
        return registration.hasPlanned(vm.id(), vm.hypervisorId());
    }

    /** Reads the VM anew. It avoids a list of all the host's VMs where it can, because many VMs start at once. */
    private Optional<SystemFacts> find(VmSpec vm, List<SystemFacts> lastPoll) {
        String guid = VmGuids.guidOf(vm);
        if (lastPoll.stream().anyMatch(each -> each.guid().equals(guid))) {
            return names.named(vm, inventory.one(guid));
        }
        boolean isComing = StartSequence.copyOf(vm).isPresent() && !guid.isEmpty();
        return isComing && inventory.lacks(guid) ? names.named(vm, Optional.empty()) : names.find(vm);
    }

    private void requireOff(VmSpec vm, SystemFacts here) {
        if (checks.isStorageAway(vm, here)) {
            throw VmFailures.storageAway("start", vm.id());
        }
        if (here.state() == GuestState.SAVED && expected.isExpected(vm.id())) {
            // The VM arrived between the poll and the start. It has not failed and is restored after the next poll.
            throw ExpectedRegistrations.locked(
                    "cannot start VM '" + vm.id() + "' yet: its registration has just arrived, and it is saved");
        }
        if (here.state() != GuestState.OFF) {
            throw VmFailures.refused(
                    "start", vm.id(), "it is " + here.state(), "resume or restore it, or stop it first");
        }
    }

    /** A VM that no other host would start may keep its automatic start. */
    private void keepFromStartingByItself(VmSpec vm, SystemFacts here, Supplier<Optional<CimInstance>> read) {
        if (vm.isProtected()) {
            Optional<CimInstance> settings = read.get();
            AutomaticAction.START.disable(calls, here, settings);
            try {
                if (!AutomaticAction.RECOVERY.isDisabled(settings) && endings.seesCrashes()) {
                    AutomaticAction.RECOVERY.disable(calls, here, settings);
                }
            } catch (HypervisorException e) {
                // It matters only for the watchdog process's last resort, which is no reason to keep a VM down. The
                // next
                // inspection warns.
                LOG.warn("{}", e.getMessage());
            }
        }
    }

    /** The reads of a registered VM, which run side by side. */
    private record Registered(SystemFacts system, Supplier<Optional<CimInstance>> settings, Runnable allowMerges) {}

    private final class Start implements StartSequence.Host {
        private final VmSpec vm;
        private final Saver saver;
        private final Optional<SystemFacts> listed;
        private final Supplier<Boolean> wasPlanned;
        private final Runnable checkPermit;
        private final String guid;
        private @Nullable Registered registered;

        Start(
                VmSpec vm,
                Saver saver,
                Optional<SystemFacts> listed,
                Supplier<Boolean> wasPlanned,
                Runnable checkPermit) {
            this.vm = vm;
            this.saver = saver;
            this.listed = listed;
            this.wasPlanned = wasPlanned;
            this.checkPermit = checkPermit;
            this.guid = listed.map(SystemFacts::guid).orElse(VmGuids.guidOf(vm));
        }

        @Override
        public Optional<String> registeredDefinition() {
            return listed.map(_ -> parts.known().definitionOf(guid));
        }

        @Override
        public void excludingHandOver(Runnable importing) {
            expected.orElseImport(vm.id(), () -> isPlanned(vm), importing);
        }

        @Override
        public void importInPlace(UnaryOperator<String> latest) {
            DefinitionPath.of(vm.definition())
                    .filter(found -> Shares.isShared(found.file()))
                    .ifPresent(this::createCheckpointFolder);
            registration.register(vm, saver, latest);
        }

        @Override
        public void importCopy(DefinitionPath copy, Predicate<String> fetchCheckpoints) {
            createCheckpointFolder(copy);
            parts.known()
                    .registering(
                            guid,
                            copy.file(),
                            () -> registration.registerCopy(vm, saver, copy, wasPlanned::get, fetchCheckpoints));
        }

        /** An import has to name that folder. Some clients create it first and others do not, so a failure stops nothing. */
        private void createCheckpointFolder(DefinitionPath definition) {
            try {
                parts.files().createFolder(definition.checkpoints());
            } catch (IOException e) {
                LOG.debug("cannot create {}: {}", definition.checkpoints(), e.toString());
            }
        }

        private Registered registered() {
            if (registered == null) {
                Supplier<Optional<CimInstance>> settings = ReadAhead.of(() -> registration.systemSettings(guid));
                Runnable allowMerges = new DiskMerges(calls).allowing(vm.id(), guid);
                SystemFacts here = listed.or(() -> names.named(vm, inventory.one(guid)))
                        .orElseThrow(() -> VmFailures.noSuchGuest("start", vm.id()));
                registered = new Registered(here, settings, allowMerges);
            }
            return registered;
        }

        @Override
        public void disableAutomaticActions() {
            keepFromStartingByItself(vm, registered().system(), registered().settings());
        }

        @Override
        public Map<String, String> dataRoots() {
            CimInstance settings =
                    registered().settings().get().orElseThrow(() -> VmFailures.noSuchGuest("start", vm.id()));
            Map<String, String> roots = new TreeMap<>();
            for (String name : List.of("ConfigurationDataRoot", "GuestStateDataRoot", "SnapshotDataRoot")) {
                settings.text(name).ifPresent(root -> roots.put(name, root));
            }
            return roots;
        }

        @Override
        public void powerOn() {
            SystemFacts here = registered().system();
            if (listed.isPresent() && !here.isStorageLost()) {
                new MacAddresses(calls).keep(vm.id(), guid);
            }
            if (vm.isResizePending()) {
                new VmSizes(calls).apply(vm, guid);
                inventory.forgetMemory(guid);
            }
            registered().allowMerges().run();
            registration.images().ejectingMissing(vm.id(), guid, () -> {
                checkPermit.run();
                power.start(vm.id(), here);
            });
            expected.arrived(vm.id());
        }
    }
}
