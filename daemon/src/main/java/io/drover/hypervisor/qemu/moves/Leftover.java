package io.drover.hypervisor.qemu.moves;

import io.drover.model.VmId;
import io.drover.model.VmSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A file that a move of a VM's disks has left on this host. Only the VM's record can say whether it is needed.
 *
 * @param paths of the original and the copy
 * @param settle deletes the file if the record has made it needless. Takes the specification from a record that was
 *     read after this was listed and shows no move to one of the paths, or nothing if the VM has no record. Blocks, and
 *     throws {@link io.drover.hypervisor.HypervisorException}
 */
public record Leftover(VmId vm, List<String> paths, Consumer<Optional<VmSpec>> settle) {}
