package io.drover.engine.agent;

import io.drover.model.event.EventKind;
import io.drover.model.event.Severity;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/**
 * The new owner's side of a failover: it copies the VM configuration, records the copy, and only then imports it.
 * The record comes first because an imported VM may merge its disks, which outdates the old configuration. {@link
 * Retirements} has the old host's side.
 */
final class DefinitionImports {
    /** After so many tries, about 15 s, a host that has the definition open is not going to hand it over. */
    private static final int TRIES_FOR_HAND_OVER = 5;

    private final CoreState core;

    DefinitionImports(CoreState core) {
        this.core = core;
    }

    /** Returns what has to be done before a start, or else that start. */
    Duty before(Duty start, TrackedVm vm, VmRecord record) {
        String definition = record.spec().definition();
        OwnershipState.DefinitionCopy copy = vm.ownership().copy();
        boolean isCopyOnRecord = copy != null && copy.target().equals(definition);
        if (vm.guest() != null || !isCopied(definition) || isCopyOnRecord) {
            return start;
        }
        if (copy != null && copy.source().equals(definition)) {
            return new Duty.Store(
                    record.withSpec(record.spec().withDefinition(copy.target())),
                    "has its configuration copied to " + copy.target());
        }
        boolean awaitsHandOver = !record.isFailedOver() && vm.startWait.tries() < TRIES_FOR_HAND_OVER;

        return GuestCall.copyDefinition(new DefinitionImport(record.spec(), record.generation(), awaitsHandOver));
    }

    /** Returns the file work that a VM whose start is due can do before it has a slot. */
    Optional<Duty> whileQueued(TrackedVm vm, VmRecord record) {
        boolean importsCopy = vm.guest() == null
                && DefinitionPath.of(record.spec().definition())
                        .filter(DefinitionPath::isCopy)
                        .isPresent();
        return importsCopy && !vm.ownership().isPreparationTried()
                ? Optional.of(GuestCall.of(GuestCall.Kind.PREPARE_IMPORT))
                : Optional.empty();
    }

    /** Returns whether a VM has lost its host, and needs its files prepared before it can start here. */
    boolean isNeededAfterFailover(TrackedVm vm, VmRecord record) {
        return vm.guest() == null && isCopied(record.spec().definition()) && record.isFailedOver();
    }

    boolean isCopied(String definition) {
        return core.hasRegistrations
                && Shares.isShared(definition)
                && DefinitionPath.of(definition).isPresent();
    }

    /** Records the result of an import, unless the VM has changed owners since it was requested. */
    void done(TrackedVm vm, DefinitionImport.Result result) {
        DefinitionImport asked = vm.ownership().requestedImport();
        if (asked == null) {
            return;
        }
        vm.ownership().definitionCopied(asked.vm().definition(), result.definition());
        if (!result.whyInPlace().isEmpty() && !vm.startWait.isWaiting()) {
            core.tell(
                    Severity.WARNING,
                    EventKind.VM,
                    vm.id,
                    "is imported in place on " + core.self + ", so its former host may not be able to take it again: "
                            + result.whyInPlace());
        }
    }
}
