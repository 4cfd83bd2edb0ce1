package io.drover.model.vm;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells from a path which storage holds a file. On Windows a <em>share</em> is an SMB share or a Cluster Shared Volume.
 * A Linux path does not show where it is mounted from, so there a share is a folder with disks in or below it.
 */
public final class Shares {
    private static final Pattern SHARE =
            Pattern.compile("(?i)\\\\\\\\[^\\\\]+\\\\[^\\\\]+|[a-z]:\\\\clusterstorage\\\\[^\\\\]+");

    private Shares() {}

    /** Returns the SMB share or Cluster Shared Volume of a path, in lower case. Empty for a host's own disks. */
    public static Optional<String> of(String path) {
        Matcher share = SHARE.matcher(path);
        return share.lookingAt() ? Optional.of(share.group().toLowerCase(Locale.ROOT)) : Optional.empty();
    }

    public static boolean isShared(String path) {
        return of(path).isPresent();
    }

    /** Returns the paths of the disks that other hosts would have to reach to run a VM. */
    public static List<String> disksOf(VmSpec vm) {
        boolean hasLocalFiles =
                vm.traits().localBytes() > 0 || vm.traits().mobilityLimits().contains(MobilityLimit.LOCAL_FILES);
        return vm.disks().stream()
                .map(DiskSpec::path)
                .filter(path -> isShared(path) || (path.startsWith("/") && !hasLocalFiles))
                .toList();
    }

    /** Returns the share that holds a file: on Linux the innermost of the known ones. */
    public static Optional<String> among(Set<String> known, String path) {
        if (!path.startsWith("/")) {
            return of(path).filter(known::contains);
        }
        String folder = path;
        do {
            folder = folderOf(folder);
        } while (!known.contains(folder) && !folder.equals("/"));
        return Optional.of(folder).filter(known::contains);
    }

    /** Returns the folder that holds an absolute Linux path. */
    public static String folderOf(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }
}
