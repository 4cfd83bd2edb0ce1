package io.drover.sim.lab;

import io.drover.local.guest.GuestImage;
import io.drover.proto.v1.Disk;
import io.drover.proto.v1.VmSpec;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;

/**
 * The files of a lab guest: a boot image that counts, and a disk that it writes to.
 *
 * @param root the lab's directory
 */
record GuestFiles(Path root) {
    /** Guest ticks per second. */
    static final int HZ = 100;

    private static final int SECTORS = 65_536;
    private static final int SECTOR = 512;

    /**
     * Creates a guest's image and disk.
     *
     * @param workingSet bytes that the guest keeps dirtying, so that a migration has to send them
     * @return the spec with the image and disk added
     */
    VmSpec make(VmSpec spec, long workingSet) throws IOException {
        Path image = Files.createDirectories(folder(spec.getName())).resolve("boot.img");
        GuestImage.write(image, HZ, 1, workingSet, true, SECTORS);
        Path disk = disk(spec.getName());
        try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
            file.setLength((long) SECTORS * SECTOR);
        }
        return spec.toBuilder()
                .setBootImage(image.toString())
                .addDisks(Disk.newBuilder().setPath(disk.toString()).setFormat("raw"))
                .build();
    }

    Path disk(String vm) {
        return folder(vm).resolve("disk.raw");
    }

    private Path folder(String vm) {
        return root.resolve("images").resolve(vm);
    }

    /** Reads what a guest wrote to its serial ports and disk. */
    GuestTruth truth(String vm, Collection<LabNode> nodes) {
        return GuestTruth.of(
                vm, nodes.stream().map(node -> node.guests().resolve(vm)).toList(), disk(vm), SECTORS);
    }
}
