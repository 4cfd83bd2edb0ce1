package io.drover.hyperv.failover;

import io.drover.hyperv.files.FirstStart;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.files.Superseded;
import io.drover.hypervisor.HypervisorException;
import java.util.List;
import java.util.Optional;

/**
 * What decides whether a registration may be removed. Hyper-V then deletes its files and merges its checkpoints, from a
 * definition that it may have cached. Locks are no protection, because a merge may come much later. Pure.
 *
 * @param mark what lies beside its definition
 * @param hasFiles whether its definition is still there
 * @param successor whether the VM has started from the definition on record; empty if that is missing
 * @param checkpointDisks those that it could merge, and that still exist
 */
public record RetirementFindings(
        StaleRegistration stale,
        Optional<Superseded> mark,
        boolean hasFiles,
        Optional<FirstStart> successor,
        List<String> checkpointDisks) {

    /** Why a registration stays, and what a person can do about that. */
    private record Hindrance(String why, String remedy) {}

    /** Throws a {@link HypervisorException} with the reason if the registration has to stay. */
    public void requireRemovable() {
        hindrance().ifPresent(hindrance -> {
            throw new HypervisorException(HypervisorException.Kind.REFUSED, hindrance.why(), hindrance.remedy());
        });
    }

    private Optional<Hindrance> hindrance() {
        if (stale.isBusy()) {
            return hindrance("Hyper-V is busy with it", "");
        } else if (stale.isManagedElsewhere()) {
            return hindrance("it is a replica, or a role of a Windows cluster", "remove that first");
        } else if (successor.isEmpty()) {
            return hindrance(
                    "the configuration on record is missing, so this may be the only one", "find the VM's files");
        } else if (mark.isEmpty()) {
            return hindrance("its configuration folder has no marker that shows it has been replaced", "");
        } else if (hasFiles && mark.get().areFilesGone()) {
            return hindrance(
                    "somebody has restored its files", "see \"Restore a VM after a failover\" in docs/storage.md");
        } else if (successor.get() == FirstStart.REFUSED) {
            return hindrance("the VM cannot start from its new folder", "run drover vm repair");
        } else if (successor.get() == FirstStart.AWAITED && !stale.isHostNeeded()) {
            // If no other host starts the VM, this one has to, and its registration would prevent that.
            return hindrance("the VM has not yet started from its new folder", "start the VM");
        }
        boolean isCutOff = !hasFiles && stale.isCritical();
        if (checkpointDisks.isEmpty() || (stale.isTested() && isCutOff)) {
            return Optional.empty();
        }
        String names = String.join(
                ", ", checkpointDisks.stream().map(ShareFiles::nameOf).toList());
        return hindrance(
                "removing it could merge the checkpoints " + names,
                "Drover tests that, and removes it, once this host runs no VMs or the VM has no other host;"
                        + " or delete the checkpoints that the VM had at its failover");
    }

    /** Returns whether it could be removed if only its files were gone. */
    public boolean awaitsRenaming() {
        return stale.isTested() && hasFiles && isKeptByCheckpoints();
    }

    /** Returns whether it stays only because nobody knows what this host would do to its checkpoints. */
    public boolean awaitsTest() {
        return !stale.isTested() && isKeptByCheckpoints();
    }

    private boolean isKeptByCheckpoints() {
        return hindrance().isPresent()
                && new RetirementFindings(stale, mark, hasFiles, successor, List.of())
                        .hindrance()
                        .isEmpty();
    }

    private static Optional<Hindrance> hindrance(String why, String remedy) {
        return Optional.of(new Hindrance(why, remedy));
    }
}
