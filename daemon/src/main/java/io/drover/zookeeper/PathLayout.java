package io.drover.zookeeper;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The paths of one cluster's records.
 *
 * @param root the cluster's path, {@code /drover/<cluster>}
 */
public record PathLayout(String root) {
    private static final Pattern CLUSTER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    private static final List<RecordKind<?>> FOLDERS = List.of(
            RecordKind.NODES,
            RecordKind.LIVE,
            RecordKind.VMS,
            RecordKind.ASSIGNMENTS,
            RecordKind.OPERATIONS,
            RecordKind.STEPS);
    private static final List<RecordKey<?>> SINGLES = List.of(RecordKey.CONFIG, RecordKey.VOTERS, RecordKey.EPOCH);

    /**
     * Returns a cluster's layout.
     *
     * @throws IllegalArgumentException if the cluster name is not valid in a path
     */
    public static PathLayout of(String cluster) {
        if (!CLUSTER.matcher(cluster).matches()) {
            throw new IllegalArgumentException("cluster name: '" + cluster
                    + "' (expected: 1 to 63 letters, digits, '.', '_' or '-', the first a letter or digit)");
        }
        return new PathLayout("/drover/" + cluster);
    }

    /** Returns whether the kind is a single record rather than a folder. */
    static boolean isSingle(RecordKind<?> kind) {
        return SINGLES.stream().anyMatch(single -> single.kind().equals(kind));
    }

    public String path(RecordKey<?> key) {
        return root + "/" + key.path();
    }

    String folder(RecordKind<?> kind) {
        return root + "/" + kind.folder();
    }

    /** Returns the path used for leader election. */
    String leader() {
        return root + "/leader";
    }

    /** Returns the folders, other than the root, that must exist before records can be created. */
    List<String> folders() {
        return java.util.stream.Stream.concat(FOLDERS.stream().map(this::folder), java.util.stream.Stream.of(leader()))
                .toList();
    }

    /** Returns the key for a path, or empty if it is not a record path. */
    public Optional<RecordKey<?>> key(String path) {
        if (!path.startsWith(root + "/")) {
            return Optional.empty();
        }
        String below = path.substring(root.length() + 1);
        for (RecordKey<?> single : SINGLES) {
            if (single.path().equals(below)) {
                return Optional.of(single);
            }
        }
        int slash = below.indexOf('/');
        if (slash < 0 || below.indexOf('/', slash + 1) >= 0) {
            return Optional.empty();
        }
        for (RecordKind<?> kind : FOLDERS) {
            if (kind.folder().equals(below.substring(0, slash))) {
                return Optional.of(new RecordKey<>(kind, below.substring(slash + 1)));
            }
        }
        return Optional.empty();
    }
}
