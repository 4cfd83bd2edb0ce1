package io.drover.sim.hyperv.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A folder that stands in for a file server and the hosts' local drives. {@code \\server\share\x} maps to
 * {@code smb/server/share/x}, and a host's {@code C:\x} to {@code hosts/HOST/C/x}. Hosts open files exclusively. Not
 * thread-safe.
 */
public final class SharedStorage {
    private static final String VOLUMES = "C:\\ClusterStorage\\";

    private final Path root;
    private final Map<Path, String> holders = new TreeMap<>();
    private final Set<String> withVolumes = new TreeSet<>();

    /** Creates the root folder if it is missing. */
    public SharedStorage(Path root) {
        this.root = root;
        create(root);
    }

    public Path root() {
        return root;
    }

    /**
     * Resolves a Windows path as a host sees it.
     *
     * @param path absolute, with a drive or a server
     * @throws IllegalArgumentException if the path is not absolute or escapes the folder
     */
    public Path resolve(String host, String path) {
        String slashed = path.replace('\\', '/');
        Path base;
        String rest;
        if (slashed.startsWith("//")) {
            base = root.resolve("smb");
            rest = slashed.substring(2);
        } else if (isOnVolume(path) && withVolumes.contains(host)) {
            base = root.resolve("csv");
            rest = slashed.substring(VOLUMES.length());
        } else if (slashed.matches("[A-Za-z]:/.*")) {
            base = root.resolve("hosts")
                    .resolve(host)
                    .resolve(slashed.substring(0, 1).toUpperCase(Locale.ROOT));
            rest = slashed.substring(3);
        } else {
            throw new IllegalArgumentException("path '" + path + "' (expected: with a drive or a server)");
        }
        Path resolved = base.resolve(rest).normalize();
        if (!resolved.startsWith(base)) {
            throw new IllegalArgumentException("path '" + path + "' leads out of its share");
        }
        return resolved;
    }

    /** Returns whether all hosts see the same file at this path. */
    public static boolean isShared(String path) {
        return path.startsWith("\\\\") || isOnVolume(path);
    }

    private static boolean isOnVolume(String path) {
        return path.regionMatches(true, 0, VOLUMES, 0, VOLUMES.length());
    }

    /** Gives a host the Cluster Shared Volumes. For any other host, their paths are on its own drive. */
    public void mountVolumes(String host) {
        withVolumes.add(host);
    }

    /** Returns the files that are open on file servers, each with its host. */
    public Map<Path, String> openOnServers() {
        Map<Path, String> open = new TreeMap<>(holders);
        open.keySet().removeIf(file -> !file.startsWith(root.resolve("smb")));
        return open;
    }

    /** Opens a file exclusively and returns whether that succeeded. The holder may lock it again. */
    public boolean lock(String host, Path file) {
        return holders.putIfAbsent(file, host) == null || host.equals(holders.get(file));
    }

    /** Closes a file that the host has open. */
    public void unlock(String host, Path file) {
        holders.remove(file, host);
    }

    /** Closes all files that a host has open. */
    public void unlockAll(String host) {
        holders.values().removeIf(host::equals);
    }

    /** Hands an open file over to another host, as at the end of a migration. */
    public void handOver(Path file, String target) {
        holders.put(file, target);
    }

    /** Returns the host that has a file open. */
    public Optional<String> holder(Path file) {
        return Optional.ofNullable(holders.get(file));
    }

    /** Returns whether no other host has the file open. */
    public boolean isFree(String host, Path file) {
        return holder(file).map(host::equals).orElse(true);
    }

    /** Writes a whole file, creating its parent folders. */
    public void write(Path file, String text) {
        create(parent(file));
        try {
            Files.writeString(file, text, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + file, e);
        }
    }

    /** Reads a whole file, if it exists. */
    public Optional<String> read(Path file) {
        try {
            return Files.isRegularFile(file)
                    ? Optional.of(Files.readString(file, StandardCharsets.UTF_8))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + file, e);
        }
    }

    /** Copies a file, replacing any existing one. */
    public void copy(Path from, Path to) {
        create(parent(to));
        try {
            Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + from + " to " + to, e);
        }
    }

    /** Deletes a file, if it exists. */
    public void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + file, e);
        }
    }

    private static Path parent(Path file) {
        return Optional.ofNullable(file.getParent()).orElse(file);
    }

    private static void create(Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + folder, e);
        }
    }
}
