package io.drover.sim.bench;

import io.drover.trial.guest.GuestImage;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The configuration shared by both guests.
 *
 * @param memory in bytes
 * @param touched how many of those bytes the guest fills at startup and keeps writing to
 */
record GuestPlan(long memory, long touched) {
    /** Ticks the guest emits per second. */
    private static final int HZ = 100;

    private static final int PAGES_PER_TICK = 4;
    private static final long DISK = 1 << 20;

    /** Writes the boot image. */
    Path image(Path folder) throws IOException {
        Path image = Files.createDirectories(folder).resolve("boot.img");
        GuestImage.write(image, HZ, PAGES_PER_TICK, touched, true);
        return image;
    }

    /** Creates the disk. */
    Path disk(Path folder) throws IOException {
        Path disk = Files.createDirectories(folder).resolve("disk.raw");
        try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
            file.setLength(DISK);
        }
        return disk;
    }
}
