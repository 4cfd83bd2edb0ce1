package io.drover.engine.coordinator.requests;

import io.drover.model.Care;
import io.drover.model.FoundVm;
import io.drover.model.HostedVm;
import io.drover.model.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the hosts have, as {@link Discoveries} has judged it. Immutable.
 *
 * @param copies by node and name
 * @param silent why each of the other nodes has not answered
 * @param computers the nodes whose hosts keep the definitions of VMs, by computer name in upper case
 */
public record Discovery(List<Copy> copies, Map<NodeId, String> silent, Map<String, NodeId> computers) {
    public Discovery {
        copies = List.copyOf(copies);
        silent = Collections.unmodifiableMap(new TreeMap<>(silent));
        computers = Map.copyOf(computers);
    }

    /**
     * One host's copy of a VM.
     *
     * @param isClustered whether it is in the cluster; another copy of a clustered VM is not
     * @param bestCare the most that the cluster could do for it; empty if it cannot be added
     * @param obstacle tells people why it cannot be protected; empty if it can
     */
    public record Copy(FoundVm found, boolean isClustered, Optional<Care> bestCare, String obstacle) {
        public NodeId node() {
            return found.node();
        }

        public HostedVm vm() {
            return found.vm();
        }

        public boolean canBeAdded() {
            return bestCare.isPresent();
        }
    }

    List<String> names() {
        return copies.stream().map(copy -> copy.vm().name()).distinct().toList();
    }
}
