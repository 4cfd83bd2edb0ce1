package io.drover.model.report;

import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.Shares;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The folder on a host's own disks in which VMs without shared storage keep their files.
 *
 * @param path absolute, as the host sees it, without a trailing separator
 * @param free bytes that VMs may still take there; may be negative in a plan
 */
public record LocalFolder(String path, long free) {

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
        return new LocalFolder(path, free - bytes);
    }
}
