package io.drover.qemu.files;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.DiskUse;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Checks whether this host can use a disk. Thread-safe. */
public final class DiskProbe {
    private static final int BLOCK = 4096;
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    /** The VMs whose disks are being read. Storage that hangs blocks one thread for each. */
    private final Set<VmId> pending = ConcurrentHashMap.newKeySet();

    /**
     * Reads from a disk, and blocks while its storage hangs. QEMU has the agent's rights, so a file that the agent cannot
     * read is of no use, whatever the error.
     */
    public static DiskAccess read(DiskSpec disk) {
        try {
            readFirstBlock(Path.of(DiskCopies.current(disk).path()));
            return DiskAccess.READ;
        } catch (HypervisorException | IOException e) {
            return DiskAccess.MISSING;
        }
    }

    /**
     * Like {@link #read}, but also tests QEMU's locks. The test holds them for a moment, which can fail a concurrent start
     * or migration, so it is not for routine checks.
     */
    public static DiskAccess readAndTestLocks(DiskSpec disk) {
        DiskAccess access = read(disk);
        try {
            return access.isReached()
                            && DiskFiles.isInUse(
                                    Path.of(DiskCopies.current(disk).path()))
                    ? DiskAccess.IN_USE
                    : access;
        } catch (HypervisorException | IOException e) {
            return DiskAccess.UNKNOWN;
        }
    }

    /** See {@link io.drover.hypervisor.Hypervisor#diskUse}. */
    public static DiskUse use(VmSpec vm) {
        List<String> shared = Shares.disksOf(vm);
        Set<DiskAccess> found = vm.disks().stream()
                .filter(disk -> shared.contains(disk.path()))
                .map(DiskProbe::readAndTestLocks)
                .collect(Collectors.toSet());
        if (found.contains(DiskAccess.IN_USE)) {
            return DiskUse.OPEN;
        }
        return found.equals(Set.of(DiskAccess.READ)) ? DiskUse.FREE : DiskUse.UNKNOWN;
    }

    /**
     * Checks that a guest's storage responds. A save or restore would otherwise hang where it cannot be cancelled.
     *
     * @throws HypervisorException after five seconds, or at once while an earlier check hangs
     */
    public void requireResponse(VmSpec vm) {
        CompletableFuture<Boolean> responded = new CompletableFuture<>();
        if (pending.add(vm.id())) {
            Thread.ofPlatform().name("disks-" + vm.id()).daemon().start(() -> {
                try {
                    vm.disks().forEach(DiskProbe::read);
                } finally {
                    pending.remove(vm.id());
                    responded.complete(true);
                }
            });
        } else {
            responded.complete(false);
        }
        if (!responded
                .completeOnTimeout(false, RESPONSE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                .join()) {
            throw new HypervisorException(
                    HypervisorException.Kind.STORAGE_AWAY,
                    "the storage of VM '" + vm.id() + "' does not respond",
                    "check this host's connection to the file server");
        }
    }

    /** Bypasses the cache, which would hide dead storage. Some file systems cannot do that. */
    private static void readFirstBlock(Path file) throws IOException {
        try (FileChannel direct = DirectAccess.openForReading(file)) {
            direct.read(ByteBuffer.allocateDirect(2 * BLOCK).alignedSlice(BLOCK).limit(BLOCK));
        } catch (IOException | UnsupportedOperationException e) {
            // If the storage is the cause, this fails too.
            try (FileChannel cached = FileChannel.open(file)) {
                cached.read(ByteBuffer.allocate(1));
            }
        }
    }
}
