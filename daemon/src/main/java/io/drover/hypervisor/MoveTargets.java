package io.drover.hypervisor;

import io.drover.model.Finding;
import io.drover.model.text.Summaries;
import io.drover.model.vm.HostPath;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides where on a host the files of a VM may go. Pure.
 *
 * @param ownFolders where Drover replaces and deletes files, apart from data folders
 * @param localFolder the spellings of the folder for VMs without shared storage; empty if there is none
 * @param allowed the only folders besides that one; empty if the administrator has set no limit
 */
public record MoveTargets(List<HostPath> ownFolders, List<HostPath> localFolder, Optional<List<HostPath>> allowed) {
    /**
     * What the host says of a file or folder that a move names.
     *
     * @param spellings every path by which it is reached; the last one is without links
     * @param dataFolders those of any agent that may hold it
     * @param temporaryFolder one that holds it, and that does not hold all the disks already
     */
    public record Target(
            String named,
            List<HostPath> spellings,
            boolean isReserved,
            List<HostPath> dataFolders,
            Optional<HostPath> temporaryFolder) {}

    public Optional<Finding<String>> objection(Target target) {
        if (target.isReserved || target.spellings.stream().anyMatch(path -> isOwn(path, target.dataFolders))) {
            return refused(
                    target, "is reserved for the files of Drover or the operating system", "choose another path");
        }
        if (target.temporaryFolder.isPresent()) {
            return refused(
                    target,
                    "is in " + target.temporaryFolder.get() + ", which may not survive a reboot",
                    "choose a path on persistent storage");
        }
        HostPath real = target.spellings.getLast();
        return allowed.map(folders -> Stream.concat(folders.stream(), localFolder.stream())
                        .distinct()
                        .toList())
                .filter(folders -> folders.stream().noneMatch(real::isIn))
                .flatMap(folders -> refused(
                        target,
                        "is outside the folders that this host allows as migration destinations",
                        (folders.isEmpty() ? "" : "choose a path in " + Summaries.all(folders) + ", or ")
                                + "have an administrator add it to hypervisor.moveTargets"));
    }

    /** Under systemd only the data folder is writable at first, so an administrator may have put the local one there. */
    private boolean isOwn(HostPath path, List<HostPath> dataFolders) {
        return ownFolders.stream().anyMatch(path::isIn)
                || dataFolders.stream()
                        .filter(path::isIn)
                        .anyMatch(
                                data -> localFolder.stream().noneMatch(local -> path.isIn(local) && !data.isIn(local)));
    }

    private static Optional<Finding<String>> refused(Target target, String why, String remedy) {
        return Optional.of(Finding.defeating(MoveFindings.TARGET_REFUSED, "'" + target.named + "' " + why, remedy));
    }
}
