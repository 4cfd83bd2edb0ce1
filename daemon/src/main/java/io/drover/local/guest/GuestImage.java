package io.drover.local.guest;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Writes floppy images of the demo guest: a boot sector, assembled from {@code src/main/guest/guest.S},
 * that writes a counter to its serial port ({@link SerialLog}) and first disk ({@link GuestDisk}). Images differ only
 * in the parameters at the end of the sector.
 */
public final class GuestImage {
    /** The number of disk sectors a guest cycles through: the first MiB. */
    public static final int DISK_SECTORS = 2048;

    private static final String RESOURCE = "/guest/guest.bin";
    private static final int SECTOR_BYTES = 512;
    private static final int FLOPPY_BYTES = 1_474_560;
    private static final int PAGE_BYTES = 4096;
    private static final long WORKING_SET_MAX = 3L << 30;
    private static final int DISK_SECTORS_MAX = 65_536;

    /** The PC timer frequency. Its 16-bit divisor sets the lowest rate. */
    private static final int TIMER_HZ = 1_193_182;

    private static final int HZ_MIN = 19;
    private static final int HZ_MAX = 2000;

    // Where guest.S keeps its parameters.
    private static final String MARK = "DRVG";
    private static final int MARK_OFFSET = 0x1e4;
    private static final int PAGES = 0x1e8;
    private static final int WORKING_SET = 0x1ec;
    private static final int SECTORS = 0x1f0;
    private static final int DIVISOR = 0x1f4;
    private static final int FLAGS = 0x1f6;

    private GuestImage() {}

    /**
     * Writes an image whose guest cycles through the first {@link #DISK_SECTORS} of its disk, if any.
     *
     * @see #write(Path, int, int, long, boolean, int)
     */
    public static void write(Path image, int hz, int pagesPerTick, long workingSetBytes, boolean fill)
            throws IOException {
        write(image, hz, pagesPerTick, workingSetBytes, fill, DISK_SECTORS);
    }

    /**
     * Writes an image, replacing any existing one.
     *
     * @param hz ticks per second, 19 to 2000
     * @param pagesPerTick 4 KiB pages dirtied per tick, at least 0
     * @param workingSetBytes the size of the region holding those pages, which starts at 1 MiB: a multiple of 4096,
     *     from 4096 to 3 GiB; the guest needs at least 1 MiB more
     * @param fill whether to dirty the whole working set at boot, so that a migration has to send it
     * @param diskSectors how many leading sectors of the first disk the guest may overwrite, 0 to 65536
     * @throws IllegalArgumentException if a value is out of range
     * @throws IOException if the file cannot be written
     */
    public static void write(Path image, int hz, int pagesPerTick, long workingSetBytes, boolean fill, int diskSectors)
            throws IOException {
        check("hz", hz, HZ_MIN, HZ_MAX);
        check("pagesPerTick", pagesPerTick, 0, Integer.MAX_VALUE);
        check("workingSetBytes", workingSetBytes, PAGE_BYTES, WORKING_SET_MAX);
        check("diskSectors", diskSectors, 0, DISK_SECTORS_MAX);
        if (workingSetBytes % PAGE_BYTES != 0) {
            throw new IllegalArgumentException(
                    "workingSetBytes: " + workingSetBytes + " (expected: a multiple of " + PAGE_BYTES + ")");
        }
        byte[] assembled = assembled();
        ByteBuffer sector = ByteBuffer.wrap(assembled).order(ByteOrder.LITTLE_ENDIAN);
        sector.putInt(PAGES, pagesPerTick);
        sector.putInt(WORKING_SET, (int) workingSetBytes);
        sector.putInt(SECTORS, diskSectors);
        sector.putShort(DIVISOR, (short) Math.round((double) TIMER_HZ / hz));
        sector.putShort(FLAGS, (short) (fill ? 1 : 0));
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(FLOPPY_BYTES);
            file.write(assembled);
        }
    }

    private static void check(String name, long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + least + " to " + most + ")");
        }
    }

    private static byte[] assembled() throws IOException {
        try (InputStream resource = GuestImage.class.getResourceAsStream(RESOURCE)) {
            if (resource == null) {
                throw new IOException("the program lacks its demonstration guest " + RESOURCE
                        + " (expected: in the jar, assembled from src/main/guest/guest.S)");
            }
            byte[] sector = resource.readAllBytes();
            String mark = sector.length == SECTOR_BYTES
                    ? new String(sector, MARK_OFFSET, MARK.length(), StandardCharsets.US_ASCII)
                    : "";
            if (!mark.equals(MARK)) {
                throw new IOException("demonstration guest " + RESOURCE + ": not an image of it");
            }
            return sector;
        }
    }
}
