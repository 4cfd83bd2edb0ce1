package io.drover.hyperv.management;

import static io.drover.hyperv.wsman.CimNamespace.CLUSTER;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.model.settings.Signal;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.SignalReading;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Reads the signals of this host's Windows failover cluster. Blocks. */
public final class ClusterSignals {
    private static final int MEBI = 20;
    private static final long IN_BACKUP = 1;

    private static final Map<Long, PartState> GROUPS = Map.of(
            0L, PartState.GROUP_ONLINE,
            1L, PartState.GROUP_NOT_ONLINE,
            2L, PartState.GROUP_FAILED,
            3L, PartState.GROUP_NOT_ONLINE,
            4L, PartState.GROUP_NOT_ONLINE);

    private final HostCalls calls;
    private final Supplier<List<SystemFacts>> guests;
    private final WitnessResource witness;
    private final WitnessServer witnessServer;

    /** Takes what lists the VMs of this host. */
    public ClusterSignals(HostCalls calls, Supplier<List<SystemFacts>> guests) {
        this.calls = calls;
        this.guests = guests;
        this.witness = new WitnessResource(calls);
        this.witnessServer = new WitnessServer(calls, guests);
    }

    public SignalReading read(Signal signal) {
        return read(signal, (type, row) -> {});
    }

    /** Also passes each row that Windows sends to the listener, with the name of its class. */
    public SignalReading read(Signal signal, BiConsumer<String, CimInstance> onRow) {
        SignalQueries queries = new SignalQueries(calls, onRow);
        queries.attempt(
                switch (signal) {
                    case STORAGE -> new SpacesSignals(queries)::readStorage;
                    case POOL -> new SpacesSignals(queries)::readPool;
                    case WITNESS -> new QuorumSignal(queries, witness, witnessServer)::read;
                    case VOLUMES -> () -> readVolumes(queries);
                    case NETWORKS -> new NetworkSignal(queries)::read;
                    case GROUPS -> () -> readGroups(queries);
                    case OWNERS -> new OwnersSignal(calls, queries, guests)::read;
                });
        return queries.reading(signal);
    }

    /** A cluster whose VMs are on a file share has no volumes. The poll judges FaultState, but would list nothing without it. */
    private static void readVolumes(SignalQueries queries) {
        List<CimInstance> volumes =
                queries.list(CLUSTER, "Name,FaultState,BackupState", "MSCluster_ClusterSharedVolume");
        if (volumes.isEmpty()) {
            return;
        }
        Map<String, CimInstance> partitions = partitionsByVolume(queries);
        for (CimInstance volume : volumes) {
            String name = ClusterCalls.name(volume);
            CimInstance partition = partitions.get(name);
            long size = partition == null ? 0 : ClusterCodes.of(partition, "TotalSize");
            long free = partition == null ? 0 : ClusterCodes.of(partition, "FreeSpace");
            if (size == 0 || ClusterCodes.isUnknown(size) || ClusterCodes.isUnknown(free) || free > size) {
                queries.doubt("Windows does not say how full volume '" + name + "' is");
            } else {
                queries.add(
                        ObservedPart.of(PartState.VOLUME_SPACE, name).withBytes((size - free) << MEBI, size << MEBI));
            }
            if (ClusterCodes.of(volume, "BackupState") == IN_BACKUP) {
                queries.add(ObservedPart.of(PartState.VOLUME_IN_BACKUP, name));
            }
        }
    }

    private static Map<String, CimInstance> partitionsByVolume(SignalQueries queries) {
        Map<String, CimInstance> byPath = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        queries.list(CLUSTER, "Path,TotalSize,FreeSpace", "MSCluster_DiskPartition")
                .forEach(partition -> byPath.put(partition.requiredText("Path"), partition));
        Map<String, CimInstance> byVolume = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (CimInstance link : queries.list(CLUSTER, "*", "MSCluster_ClusterSharedVolumeToPartition")) {
            CimInstance partition = byPath.get(ClusterCalls.end(link, "PartComponent", "Path"));
            if (partition != null) {
                byVolume.put(ClusterCalls.end(link, "GroupComponent", "Name"), partition);
            }
        }
        return byVolume;
    }

    /** Every cluster has its core group. */
    private static void readGroups(SignalQueries queries) {
        for (CimInstance group :
                queries.some(CLUSTER, "Name,State,OwnerNode", "MSCluster_ResourceGroup WHERE GroupType <> 111")) {
            String name = ClusterCalls.name(group);
            List<String> owner = group.text("OwnerNode").stream().toList();
            queries.meaning("group '" + name + "'", group, "State", GROUPS)
                    .ifPresent(state -> queries.add(new ObservedPart(state, name, owner, 0, 0)));
        }
    }
}
