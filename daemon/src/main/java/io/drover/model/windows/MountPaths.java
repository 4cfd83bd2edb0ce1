package io.drover.model.windows;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Relates the paths of files to the paths at which Windows mounts disks. Case does not matter. */
public final class MountPaths {
    private static final Pattern SHARED_VOLUME = Pattern.compile("(?i)^[A-Z]:\\\\ClusterStorage\\\\[^\\\\]+");

    private MountPaths() {}

    /** Returns whether a path is a mount path itself, or lies below that path. */
    public static boolean contains(String mount, String path) {
        String folder = asFolder(mount);
        return asFolder(path).regionMatches(true, 0, folder, 0, folder.length());
    }

    /** Returns the mount path of the Cluster Shared Volume that a path's form suggests. */
    public static Optional<String> sharedVolumeOf(String path) {
        return SHARED_VOLUME
                .matcher(asFolder(path))
                .results()
                .map(MatchResult::group)
                .findFirst();
    }

    private static String asFolder(String path) {
        String plain = path.replace('/', '\\');
        return plain.endsWith("\\") ? plain : plain + "\\";
    }
}
