package io.drover.sim.world;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.vm.Assignments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The coordination service's records and their recent history. */
final class Tree {
    private static final int NOT_THERE = -1;

    private final Map<String, TreeMap<String, Node>> folders = new HashMap<>();
    private final Map<String, Long> changes = new HashMap<>();
    private long zxid;

    /** The results of {@link #latest(RecordKind)} as of the transaction {@code listedAt}, by folder. */
    private final Map<String, List<?>> lists = new HashMap<>();

    private long listedAt;

    private static final class Node {
        private final RecordKey<?> key;
        private final ArrayList<Stamp> history = new ArrayList<>(2);

        Node(RecordKey<?> key) {
            this.key = key;
        }

        @Nullable
        Stamp at(long zxid) {
            for (int i = history.size() - 1; i >= 0; i--) {
                Stamp stamp = history.get(i);
                if (stamp.zxid() <= zxid) {
                    return stamp.value() == null ? null : stamp;
                }
            }
            return null;
        }

        void forgetBefore(long zxid) {
            while (history.size() > 1 && history.get(1).zxid() <= zxid) {
                history.remove(0);
            }
        }
    }

    /** Returns the number of the last transaction. */
    long zxid() {
        return zxid;
    }

    /** Returns a record as of a transaction; null if absent. */
    @Nullable
    Stamp read(RecordKey<?> key, long atZxid) {
        TreeMap<String, Node> folder = folders.get(key.kind().folder());
        Node node = folder == null ? null : folder.get(key.name());
        return node == null ? null : node.at(atZxid);
    }

    @Nullable
    Stamp latest(RecordKey<?> key) {
        return read(key, zxid);
    }

    /** Returns the present records of a kind, sorted by name. The checks ask far more often than records change. */
    @SuppressWarnings("unchecked") // each list is stored under its own kind
    <T> List<T> latest(RecordKind<T> kind) {
        if (listedAt != zxid) {
            listedAt = zxid;
            lists.clear();
        }
        return (List<T>) lists.computeIfAbsent(
                kind.folder(),
                _ -> list(kind, zxid).values().stream()
                        .map(stamp -> kind.type().cast(stamp.value()))
                        .toList());
    }

    /** Returns all records of a kind as of a transaction, sorted by name. */
    Map<RecordKey<?>, Stamp> list(RecordKind<?> kind, long atZxid) {
        Map<RecordKey<?>, Stamp> found = new java.util.LinkedHashMap<>();
        TreeMap<String, Node> folder = folders.getOrDefault(kind.folder(), new TreeMap<>());
        for (Node node : folder.values()) {
            Stamp stamp = node.at(atZxid);
            if (stamp != null) {
                found.put(node.key, stamp);
            }
        }
        return found;
    }

    /** Returns the index of the first write that conflicts with the state left by the writes before it, or -1. */
    int firstMisfit(List<Write> writes) {
        Map<RecordKey<?>, Integer> changed = new HashMap<>();
        for (int i = 0; i < writes.size(); i++) {
            Write write = writes.get(i);
            if (write.value() instanceof StoreWrites.Follow follow) {
                if (!follow.fits(assignments(write.key(), latest(write.key())))) {
                    return i;
                }
                continue;
            }
            int now = changed.getOrDefault(write.key(), version(latest(write.key())));
            boolean isThere = now != NOT_THERE;
            boolean fits = write.act() == Write.Act.CREATE
                    ? !isThere
                    : isThere && (write.version() < 0 || write.version() == now);
            if (!fits) {
                return i;
            }
            switch (write.act()) {
                case CREATE -> changed.put(write.key(), 0);
                case UPDATE -> changed.put(write.key(), now + 1);
                case DELETE -> changed.put(write.key(), NOT_THERE);
                case CHECK, FOLLOW -> {}
            }
        }
        return -1;
    }

    private static int version(@Nullable Stamp stamp) {
        return stamp == null ? NOT_THERE : stamp.version();
    }

    /** Returns how many times a record of this kind has been created or deleted. */
    long changes(RecordKind<?> kind) {
        return changes.getOrDefault(kind.folder(), 0L);
    }

    /** Applies the writes as one transaction. They must not conflict. */
    void apply(List<Write> writes, long writeId) {
        zxid++;
        for (Write write : writes) {
            if (write.act() == Write.Act.CHECK) {
                continue;
            }
            if (write.act() == Write.Act.CREATE || write.act() == Write.Act.DELETE) {
                changes.merge(write.key().kind().folder(), 1L, Long::sum);
            }
            Stamp before = latest(write.key());
            int version = before == null || write.act() == Write.Act.CREATE ? 0 : before.version() + 1;
            long created = before == null || write.act() == Write.Act.CREATE ? zxid : before.created();
            long owner = write.act() == Write.Act.CREATE ? write.owner() : before == null ? 0 : before.owner();
            Object value = write.value() instanceof StoreWrites.Follow follow
                    ? follow.applyTo(assignments(write.key(), before))
                    : write.value();
            node(write.key()).history.add(new Stamp(zxid, value, version, created, writeId, owner));
        }
    }

    private static Assignments assignments(RecordKey<?> key, @Nullable Stamp before) {
        return before != null && before.value() instanceof Assignments assignments
                ? assignments
                : Assignments.none(new NodeId(key.name()));
    }

    private Node node(RecordKey<?> key) {
        return folders.computeIfAbsent(key.kind().folder(), _ -> new TreeMap<>())
                .computeIfAbsent(key.name(), _ -> new Node(key));
    }

    /** Returns a session's ephemeral records. */
    List<RecordKey<?>> ofSession(long session) {
        List<RecordKey<?>> found = new ArrayList<>();
        for (TreeMap<String, Node> folder : new TreeMap<>(folders).values()) {
            for (Node node : folder.values()) {
                Stamp stamp = node.at(zxid);
                if (stamp != null && stamp.owner() == session) {
                    found.add(node.key);
                }
            }
        }
        return found;
    }

    /** Returns the sessions that own ephemeral records. */
    SortedSet<Long> owners() {
        return folders.values().stream()
                .flatMap(folder -> folder.values().stream())
                .flatMap(node -> Stream.ofNullable(node.at(zxid)))
                .map(Stamp::owner)
                .filter(owner -> owner != 0)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Fills an empty tree with the records and the history of another. */
    void copy(Tree other) {
        zxid = other.zxid;
        changes.putAll(other.changes);
        other.folders
                .values()
                .forEach(folder ->
                        folder.values().forEach(node -> node(node.key).history.addAll(node.history)));
    }

    /** Undoes all transactions after the given one. Their numbers are not used again. */
    void dropAfter(long lastKept) {
        lists.clear();
        for (TreeMap<String, Node> folder : folders.values()) {
            folder.values().forEach(node -> node.history.removeIf(stamp -> stamp.zxid() > lastKept));
            folder.values().removeIf(node -> node.history.isEmpty());
        }
    }

    /** Discards the history before a transaction, which is no longer read. */
    void forgetBefore(long atZxid) {
        for (TreeMap<String, Node> folder : folders.values()) {
            folder.values().forEach(node -> node.forgetBefore(atZxid));
            folder.values()
                    .removeIf(node -> node.history.size() == 1
                            && node.history.get(0).value() == null
                            && node.history.get(0).zxid() <= atZxid);
        }
    }
}
