package io.drover.sim.hyperv.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How the programs of one host reach the shared storage: by links under {@code seen-by/HOST}. They are made when they
 * are first asked for. Not thread-safe.
 */
public final class HostMounts {
    private static final String USUAL_SERVER = "fs";
    private static final String VOLUMES = "ClusterStorage";

    /** A link that leads nowhere, unlike a missing one, keeps programs from making a folder in its place. */
    private static final Path NOWHERE = Path.of("unreachable");

    private final SharedStorage storage;
    private final String host;
    private final Path folder;
    private final Map<String, Path> links = new TreeMap<>();
    private final Map<Path, Path> targets = new TreeMap<>();
    private boolean isReachable = true;

    public HostMounts(SharedStorage storage, String host) {
        this.storage = storage;
        this.host = host;
        this.folder = storage.root().resolve("seen-by").resolve(host);
    }

    /** Returns the absolute path of each link, by the beginning of the Windows paths that it stands for. */
    public Map<String, Path> all() {
        try {
            Files.createDirectories(folder);
            Path servers = storage.root().resolve("smb");
            Files.createDirectories(servers.resolve(USUAL_SERVER));
            try (Stream<Path> found = Files.list(servers)) {
                found.map(server -> String.valueOf(server.getFileName()))
                        .forEach(server -> links.put("\\\\" + server, folder.resolve(server)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + folder, e);
        }
        links.put("C:\\" + VOLUMES, folder.resolve(VOLUMES));
        show(isReachable);
        Map<String, Path> all = new TreeMap<>();
        links.forEach((prefix, link) -> all.put(prefix, link.toAbsolutePath()));
        return all;
    }

    /** Has the links lead to the storage, or nowhere. */
    public void show(boolean reaches) {
        isReachable = reaches;
        links.forEach((prefix, link) -> {
            // A Samba mount hangs or fails by itself.
            Path target = storage.samba()
                    .filter(_ -> link.endsWith(USUAL_SERVER))
                    .map(server -> server.host(host).mount().getParent())
                    .orElseGet(() -> reaches ? folder.relativize(storage.resolve(host, prefix + "\\")) : NOWHERE);
            if (!target.equals(targets.put(link, target))) {
                point(link, target);
            }
        });
    }

    private void point(Path link, Path target) {
        try {
            if (isReachable) {
                Files.createDirectories(folder.resolve(target).normalize());
            }
            Path next = folder.resolve("next");
            Files.deleteIfExists(next);
            Files.move(Files.createSymbolicLink(next, target), link, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage: " + link, e);
        }
    }
}
