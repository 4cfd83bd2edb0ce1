package io.drover.qemu.moves;

import io.drover.model.VmId;
import io.drover.qemu.files.DiskWitness;
import java.util.List;
import java.util.function.Consumer;

/**
 * A file that a move of a VM's disks has left on this host. Only the VM's record can say whether the file is needed.
 *
 * @param paths of the original and the copy
 * @param settle deletes the file if the VM's record has made it needless. The caller must have read the record after
 * this leftover was listed, and the record must show no move to either path. Blocks, and throws {@link
 * io.drover.hypervisor.HypervisorException}
 */
public record Leftover(VmId vm, List<String> paths, Consumer<DiskWitness> settle) {}
