package io.drover.qemu.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells a host's own disks from devices whose errors say nothing about the host.
 *
 * @param folder where Linux describes its block devices
 */
record BlockDevices(Path folder) {
    /**
     * Returns false for a device that can be pulled out, and for one of several paths to a disk.
     *
     * @param log the kernel's recent lines, which are all that is left of a device that has gone
     */
    boolean isOwnDisk(String device, List<String> log) {
        if (device.matches("nvme[0-9]+c[0-9]+n[0-9]+")) {
            return false;
        }
        Path found;
        try {
            found = folder.resolve(device).toRealPath();
        } catch (IOException gone) {
            return !device.startsWith("sd") || log.stream().noneMatch(line -> line.contains("USB disconnect"));
        }
        Path disk = Files.exists(found.resolve("partition")) ? found.resolve("..") : found;
        return !found.toString().matches(".*/usb[0-9]+/.*")
                && !KernelRecords.text(disk.resolve("removable")).startsWith("1")
                && !isOnePath(disk);
    }

    private static boolean isOnePath(Path disk) {
        try (Stream<Path> holders = Files.list(disk.resolve("holders"))) {
            return holders.anyMatch(
                    holder -> KernelRecords.text(holder.resolve("dm/uuid")).startsWith("mpath-"));
        } catch (IOException e) {
            return false;
        }
    }
}
