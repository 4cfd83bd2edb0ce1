package io.drover.disk;

import io.drover.node.watchdog.WatchdogPage;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.Optional;

/** The memory-mapped page shared by the agent and the watchdog process. It need not survive a reboot. */
public final class DeadlineFile {
    private DeadlineFile() {}

    /**
     * Returns the mark for this host's current boot. If the kernel has no boot id, this file carries the mark, and a
     * watchdog process that is still alive proves that the host has not rebooted. Clocks are compared only if no watchdog process is alive.
     * The file records when the monotonic clock was zero as the last watchdog process saw it, so clock drift is harmless while a
     * watchdog process runs.
     *
     * @param kernels {@link BootMark#ofKernel}
     * @param nanoTime the monotonic clock
     */
    public static BootMark presentRun(Path file, Optional<BootMark> kernels, InstantSource wallClock, long nanoTime)
            throws IOException {
        if (kernels.isPresent()) {
            return kernels.get();
        }
        Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElseThrow();
        Files.createDirectories(folder);
        WatchdogPage page = map(file);
        long zeroAt = zeroAt(wallClock, nanoTime);
        // A host that has lost its time may boot with the same wall-clock time as before.
        boolean isLater = page.beat() == 0 || nanoTime - page.beat() >= 0;
        boolean isContinued = page.boot() != 0 && (WatchdogLock.isHeld(folder) || (isLater && isLike(page, zeroAt)));
        if (!isContinued) {
            page.begin(BootMark.fresh().value());
        }
        page.setZeroAt(zeroAt);
        return new BootMark(page.boot());
    }

    /** Compares boot times. In pages from version 0.1 and earlier, the mark itself is the boot time. */
    private static boolean isLike(WatchdogPage page, long zeroAt) {
        long before = page.zeroAt() == 0 ? page.boot() : page.zeroAt();
        return new BootMark(before).isSame(new BootMark(zeroAt));
    }

    /** Returns the wall-clock time at which the monotonic clock was zero, in seconds since 1970; at least 1. */
    public static long zeroAt(InstantSource wallClock, long nanoTime) {
        return Math.max(1, wallClock.instant().minusNanos(nanoTime).getEpochSecond());
    }

    /** Opens the page for the agent, creating it if none exists for this boot. */
    public static WatchdogPage open(Path file, BootMark boot) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        WatchdogPage page = map(file);
        if (!isOf(boot, page)) {
            page.begin(boot.value());
        }
        return page;
    }

    /**
     * Opens the page for the watchdog process. The agent that started the watchdog process has ensured that the file belongs to this boot.
     *
     * @param kernels {@link BootMark#ofKernel}
     * @throws IOException if the file is missing or does not match the kernel's boot id
     */
    public static WatchdogPage existing(Path file, Optional<BootMark> kernels) throws IOException {
        if (!Files.exists(file) || Files.size(file) < WatchdogPage.BYTES) {
            throw new IOException(file + ": not there; the agent makes it before it starts the watchdog process");
        }
        WatchdogPage page = map(file);
        if (page.boot() == 0 || kernels.filter(boot -> !isOf(boot, page)).isPresent()) {
            throw new IOException(file + ": written before the host's last boot");
        }
        return page;
    }

    private static boolean isOf(BootMark boot, WatchdogPage page) {
        return page.boot() != 0 && boot.isSame(new BootMark(page.boot()));
    }

    static WatchdogPage map(Path file) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return new WatchdogPage(channel.map(FileChannel.MapMode.READ_WRITE, 0, WatchdogPage.BYTES)
                    .order(ByteOrder.nativeOrder()));
        }
    }
}
