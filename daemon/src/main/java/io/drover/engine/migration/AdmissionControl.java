package io.drover.engine.migration;

import io.drover.model.NodeId;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides whether a target accepts a guest. The first failed check gives the refusal. */
public final class AdmissionControl {
    private static final long MEBIBYTE = 1L << 20;

    private AdmissionControl() {}

    /**
     * The target's own state.
     *
     * @param notAccepting why it accepts no new guests (paused, draining, unhealthy); empty if it accepts them
     * @param slotsInUse its current migrations, incoming and outgoing
     * @param slots its limit of simultaneous migrations
     * @param memoryAvailable bytes available to new guests, excluding the node's reserve
     * @param memoryPromised bytes promised to other guests and not yet in use
     * @param transport the hypervisor and transport of its migrations
     * @param machine the machine type or configuration version its guests get
     * @param cpuFeatures the processor features its guests may use
     * @param networks the names of its virtual switches
     * @param unreachable the offered VM's disks that it cannot reach
     * @param present the state of an existing guest with the same name on its hypervisor, if any
     */
    public record Target(
            NodeId node,
            Optional<String> notAccepting,
            boolean isLeaseHeld,
            int slotsInUse,
            int slots,
            long memoryAvailable,
            long memoryPromised,
            String transport,
            String machine,
            Set<String> cpuFeatures,
            Set<String> networks,
            List<DiskSpec> unreachable,
            Optional<GuestState> present) {
        public Target {
            cpuFeatures = Set.copyOf(cpuFeatures);
            networks = Set.copyOf(networks);
            unreachable = List.copyOf(unreachable);
        }
    }

    /**
     * Returns why the target refuses the guest, or empty if it accepts.
     *
     * @param record the record as the target read it; empty if there is none
     */
    public static Optional<Refusal> refusal(MigrationOffer offer, Optional<VmRecord> record, Target target) {
        return stale(offer, record, target.node())
                .or(() -> standing(target))
                .or(() -> incompatible(offer, target))
                .or(() -> network(offer.spec(), target))
                .or(() -> storage(target))
                .or(() -> leftover(offer.spec(), target))
                .or(() -> slots(target))
                .or(() -> memory(offer.spec(), target));
    }

    /**
     * Returns every objection to a guest that has not been offered yet.
     *
     * @param offer the hypothetical offer; its fields about the record are ignored
     */
    public static List<Refusal> objections(MigrationOffer offer, Target target) {
        return Stream.of(
                        standing(target),
                        incompatible(offer, target),
                        network(offer.spec(), target),
                        storage(target),
                        leftover(offer.spec(), target),
                        slots(target),
                        memory(offer.spec(), target))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Whether the record as read is older than the source's, so it should be read again before the offer is judged. */
    public static boolean isBehind(MigrationOffer offer, Optional<VmRecord> record) {
        return record.map(seen -> seen.revision() < offer.revision()).orElse(true);
    }

    private static Optional<Refusal> stale(MigrationOffer offer, Optional<VmRecord> record, NodeId self) {
        if (record.isEmpty()) {
            return staleBecause("the record of VM '" + offer.spec().id() + "' does not exist");
        }
        VmRecord seen = record.get();
        if (!(seen.phase() instanceof Phase.Migrating phase)
                || !phase.source().equals(offer.source())
                || !phase.target().equals(self)
                || !phase.operation().equals(offer.operation())
                || phase.attempt() != offer.attempt()) {
            return staleBecause("the record says that " + seen.phase().text() + ", the offer is from " + offer.source()
                    + " to " + self + " in operation " + offer.operation() + ", attempt " + offer.attempt());
        }
        if (seen.generation() != offer.generation() || seen.revision() != offer.revision()) {
            return staleBecause("the two hosts have read different versions of the VM's record");
        }
        if (seen.lastMigration().filter(result -> isNoteOf(phase, result)).isPresent()) {
            return staleBecause("this attempt has already been abandoned");
        }
        return Optional.empty();
    }

    private static boolean isNoteOf(Phase.Migrating phase, MigrationResult result) {
        return result.operation().equals(phase.operation()) && result.attempt() == phase.attempt();
    }

    private static Optional<Refusal> staleBecause(String text) {
        return refuse(RefusalCause.STALE_RECORD, text, "try again as a new attempt", true);
    }

    private static Optional<Refusal> standing(Target target) {
        if (!target.isLeaseHeld()) {
            return refuse(
                    RefusalCause.NO_LEASE,
                    "node " + target.node() + " does not hold its lease",
                    "wait until it is in contact with a majority of the voters",
                    true);
        }
        return target.notAccepting()
                .flatMap(why -> refuse(
                        RefusalCause.NOT_ACCEPTING,
                        "node " + target.node() + " takes no VMs: " + why,
                        "choose another target, or resume the node",
                        true));
    }

    private static Optional<Refusal> incompatible(MigrationOffer offer, Target target) {
        if (!offer.transport().equals(target.transport()) || !offer.machine().equals(target.machine())) {
            return refuse(
                    RefusalCause.TRANSPORT_UNSUPPORTED,
                    "the guest comes as " + offer.machine() + " over " + offer.transport() + ", node " + target.node()
                            + " takes " + target.machine() + " over " + target.transport(),
                    "give both nodes the same version of the hypervisor",
                    false);
        }
        Set<String> missing = new TreeSet<>(offer.cpuFeatures());
        missing.removeAll(target.cpuFeatures());
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        return refuse(
                RefusalCause.INCOMPATIBLE_CPU,
                "the processors of node " + target.node() + " lack " + String.join(", ", missing),
                "limit the guest to features that all nodes have, or choose another target",
                false);
    }

    private static Optional<Refusal> network(VmSpec vm, Target target) {
        Set<String> missing = new TreeSet<>(vm.networks());
        missing.removeAll(target.networks());
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        return refuse(
                RefusalCause.NETWORK_MISSING,
                "node " + target.node() + " has no virtual switch " + String.join(", ", missing),
                "create the switch there, or choose another target",
                false);
    }

    private static Optional<Refusal> storage(Target target) {
        if (target.unreachable().isEmpty()) {
            return Optional.empty();
        }
        List<String> paths = target.unreachable().stream().map(DiskSpec::path).toList();
        return refuse(
                RefusalCause.STORAGE_UNREACHABLE,
                "node " + target.node() + " cannot reach " + String.join(", ", paths),
                "put the disks on storage that all nodes reach, move them along with the VM, or choose another target",
                false);
    }

    private static Optional<Refusal> leftover(VmSpec vm, Target target) {
        return target.present()
                .filter(GuestState::isInMemory)
                .flatMap(state -> refuse(
                        RefusalCause.HYPERVISOR_FAILED,
                        "node " + target.node() + " still has a copy of VM '" + vm.id() + "' (" + state + ")",
                        "wait until that node has cleared it",
                        true));
    }

    private static Optional<Refusal> slots(Target target) {
        if (target.slotsInUse() >= target.slots()) {
            return refuse(
                    RefusalCause.NO_SLOT,
                    "node " + target.node() + " takes part in " + target.slotsInUse() + " of at most " + target.slots()
                            + " migrations",
                    "wait for one to end, or raise migrationsPerNode",
                    true);
        }
        return Optional.empty();
    }

    private static Optional<Refusal> memory(VmSpec vm, Target target) {
        long free = target.memoryAvailable() - target.memoryPromised();
        if (free >= vm.memory()) {
            return Optional.empty();
        }
        return refuse(
                RefusalCause.NOT_ENOUGH_MEMORY,
                "VM '" + vm.id() + "' needs " + mebibytes(vm.memory()) + ", node " + target.node() + " has "
                        + mebibytes(target.memoryAvailable()) + " free, " + mebibytes(target.memoryPromised())
                        + " of that reserved for others",
                "choose another target, or free memory there",
                true);
    }

    private static String mebibytes(long bytes) {
        return bytes / MEBIBYTE + " MiB";
    }

    private static Optional<Refusal> refuse(RefusalCause cause, String text, String remedy, boolean isRetryable) {
        return Optional.of(new Refusal(cause, text, remedy, isRetryable));
    }
}
