package io.drover.qemu.moves;

import io.drover.model.VmId;
import io.drover.qemu.files.DiskWitness;
import java.util.List;
import java.util.function.Consumer;

/**
 * A file that a move of a VM's disks has left on this host. Only the VM's record can say whether it is needed.
 *
 * @param paths of the original and the copy
 * @param settle deletes the file if the record has made it needless. That record must have been
 *     read after this was listed, and show no move to one of the paths. Blocks, and
 *     throws {@link io.drover.hypervisor.HypervisorException}
 */
public record Leftover(VmId vm, List<String> paths, Consumer<DiskWitness> settle) {}
