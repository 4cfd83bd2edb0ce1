package io.drover.model.windows;

import java.util.List;

/**
 * The disks of a Windows failover cluster that are in the group of one role, and move with that role.
 *
 * @param paths their drive letters and mount points, such as {@code E:}
 * @param unmounted how many of the disks have neither, as a pass-through disk has not
 */
public record GroupDisks(List<String> paths, int unmounted) {
    public static final GroupDisks NONE = new GroupDisks(List.of(), 0);

    public GroupDisks {
        paths = List.copyOf(paths);
    }

    /** Returns whether a file is on one of these disks. */
    public boolean holds(String file) {
        return paths.stream().anyMatch(path -> MountPaths.contains(path, file));
    }
}
