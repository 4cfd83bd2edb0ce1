package io.drover.hypervisor;

import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.HostPath;
import java.util.List;
import java.util.Optional;

/** What only an adapter knows about the paths of its host. Same rules as {@link Hypervisor}. */
public interface HostFiles {
    /** Returns the folder that holds a path, if the host may empty that folder when it starts. */
    Optional<HostPath> temporaryFolderOf(HostPath path);

    /** Whether Drover or the system keeps this name for itself, however the agent is configured. */
    boolean isReserved(HostPath path);

    /** Whether the hypervisor deletes the originals of a move itself, so that nobody can judge them afterwards. */
    boolean deletesOriginals();

    /** Returns the files that a disk is built on. A disk that this host does not have is built on none. */
    default List<String> backingFilesOf(DiskSpec disk) {
        return List.of();
    }
}
