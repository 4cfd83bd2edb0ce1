package io.drover.qemu.files;

import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmSpec;
import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Records a saved guest's disk state, so that it is not restored from memory older than its disks. */
final class DiskNotes {
    /** A file server may adjust the modification time shortly after a write. */
    static final long CORRECTION_MILLIS = 2_000;

    private DiskNotes() {}

    /**
     * The state of a disk.
     *
     * @param size in bytes
     * @param changed the last write, in milliseconds since 1970
     */
    private record DiskState(long size, long changed) {
        boolean isLaterThan(DiskState then) {
            return size != then.size || changed > then.changed + CORRECTION_MILLIS;
        }
    }

    /** Writes one line per disk with its current size, modification time and path. */
    static void write(Path notes, VmSpec spec) throws IOException {
        List<String> lines = new ArrayList<>();
        disks(spec).forEach((file, state) -> lines.add(state.size + " " + state.changed + " " + file));
        SharedFiles.keep(
                notes,
                lines.stream()
                        .map(line -> line + "\n")
                        .collect(Collectors.joining())
                        .getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether any disk has changed. Unreachable or unrecorded disks count as unchanged. */
    static boolean haveChanged(Path notes, VmSpec spec) throws IOException {
        if (!Files.exists(notes)) {
            return false;
        }
        Map<String, DiskState> now = disks(spec);
        for (String line : SmallFiles.lines(notes)) {
            String[] parts = line.split(" ", 3);
            DiskState then = new DiskState(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
            if (now.getOrDefault(parts[2], then).isLaterThan(then)) {
                return true;
            }
        }
        return false;
    }

    /** Returns disk states by path, skipping devices, which have no modification time. */
    private static Map<String, DiskState> disks(VmSpec spec) throws IOException {
        Map<String, DiskState> found = new TreeMap<>();
        for (DiskSpec disk : spec.disks()) {
            Path file = Path.of(disk.path());
            if (Files.isRegularFile(file)) {
                found.put(
                        disk.path(),
                        new DiskState(
                                Files.size(file),
                                Files.getLastModifiedTime(file).toMillis()));
            }
        }
        return found;
    }
}
