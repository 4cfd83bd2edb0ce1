package io.drover.hypervisor;

import io.drover.model.Finding;
import io.drover.model.VmId;
import io.drover.model.vm.StoragePlan;
import java.util.List;

/**
 * What a node has against a move of a VM's files, beyond what its hypervisor has. A dry run asks the same as the move.
 * Methods block, unless the plan is empty. Thread-safe.
 */
public interface FileMoveChecks {
    /** For a hypervisor that moves no files. */
    FileMoveChecks NONE = (vm, plan, part) -> List.of();

    /** A node's part in a move. */
    enum Part {
        /** It has the originals, which are deleted afterwards. */
        SOURCE,
        TARGET,
        BOTH
    }

    List<Finding<String>> objections(VmId vm, StoragePlan plan, Part part);

    /** Throws {@link HypervisorException} for the first objection that blocks the move. */
    default void require(VmId vm, StoragePlan plan, Part part) {
        for (Finding<String> objection : objections(vm, plan, part)) {
            if (objection.rulesOut()) {
                throw new HypervisorException(
                        HypervisorException.Kind.REFUSED,
                        "cannot move the files of VM '" + vm + "': " + objection.text(),
                        objection.remedy());
            }
        }
    }
}
