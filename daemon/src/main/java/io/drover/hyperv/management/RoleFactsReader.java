package io.drover.hyperv.management;

import static io.drover.hyperv.wsman.CimNamespace.CLUSTER;

import com.google.common.base.Suppliers;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.windows.DrainMove;
import io.drover.model.windows.GroupDisks;
import io.drover.model.windows.RoleFacts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads how a drain would move the roles of this host, and which disks move with them. A fact that cannot be read costs
 * no other fact. Asks for each class at most once, and only if a role needs that class. Blocks; not thread-safe.
 */
final class RoleFactsReader {
    private static final String DISK = "Physical Disk";
    private static final long ONLINE = 2;

    /** By DefaultMoveType. Its default, -1, leaves the choice to the role's priority. */
    private static final Map<Long, DrainMove> MOVES = Map.of(
            0L, DrainMove.TURN_OFF,
            1L, DrainMove.SAVE,
            2L, DrainMove.SHUT_DOWN,
            3L, DrainMove.SHUT_DOWN,
            4L, DrainMove.LIVE);

    private final SignalQueries queries;
    private final List<CimInstance> resources;
    private final List<CimInstance> vms;
    private final Supplier<Fact<Long>> threshold = once(this::readThreshold);
    private final Supplier<Fact<Map<String, List<String>>>> mounts = once(this::readMounts);

    /** A value, or why there is none. */
    private record Fact<T>(Optional<T> value, String trouble) {
        static <T> Fact<T> of(T value) {
            return new Fact<>(Optional.of(value), "");
        }

        static <T> Fact<T> unread(String why) {
            return new Fact<>(Optional.empty(), why);
        }

        <R> Fact<R> map(Function<T, R> conversion) {
            return new Fact<>(value.map(conversion), trouble);
        }
    }

    /**
     * Takes the rows that the reading of the owners has listed.
     *
     * @param resources all of this host, with their types and states
     * @param vms those of the type Virtual Machine, with their private properties
     */
    RoleFactsReader(SignalQueries queries, List<CimInstance> resources, List<CimInstance> vms) {
        this.queries = queries;
        this.resources = resources;
        this.vms = vms;
    }

    private static <T> Supplier<Fact<T>> once(Supplier<Fact<T>> read) {
        return Suppliers.memoize(() -> {
            try {
                return read.get();
            } catch (HypervisorException | CimException e) {
                return Fact.unread(String.valueOf(e.getMessage()));
            }
        });
    }

    /** Returns the facts of the role that has this group. Of several VMs in one group, the harshest move counts. */
    RoleFacts of(CimInstance group) {
        Fact<DrainMove> move = in(group, vms).stream()
                .map(vm -> move(group, vm))
                .max(Comparator.comparing(each -> each.value().orElse(DrainMove.UNKNOWN)))
                .orElse(Fact.unread("Windows lists no VM in the role's group"));
        Fact<GroupDisks> disks = disks(in(group, resources));
        return new RoleFacts(
                move.value().orElse(DrainMove.UNKNOWN),
                disks.value(),
                Stream.of(move.trouble(), disks.trouble())
                        .filter(why -> !why.isEmpty())
                        .collect(Collectors.joining("; ")));
    }

    private static List<CimInstance> in(CimInstance group, List<CimInstance> rows) {
        return rows.stream()
                .filter(row -> ClusterCalls.group(row).equals(ClusterCalls.name(group)))
                .toList();
    }

    private Fact<DrainMove> move(CimInstance group, CimInstance vm) {
        Optional<Long> type = privateNumber(vm, "DefaultMoveType");
        if (type.isEmpty()) {
            return Fact.unread("Windows does not give the role's DefaultMoveType");
        } else if (!ClusterCodes.isUnknown(type.get())) {
            return Optional.ofNullable(MOVES.get(type.get()))
                    .map(Fact::of)
                    .orElse(Fact.unread("the role has the unknown DefaultMoveType " + type.get()));
        }
        long priority = ClusterCodes.of(group, "Priority");
        return ClusterCodes.isUnknown(priority)
                ? Fact.unread("Windows does not give the role's Priority")
                : threshold.get().map(least -> priority >= least ? DrainMove.LIVE : DrainMove.SAVE);
    }

    /** Reads the lowest priority at which a drain moves a role live. */
    private Fact<Long> readThreshold() {
        return queries
                .list(CLUSTER, "Name,PrivateProperties", "MSCluster_ResourceType WHERE Name = 'Virtual Machine'")
                .stream()
                .flatMap(type -> privateNumber(type, "MoveTypeThreshold").stream())
                .filter(least -> !ClusterCodes.isUnknown(least))
                .findFirst()
                .map(Fact::of)
                .orElse(Fact.unread("Windows does not give the cluster's MoveTypeThreshold"));
    }

    private static Optional<Long> privateNumber(CimInstance row, String property) {
        return row.embedded("PrivateProperties").stream()
                .flatMap(own -> own.sint64(property).stream().boxed())
                .findFirst();
    }

    private Fact<GroupDisks> disks(List<CimInstance> group) {
        if (group.isEmpty() || group.stream().anyMatch(row -> row.text("Type").isEmpty())) {
            return Fact.unread("Windows does not say what is in the role's group");
        }
        List<CimInstance> disks = group.stream()
                .filter(row -> row.requiredText("Type").equals(DISK))
                .toList();
        if (disks.isEmpty()) {
            return Fact.of(GroupDisks.NONE);
        }
        // A disk that is not online may list no partition, and would pass for a pass-through disk.
        return disks.stream()
                .filter(disk -> ClusterCodes.of(disk, "State") != ONLINE)
                .findFirst()
                .map(disk -> Fact.<GroupDisks>unread("the disk '" + ClusterCalls.name(disk) + "' is not online"))
                .orElseGet(() -> mounts.get().map(byDisk -> described(disks, byDisk)));
    }

    private static GroupDisks described(List<CimInstance> disks, Map<String, List<String>> mountsByDisk) {
        List<List<String>> paths = disks.stream()
                .map(disk -> mountsByDisk.getOrDefault(ClusterCalls.name(disk), List.of()))
                .toList();
        return new GroupDisks(paths.stream().flatMap(List::stream).distinct().toList(), (int)
                paths.stream().filter(List::isEmpty).count());
    }

    /** Reads the drive letters and mount points of each disk resource. */
    private Fact<Map<String, List<String>>> readMounts() {
        Map<String, CimInstance> partitions = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        queries.list(CLUSTER, "Path,MountPoints", "MSCluster_DiskPartition")
                .forEach(partition -> partitions.put(partition.requiredText("Path"), partition));
        Map<String, List<String>> byDisk = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (CimInstance link : queries.list(CLUSTER, "*", "MSCluster_ResourceToDiskPartition")) {
            String path = ClusterCalls.end(link, "PartComponent", "Path");
            CimInstance partition = partitions.get(path);
            if (partition == null) {
                return Fact.unread("Windows does not list the partition '" + path + "'");
            }
            Stream.concat(Stream.of(path), partition.texts("MountPoints").stream())
                    .filter(mount -> mount.matches("[A-Za-z]:.*"))
                    .forEach(byDisk.computeIfAbsent(
                            ClusterCalls.end(link, "GroupComponent", "Name"), _ -> new ArrayList<>())::add);
        }
        return Fact.of(byDisk);
    }
}
