package io.drover.qemu.files;

import io.drover.hypervisor.HostFiles;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.HostPath;
import io.drover.qemu.qmp.QemuFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The paths of a Linux host with QEMU. */
public final class LinuxFiles implements HostFiles {
    private static final Path MOUNTS = Path.of("/proc/self/mounts");
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs", "devtmpfs", "hugetlbfs");

    /** Distributions empty these at a boot, also where they are on a disk. */
    private static final List<HostPath> EMPTIED =
            Stream.of("/dev/shm", "/run", "/var/run", "/tmp").map(HostPath::of).toList();

    /** The kernel's folders, and the endings of the files that an agent writes beside a disk. */
    private static final Pattern RESERVED =
            Pattern.compile("^/(?:proc|sys|dev(?!/shm))(?:/|$)|\\.(?:moving|moving\\.new|efivars\\.new)(?:/|$)");

    /** A longer chain is a loop. */
    private static final int CHAIN_MAX = 64;

    @Override
    public Optional<HostPath> temporaryFolderOf(HostPath path) {
        try {
            return temporaryFolderOf(path, new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw QemuFailure.ofFile("read '" + MOUNTS + "'", e);
        }
    }

    /** Takes the kernel's list of mounts, of which the innermost and latest counts. */
    static Optional<HostPath> temporaryFolderOf(HostPath path, String mounts) {
        return mounts.lines()
                .map(line -> line.split(" ", -1))
                .filter(mount -> path.isIn(placeOf(mount)))
                .reduce((earlier, later) ->
                        placeOf(later).text().length() < placeOf(earlier).text().length() ? earlier : later)
                .filter(mount -> IN_MEMORY.contains(mount[2]) || mount[0].startsWith("/dev/zram"))
                .map(LinuxFiles::placeOf)
                .or(() -> EMPTIED.stream().filter(path::isIn).findFirst());
    }

    private static HostPath placeOf(String[] mount) {
        return HostPath.of(mount[1].replace("\\040", " ").replace("\\134", "\\"));
    }

    @Override
    public boolean isReserved(HostPath path) {
        return RESERVED.matcher(path.text()).find();
    }

    @Override
    public boolean deletesOriginals() {
        return false;
    }

    @Override
    public List<String> backingFilesOf(DiskSpec disk) {
        List<String> chain = new ArrayList<>();
        Path file = Path.of(disk.path());
        try {
            Optional<String> backing = Qcow2Header.of(disk).flatMap(Qcow2Header::backingFile);
            while (backing.isPresent() && chain.size() < CHAIN_MAX) {
                file = file.resolveSibling(backing.get());
                chain.add(file.toString());
                backing = Qcow2Header.read(file).flatMap(Qcow2Header::backingFile);
            }
        } catch (NoSuchFileException e) {
            // The rest of the chain is on another host's own disks.
        } catch (IOException | InvalidPathException e) {
            throw QemuFailure.of("read '" + file + "'", e.toString());
        }
        return chain;
    }
}
