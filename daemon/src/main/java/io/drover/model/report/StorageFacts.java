package io.drover.model.report;

import io.drover.model.text.Printable;
import io.drover.model.vm.Shares;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What a Hyper-V host has measured on the shares and on its own volumes. No failover depends on it.
 *
 * @param shares by the name that {@link Shares#of} gives; a share that has not been checked is absent
 * @param stateBytes the total size of the state files of each of the host's VMs and its checkpoints, by the VM's GUID
 *     in upper case; a VM that has not been measured is absent
 * @param oldestCheckpoints when the oldest checkpoint of each VM that has any was made, by the VM's name
 * @param unmerged the names of the VMs that run on a checkpoint's disk, although they have no checkpoint
 * @param volumes the host's own that hold files of VMs; one that has not been measured is absent
 */
@RecordBuilder
public record StorageFacts(
        Map<String, ShareFacts> shares,
        Map<String, Long> stateBytes,
        Map<String, Instant> oldestCheckpoints,
        List<String> unmerged,
        List<LocalVolume> volumes)
        implements StorageFactsBuilder.With {
    public static final StorageFacts UNKNOWN = new StorageFacts(Map.of(), Map.of());

    /**
     * One share.
     *
     * @param freeBytes available to the agent's account; empty if unknown
     */
    public record ShareFacts(HandleAccess.Status handles, HandleAccess.ServerKind server, OptionalLong freeBytes) {}

    /**
     * One of the host's own volumes.
     *
     * @param name where it is mounted, such as {@code D:\}
     * @param vms the names of the VMs that have files on it
     */
    public record LocalVolume(String name, Space space, List<String> vms) {
        public LocalVolume {
            name = Printable.line(name);
            vms = List.copyOf(vms);
        }
    }

    public StorageFacts {
        shares = Map.copyOf(shares);
        stateBytes = Map.copyOf(stateBytes);
        oldestCheckpoints = Map.copyOf(oldestCheckpoints);
        unmerged = List.copyOf(unmerged);
        volumes = List.copyOf(volumes);
    }

    public StorageFacts(Map<String, ShareFacts> shares, Map<String, Long> stateBytes) {
        this(shares, stateBytes, Map.of(), List.of(), List.of());
    }
}
