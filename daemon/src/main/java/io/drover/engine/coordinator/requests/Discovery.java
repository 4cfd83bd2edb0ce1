package io.drover.engine.coordinator.requests;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.FoundVm;
import io.drover.model.report.HostedVm;
import io.drover.model.text.NameMatch;
import io.drover.model.vm.ProtectionLevel;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
     * @param id the name that it has in the cluster, or would get there
     * @param isClustered whether somebody has added it to the cluster; that is not so for another copy of a clustered VM
     * @param bestProtectionLevel the most that the cluster could do for it; empty if it cannot be added
     * @param obstacle tells people why it cannot be protected; empty if it can
     */
    public record Copy(
            FoundVm found,
            VmId id,
            boolean isClustered,
            Optional<ProtectionLevel> bestProtectionLevel,
            String obstacle) {
        public NodeId node() {
            return found.node();
        }

        public HostedVm vm() {
            return found.vm();
        }

        public boolean canBeAdded() {
            return bestProtectionLevel.isPresent();
        }

        /** Returns the name under which people find it: the cluster's if it is clustered, or else its host's. */
        public String name() {
            return isClustered ? id.value() : vm().shownName();
        }

        /** Returns all that people may call it. */
        Stream<String> names() {
            return Stream.of(vm().shownName(), vm().name(), canBeAdded() ? id.value() : vm().name());
        }
    }

    List<String> names() {
        return copies.stream().flatMap(Copy::names).distinct().toList();
    }

    /** Whether a VM of exactly this name can be added, and adding others since cannot have taken its name. */
    public boolean suffices(String name) {
        Set<String> ids = copies.stream()
                .filter(copy -> copy.canBeAdded() && copy.names().anyMatch(name::equals))
                .map(copy -> NameMatch.fold(copy.id().value()))
                .collect(Collectors.toSet());
        return copies.stream()
                        .filter(copy -> ids.contains(NameMatch.fold(copy.id().value())))
                        .map(copy -> copy.vm().hypervisorId())
                        .distinct()
                        .count()
                == 1;
    }
}
