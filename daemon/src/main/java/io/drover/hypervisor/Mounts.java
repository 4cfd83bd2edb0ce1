package io.drover.hypervisor;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the files of a host in the system that this process runs on. That is usually the host itself.
 *
 * @param folders where it is not: the local folder for each beginning of a Windows path, such as {@code \\fs\vms}
 */
public record Mounts(Map<String, Path> folders) {
    public static final Mounts NONE = new Mounts(Map.of());

    public Mounts {
        folders = Map.copyOf(folders);
    }

    /** Returns empty if the path means nothing here. */
    public Optional<Path> localPath(String path) {
        try {
            return folders.entrySet().stream()
                    .filter(mount -> (path + "\\")
                            .regionMatches(
                                    true,
                                    0,
                                    mount.getKey() + "\\",
                                    0,
                                    mount.getKey().length() + 1))
                    .max(Comparator.comparingInt(mount -> mount.getKey().length()))
                    .map(mount -> Path.of(
                            mount.getValue().toString(),
                            path.substring(mount.getKey().length()).replace('\\', '/')))
                    .or(() -> Optional.of(Path.of(path)).filter(Path::isAbsolute));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }
}
