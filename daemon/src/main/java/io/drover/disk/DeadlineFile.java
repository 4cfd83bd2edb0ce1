package io.drover.disk;

import io.drover.node.guard.GuardPage;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.Optional;

/** The page that agent and guard share, as a file that both map. It need not survive a restart of the host. */
public final class DeadlineFile {
    private DeadlineFile() {}

    /**
     * The mark of the present run of this host. Where the kernel has none it is handed on in this file, and a run is known to
     * be the same as before by a guard that has lived since. Only where none has, clocks are compared: the file has when the
     * monotonic clock stood at zero, as the last guard saw it, so that clocks may drift for as long as a guard lives.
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
        GuardPage page = map(file);
        long zeroAt = zeroAt(wallClock, nanoTime);
        // The clock of a host that has lost its time may stand where it stood at the last start.
        boolean isLater = page.beat() == 0 || nanoTime - page.beat() >= 0;
        boolean isContinued = page.boot() != 0 && (GuardLock.isHeld(folder) || (isLater && isLike(page, zeroAt)));
        if (!isContinued) {
            page.begin(BootMark.fresh().value());
        }
        page.setZeroAt(zeroAt);
        return new BootMark(page.boot());
    }

    /** Up to version 0.1 the mark itself was that time. */
    private static boolean isLike(GuardPage page, long zeroAt) {
        long before = page.zeroAt() == 0 ? page.boot() : page.zeroAt();
        return new BootMark(before).isSame(new BootMark(zeroAt));
    }

    /** When the monotonic clock stood at zero, by the wall clock: seconds since 1970, from 1. */
    public static long zeroAt(InstantSource wallClock, long nanoTime) {
        return Math.max(1, wallClock.instant().minusNanos(nanoTime).getEpochSecond());
    }

    /** The agent's side: makes the file if there is none of this run of the host. */
    public static GuardPage open(Path file, BootMark boot) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        GuardPage page = map(file);
        if (!isOf(boot, page)) {
            page.begin(boot.value());
        }
        return page;
    }

    /**
     * The guard's side. The agent that has started the guard has made certain that the file is of this run of the host.
     *
     * @param kernels {@link BootMark#ofKernel}
     * @throws IOException if there is no such file, or the kernel says that it is of another run
     */
    public static GuardPage existing(Path file, Optional<BootMark> kernels) throws IOException {
        if (!Files.exists(file) || Files.size(file) < GuardPage.BYTES) {
            throw new IOException(file + ": not there; the agent makes it before it starts the guard");
        }
        GuardPage page = map(file);
        if (page.boot() == 0 || kernels.filter(boot -> !isOf(boot, page)).isPresent()) {
            throw new IOException(file + ": written before the host's last boot");
        }
        return page;
    }

    private static boolean isOf(BootMark boot, GuardPage page) {
        return page.boot() != 0 && boot.isSame(new BootMark(page.boot()));
    }

    private static GuardPage map(Path file) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return new GuardPage(channel.map(FileChannel.MapMode.READ_WRITE, 0, GuardPage.BYTES)
                    .order(ByteOrder.nativeOrder()));
        }
    }
}
