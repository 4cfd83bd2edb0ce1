package io.drover.hyperv.failover;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.MoveSettings;
import io.drover.hyperv.guests.Definitions;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.KnownRegistrations;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Removes a host's registration of an earlier definition. Besides a {@link Reversion}, nothing else destroys a VM that
 * Drover has not made.
 */
public final class Retirement {
    private static final Duration REMOVAL = Duration.ofMinutes(1);

    /** A call without an answer takes effect within this time, or never. */
    private static final Duration LATE_EFFECT = Duration.ofMinutes(2);

    private final HostCalls calls;
    private final Inventory inventory;
    private final Definitions definitions;
    private final FailoverParts parts;
    private final ServiceRestart restart;
    private final FailoverFiles files;
    private final CopyQueue<RetirementFindings> copies;
    private final Predicate<String> isRole;

    /** Takes a test of whether the VM with an identifier is a role of the host's Windows cluster. */
    public Retirement(
            HostCalls calls,
            Inventory inventory,
            Definitions definitions,
            FailoverParts parts,
            ServiceRestart restart,
            Predicate<String> isRole) {
        this.calls = calls;
        this.copies = new CopyQueue<>(calls.timer()::nanos);
        this.inventory = inventory;
        this.definitions = definitions;
        this.parts = parts;
        this.restart = restart;
        this.files = parts.failoverFiles();
        this.isRole = isRole;
    }

    /** See {@link io.drover.hypervisor.HostManagement#retire}. */
    public void run(VmSpec vm, RemovalUrgency urgency, Announcer acts) {
        String guid = vm.hypervisorId().toUpperCase(Locale.ROOT);
        Optional<SystemFacts> here = inventory.one(guid);
        if (here.isEmpty()) {
            return;
        }
        String path = definitions
                .now(guid)
                .orElse(here.get().isStorageLost() ? parts.known().definitionOf(guid) : "");
        if (!DefinitionPath.areRelated(path, vm.definition())) {
            throw new HypervisorException(
                    Kind.REFUSED, "Drover cannot confirm that it refers to an earlier configuration", "");
        }
        DefinitionPath old = DefinitionPath.of(path).orElseThrow();
        RemovalSequence.run(
                vm,
                describe(vm, here.get(), old, urgency.isHostNeeded()),
                files,
                new Removal(vm, here.get(), urgency),
                acts);
    }

    private final class Removal implements RemovalSequence.Host {
        private final VmSpec vm;
        private final SystemFacts here;
        private final RemovalUrgency urgency;

        Removal(VmSpec vm, SystemFacts here, RemovalUrgency urgency) {
            this.vm = vm;
            this.here = here;
            this.urgency = urgency;
        }

        @Override
        public void completeSuccessor(StaleRegistration stale) {
            // After a long copy, these findings are too old to use.
            var _ = copies.run(vm, 0, monitor -> files.examine(vm, stale, monitor));
        }

        @Override
        public StaleRegistration releaseFiles(StaleRegistration stale) {
            try {
                restart.renameHeldDefinitions(urgency, stale.definition());
            } catch (IOException e) {
                throw ShareFailures.exception(e);
            }
            return describe(vm, inventory.one(here.guid()).orElse(here), stale.definition(), stale.isHostNeeded());
        }

        @Override
        public void requestTest() {
            parts.testRequests().accept(vm, urgency);
        }

        @Override
        public void destroy() {
            try {
                destroySystem(vm, here.guid());
            } catch (IOException e) {
                throw ShareFailures.exception(e);
            }
        }
    }

    private StaleRegistration describe(VmSpec vm, SystemFacts here, DefinitionPath old, boolean isHostNeeded) {
        return new StaleRegistration(
                old,
                MoveSettings.disks(calls.settings("Msvm_StorageAllocationSettingData", here.guid())).stream()
                        .map(MoveSettings::file)
                        .toList(),
                here.hasMemory() || here.isPassing() || !here.busyWith().isEmpty(),
                here.isReplica() || isRole.test(here.guid()),
                here.isStorageLost(),
                parts.tested().apply(vm) == TestedAbility.PASSED_WITH_CHECKPOINTS,
                isHostNeeded);
    }

    /** Does not turn a saved VM off first, because that would merge an automatic checkpoint. */
    private void destroySystem(VmSpec vm, String guid) throws IOException {
        KnownRegistrations known = parts.known();
        Instant earlier = known.removalEnds(guid);
        known.removalEnds(vm.id(), guid, parts.clock().instant().plus(LATE_EFFECT));
        try {
            calls.run(
                    "Hyper-V does not remove it",
                    CimInvocation.of(HostCalls.management(), "DestroySystem")
                            .reference("AffectedSystem", HostCalls.vm(guid))
                            .build(),
                    REMOVAL);
        } catch (HypervisorException e) {
            if (!ErrorCodes.isUndecided(e)) {
                known.removalEnds(vm.id(), guid, earlier);
            }
            // Hyper-V may misreport either outcome.
            if (inventory.one(guid).isPresent()) {
                throw e;
            }
            return;
        }
        if (inventory.one(guid).isPresent()) {
            throw new HypervisorException(Kind.FAILED, "Hyper-V says that it has removed it, and still lists it", "");
        }
        known.removalEnds(vm.id(), guid, earlier);
    }
}
