package io.drover.disk;

import io.drover.model.NodeId;
import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A data folder's owner, stored in its human-readable {@code identity} file.
 *
 * @param id generated randomly when the folder was first used
 * @param directory the folder's path when an agent last started with it
 * @param replaces the ID of an earlier folder that this one replaces, which an administrator may add by hand; the empty
 *     string for a folder that predates identities
 */
public record FolderIdentity(String id, String cluster, NodeId node, String directory, Optional<String> replaces) {
    private static final String FILE = "identity";

    static Path file(Path directory) {
        return directory.resolve(FILE);
    }

    /** Creates a folder's first identity. */
    static FolderIdentity create(String cluster, NodeId node, Path directory) {
        boolean isOlder = Files.exists(directory.resolve("lease")) || Files.exists(directory.resolve("voter"));
        return new FolderIdentity(
                UUID.randomUUID().toString(),
                cluster,
                node,
                directory.toString(),
                isOlder ? Optional.of("") : Optional.empty());
    }

    /** Reads a folder's identity. Returns empty if it is missing or incomplete. */
    public static Optional<FolderIdentity> read(Path directory) throws IOException {
        if (!Files.exists(file(directory))) {
            return Optional.empty();
        }
        Map<String, String> values = new TreeMap<>();
        for (String line : SmallFiles.lines(file(directory), StandardCharsets.UTF_8)) {
            int colon = line.indexOf(':');
            if (colon > 0 && !line.startsWith("#")) {
                values.put(
                        line.substring(0, colon).strip(),
                        line.substring(colon + 1).strip());
            }
        }
        String id = values.getOrDefault("id", "");
        String node = values.getOrDefault("node", "");
        String cluster = values.getOrDefault("cluster", "");
        return id.isEmpty() || node.isEmpty() || cluster.isEmpty()
                ? Optional.empty()
                : Optional.of(new FolderIdentity(
                        id,
                        cluster,
                        new NodeId(node),
                        values.getOrDefault("directory", ""),
                        Optional.ofNullable(values.get("replaces"))));
    }

    FolderIdentity in(Path other) {
        return new FolderIdentity(id, cluster, node, other.toString(), replaces);
    }

    void write(Path to) throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "# The node that this folder belongs to. A copy of the folder is not another node: give that an empty one.",
                "id: " + id,
                "cluster: " + cluster,
                "node: " + node,
                "directory: " + directory));
        replaces.ifPresent(earlier -> lines.add("replaces: " + earlier));
        SharedFiles.keep(file(to), (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
