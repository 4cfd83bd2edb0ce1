package io.drover.engine.agent;

import io.drover.model.report.HostAbilities;
import io.drover.model.report.HostedVm;
import io.drover.model.text.ByteCount;
import io.drover.model.text.Words;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.Shares;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import io.drover.model.vm.VmTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a VM's record true to what its host says it is. Another host needs that when this one is dead and can no longer
 * be asked, and placement needs it before.
 */
public final class Descriptions {
    /** Dynamic memory changes all the time. The record follows once it is off by more than one part in this many. */
    private static final int TOLERANCE = 8;

    private Descriptions() {}

    /**
     * Returns a duty to update the record of a VM that this node has, if it differs. A pending size is settled too, so
     * that later changes in the hypervisor are not undone.
     *
     * @param definition from a survey that began after the guest last changed
     */
    public static Optional<Duty> duty(
            VmRecord record, GuestStatus guest, Optional<HostedVm> definition, HostAbilities host) {
        VmSpec before = record.spec();
        if (guest.state() == GuestState.PAUSED && DefinitionPath.areRelated(guest.definition(), before.definition())) {
            // It may have stood here while another host took the VM over.
            return Optional.empty();
        }
        VmSpec known = before.knownAs(guest.hypervisorId(), guest.definition());
        if (known.isResizePending() && guest.memory() == known.memory()) {
            known = known.withResizePending(false);
        }
        // A storage move that is asked for writes its own result.
        if (record.storageMove().isEmpty()) {
            if (guest.devices().isPresent()) {
                boolean hasMovedDisks = record.lastMigration()
                        .filter(move -> move.source().equals(move.target()))
                        .isPresent();
                known = guest.devices().get().applyTo(known, hasMovedDisks);
            }
            if (definition.isPresent() && definition.get().traits().isKnown()) {
                known = withLocalFiles(described(known, guest, definition.get()), host);
            } else if (guest.definition().isEmpty() && guest.devices().isPresent()) {
                known = withLocalFiles(known.withTraits(VmTraits.UNKNOWN), host);
            }
        }
        return known.equals(before)
                ? Optional.empty()
                : Optional.of(new Duty.Store(record.withSpec(known), news(before, known)));
    }

    /**
     * Ties a VM to its host if it has disks in the local folder, and notes the room that its files may need elsewhere.
     */
    private static VmSpec withLocalFiles(VmSpec vm, HostAbilities host) {
        List<DiskSpec> disks =
                host.localFolder().map(folder -> folder.localDisks(vm)).orElse(List.of());
        boolean hasLocalDefinition = host.localFolder().isPresent()
                && vm.traits().mobilityLimits().contains(MobilityLimit.LOCAL_FILES)
                && !Shares.isShared(vm.definition());
        if ((disks.isEmpty() && !hasLocalDefinition) || vm.disks().size() > StoragePlan.DISKS_MAX) {
            return vm;
        }
        List<MobilityLimit> mobilityLimits = new ArrayList<>(vm.traits().mobilityLimits());
        mobilityLimits.add(MobilityLimit.LOCAL_FILES);
        long bytes = Math.max(1, disks.stream().mapToLong(DiskSpec::size).sum());
        return vm.withUnleased(true)
                .withTraits(vm.traits()
                        .withHost(host.computer())
                        .withMobilityLimits(mobilityLimits)
                        .withLocalBytes(bytes));
    }

    private static VmSpec described(VmSpec known, GuestStatus guest, HostedVm definition) {
        VmSpecBuilder next = VmSpecBuilder.builder(known)
                .disks(definition.disks())
                .networks(definition.networks())
                .traits(definition.traits())
                .isUnleased(
                        known.isUnleased() || definition.traits().bestProtectionLevel() != ProtectionLevel.PROTECTED);
        long memory = guest.memory() > 0 ? guest.memory() : definition.memory();
        boolean isNearEnough = guest.memory() > 0
                && definition.traits().startupMemory() > 0
                && Math.abs(memory - known.memory()) <= known.memory() / TOLERANCE;
        if (!known.isResizePending() && memory > 0) {
            next.cpus(definition.cpus()).memory(isNearEnough ? known.memory() : memory);
        }
        return next.build();
    }

    /** Returns the event for a change, or an empty string if it is not worth one. */
    private static String news(VmSpec before, VmSpec after) {
        if (before.isDiscovered() && !before.traits().isKnown()) {
            return "";
        }
        if (after.effectiveLevel() != before.effectiveLevel()) {
            return after.traits()
                    .pin()
                    .map(mobilityLimit -> "has its protection level limited to '" + Words.of(after.effectiveLevel())
                            + "', because " + mobilityLimit.text())
                    .orElse("can have the protection level '" + Words.of(after.effectiveLevel()) + "' again");
        }
        boolean isStatic = after.traits().startupMemory() == 0;
        if (after.cpus() != before.cpus() || (isStatic && after.memory() != before.memory())) {
            return "has " + ByteCount.text(after.memory()) + " and " + after.cpus()
                    + " processors, as reported by its host";
        }
        if (!before.definition().isEmpty() && !after.definition().equals(before.definition())) {
            return "has its files in another place: " + after.definition();
        }
        return before.traits().isKnown() || after.traits().isKnown() ? "" : "has its configuration recorded";
    }
}
