package io.drover.qemu.files;

import io.drover.model.Certainty;
import io.drover.model.vm.VmSpec;
import java.util.Optional;

/** What the cluster says about a VM whose disk exists twice. The questions block, and are asked only before a deletion. */
public interface DiskWitness {
    /** Returns the VM, from a record that was read after the move had ended; empty if it has been removed. */
    Optional<VmSpec> recorded();

    /** Whether the VM's host can read the disks of that record. */
    Certainty areDisksThere();

    /** Whether another VM needs a file of this host. */
    Certainty isNeededByOthers(String path);
}
