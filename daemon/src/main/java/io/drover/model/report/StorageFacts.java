package io.drover.model.report;

import io.drover.model.vm.Shares;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What a Hyper-V host has measured on the shares. Only estimates and advice use it; no failover depends on it.
 *
 * @param shares by the name that {@link Shares#of} gives; a share that has not been checked is absent
 * @param stateBytes the total size of the state files of each of the host's VMs and its checkpoints, by the VM's GUID
 *     in upper case; a VM that has not been measured is absent
 * @param oldestCheckpoints when the oldest checkpoint of each VM that has any was made, by the VM's name
 */
public record StorageFacts(
        Map<String, ShareFacts> shares, Map<String, Long> stateBytes, Map<String, Instant> oldestCheckpoints) {
    public static final StorageFacts UNKNOWN = new StorageFacts(Map.of(), Map.of());

    /**
     * One share.
     *
     * @param freeBytes available to the agent's account; empty if unknown
     */
    public record ShareFacts(HandleAccess.Status handles, HandleAccess.ServerKind server, OptionalLong freeBytes) {}

    public StorageFacts {
        shares = Map.copyOf(shares);
        stateBytes = Map.copyOf(stateBytes);
        oldestCheckpoints = Map.copyOf(oldestCheckpoints);
    }

    public StorageFacts(Map<String, ShareFacts> shares, Map<String, Long> stateBytes) {
        this(shares, stateBytes, Map.of());
    }
}
