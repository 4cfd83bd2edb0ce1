package io.drover.model.vm;

import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where a VM's files go in a move. Each listed disk goes to its own path. Other disks and the configuration go to the
 * folder if one is given, and otherwise stay in place.
 *
 * @param folder a host path without a trailing separator; empty for none
 * @param disks new paths, keyed by each disk's path or file name, ignoring case
 * @param stamp the {@link DiskSpec#stamp} of disks that keep their path on another host; empty outside a migration
 */
public record StoragePlan(String folder, SortedMap<String, String> disks, String stamp) {
    /** Everything stays where it is. */
    public static final StoragePlan NONE = new StoragePlan("", new TreeMap<>());

    /** The maximum number of disks in a plan. */
    public static final int DISKS_MAX = 64;

    private static final int PATH_MAX = 1024;

    /**
     * Checks the paths and copies them.
     *
     * @throws IllegalArgumentException if a path is not absolute or longer than 1024 characters, or more than 64 disks
     *     are named
     */
    public StoragePlan {
        folder = folder.isEmpty() ? "" : withoutEnd(absolute("folder of the storage", folder));
        if (disks.size() > DISKS_MAX) {
            throw new IllegalArgumentException(
                    "disks of the storage plan: " + disks.size() + " (expected: at most " + DISKS_MAX + ")");
        }
        SortedMap<String, String> copy = new TreeMap<>();
        disks.forEach((disk, path) -> {
            if (disk.isBlank() || disk.length() > PATH_MAX) {
                throw new IllegalArgumentException("disk '" + disk + "' (expected: its path, or the name of its file)");
            }
            copy.put(disk.toLowerCase(Locale.ROOT), absolute("path of disk '" + disk + "'", path));
        });
        disks = Collections.unmodifiableSortedMap(copy);
    }

    /** Creates a plan as an operator gives it. */
    public StoragePlan(String folder, SortedMap<String, String> disks) {
        this(folder, disks, "");
    }

    private static String absolute(String what, String path) {
        boolean isAbsolute = path.startsWith("\\\\") || path.startsWith("/") || path.matches("[A-Za-z]:\\\\.*");
        boolean isPlain = path.chars().noneMatch(each -> each < ' ');
        if (!isAbsolute || !isPlain || path.length() > PATH_MAX) {
            throw new IllegalArgumentException(what + ": '" + path
                    + "' (expected: an absolute path, \\\\server\\share\\folder or C:\\folder for instance)");
        }
        return path;
    }

    private static String withoutEnd(String path) {
        int end = path.length();
        while (end > 1
                && (path.charAt(end - 1) == '\\' || path.charAt(end - 1) == '/')
                && path.charAt(end - 2) != ':') {
            end--;
        }
        return path.substring(0, end);
    }

    /** Whether nothing moves. */
    public boolean isEmpty() {
        return folder.isEmpty() && disks.isEmpty();
    }

    /** Returns the path listed for a disk, if any. */
    public Optional<String> named(String path) {
        return Optional.ofNullable(disks.get(path.toLowerCase(Locale.ROOT)))
                .or(() -> Optional.ofNullable(disks.get(fileOf(path).toLowerCase(Locale.ROOT))));
    }

    /** Whether the plan says where a disk goes. That may be the same path, on another host. */
    public boolean covers(String path) {
        return !folder.isEmpty() || named(path).isPresent();
    }

    /** Whether a disk gets another path. */
    public boolean changesPath(String path) {
        return !place(path).equals(path);
    }

    /** Where a disk is after the move. A disk that is in its place already stays there. */
    public String place(String path) {
        boolean stays = folder.isEmpty() || disks.containsValue(path);
        return named(path).orElseGet(() -> stays ? path : inFolder(folder, fileOf(path)));
    }

    public static String inFolder(String folder, String file) {
        String separator = folder.startsWith("/") ? "/" : "\\";
        return folder.endsWith(separator) ? folder + file : folder + separator + file;
    }

    public static String fileOf(String path) {
        return path.substring(Math.max(path.lastIndexOf('\\'), path.lastIndexOf('/')) + 1);
    }

    /** Describes the plan for messages. */
    public String text() {
        if (isEmpty()) {
            return "its files stay where they are";
        }
        String named = disks.isEmpty()
                ? ""
                : disks.size() == 1
                        ? "a disk to " + disks.get(disks.firstKey())
                        : disks.size() + " of its disks to paths of their own";
        String rest = folder.isEmpty() ? "" : "its files to " + folder;
        return rest + (rest.isEmpty() || named.isEmpty() ? "" : ", ") + named;
    }
}
