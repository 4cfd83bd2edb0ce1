package io.drover.qemu.files;

import io.drover.hypervisor.DiskFile;
import io.drover.model.Certainty;
import io.drover.model.vm.VmSpec;
import java.util.Optional;

/** A cluster that gives fixed answers. */
public record Testimony(Optional<VmSpec> recorded, Certainty areDisksThere, Certainty othersNeedIt)
        implements DiskWitness {
    /** Deletes without telling anybody. */
    public static final DiskFile.Disposer DISPOSER = (file, vm, path) -> file.delete();

    /** Returns a cluster that has nothing against deleting the file which this record does not name. */
    public static Testimony of(VmSpec recorded) {
        return new Testimony(Optional.of(recorded), Certainty.YES, Certainty.NO);
    }

    @Override
    public Certainty isNeededByOthers(String path) {
        return othersNeedIt;
    }
}
