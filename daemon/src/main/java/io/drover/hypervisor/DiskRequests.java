package io.drover.hypervisor;

import io.drover.model.VmId;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * A file beside a VM's disk, by which another host asks the old host to let go of it. Hosts that share storage can
 * thus be heard when no network joins them. Each attempt writes a new token, so that a file which was left behind asks
 * for nothing. Methods block while the storage hangs. Thread-safe.
 */
public final class DiskRequests {
    private static final String ENDING = ".drover-wanted";
    private static final int TOKEN_BYTES_MAX = 256;

    private final Function<String, Optional<Path>> localPath;

    /** @param localPath see {@link Hypervisor#localPath} */
    public DiskRequests(Function<String, Optional<Path>> localPath) {
        this.localPath = localPath;
    }

    /** Asks for the disks of a VM that is to start on another host than their holder. */
    public void make(VmSpec vm) throws IOException {
        Optional<Path> file = file(vm.id(), ProtectedGuests.Entry.of(vm).disk());
        if (file.isPresent()) {
            Files.writeString(file.get(), UUID.randomUUID().toString());
        }
    }

    /** Removes the request once the VM runs. */
    public void withdraw(VmSpec vm) throws IOException {
        Optional<Path> file = file(vm.id(), ProtectedGuests.Entry.of(vm).disk());
        if (file.isPresent()) {
            Files.deleteIfExists(file.get());
        }
    }

    /**
     * Returns the token of the last request, or an empty string if there is none.
     *
     * @throws UncheckedIOException if that is unknown
     */
    public String read(VmId vm, String disk) {
        Optional<Path> file = file(vm, disk);
        if (file.isEmpty()) {
            return "";
        }
        try (InputStream in = Files.newInputStream(file.get())) {
            return new String(in.readNBytes(TOKEN_BYTES_MAX), StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            // On a share that is lost and returns, an old token would otherwise look like a new request.
            if (!Files.isDirectory(file.orElseThrow().resolveSibling(""))) {
                throw new UncheckedIOException(e);
            }
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Path> file(VmId vm, String disk) {
        return localPath.apply(disk).map(path -> path.resolveSibling(vm.plain() + ENDING));
    }
}
