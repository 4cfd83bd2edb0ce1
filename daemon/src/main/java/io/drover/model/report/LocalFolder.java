package io.drover.model.report;

import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.Shares;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The folder on a host's own disks in which VMs without shared storage keep their files.
 *
 * @param path absolute, as the host sees it, without a trailing separator
 * @param free bytes that VMs may still take there; may be negative in a plan, and is 0 unless the volume is measured
 */
public record LocalFolder(String path, long free, Volume volume) {
    /** What the host has found out about the folder's volume. */
    public enum Volume {
        /** Its free space is known. */
        MEASURED,
        /** The host has no such volume. */
        MISSING,
        /** The host has not answered. */
        UNKNOWN
    }

    /**
     * Checks the path.
     *
     * @throws IllegalArgumentException if it is not absolute, has empty or dotted parts, or is on a share
     */
    public LocalFolder {
        path = new StoragePlan(path, new TreeMap<>()).folder();
        // Disks are compared with it as text, so another spelling would make them pass for shared.
        boolean isRoundabout = Stream.of("//", "/./", "/../").anyMatch((path + "/")::contains);
        if (path.isEmpty() || Shares.isShared(path) || isRoundabout) {
            throw new IllegalArgumentException("local folder: '" + path + "' (expected: on the host's own disks)");
        }
    }

    /** Creates a folder whose volume is measured. */
    public LocalFolder(String path, long free) {
        this(path, free, Volume.MEASURED);
    }

    /** Returns why this many bytes cannot come into the folder. */
    public Optional<Obstacle> lackOfRoom(long bytes) {
        return switch (volume) {
            case MEASURED -> free < bytes ? Optional.of(Obstacles.noDiskSpace(path, bytes)) : Optional.empty();
            case MISSING -> Optional.of(Obstacles.noVolume(path));
            case UNKNOWN -> Optional.of(Obstacles.unknownDiskSpace(path));
        };
    }

    /** Returns the disks that no other host reaches. A Linux path does not show that, so only this folder counts. */
    public List<DiskSpec> localDisks(VmSpec vm) {
        return vm.disks().stream()
                .filter(disk -> path.startsWith("/")
                        ? disk.path().startsWith(StoragePlan.inFolder(path, ""))
                        : !Shares.isShared(disk.path()))
                .toList();
    }

    /** Returns the plan that takes a VM's local files from this folder's host into another's folder. */
    public StoragePlan planFor(VmSpec vm, LocalFolder target) {
        String folder = StoragePlan.inFolder(target.path, vm.id().value());
        boolean hasLocalDefinition = vm.definition().contains("\\") && !Shares.isShared(vm.definition());
        List<DiskSpec> local = localDisks(vm);
        SortedMap<String, String> places = new TreeMap<>();
        for (DiskSpec disk : vm.disks()) {
            // A plan's folder takes all the disks that it does not name.
            if (hasLocalDefinition != local.contains(disk)) {
                places.put(
                        disk.path(),
                        hasLocalDefinition
                                ? disk.path()
                                : StoragePlan.inFolder(folder, StoragePlan.fileOf(disk.path())));
            }
        }
        return new StoragePlan(hasLocalDefinition ? folder : "", places);
    }

    /** Returns the folder after this many bytes have come. */
    public LocalFolder after(long bytes) {
        return new LocalFolder(path, free - bytes, volume);
    }
}
