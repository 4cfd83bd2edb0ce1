package io.drover.sim.checks;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.windows.RoleFit;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.RoleTies;
import io.drover.sim.world.SimWindowsCluster;
import io.drover.sim.world.WindowsRoles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * If the cluster says that a role would leave its node in a drain or a failover, the role's {@linkplain RoleTies tie}
 * allows the node that the cluster has in mind. Times are in nanoseconds.
 */
final class YesesForRolesHold extends Invariant {
    private static final long SECOND = 1_000_000_000L;
    private static final long POLL_EVERY = 10 * SECOND;

    /** A minute between two surveys, and the time in which unanswered surveys are given up. */
    private static final long LEARNT_WITHIN = 150 * SECOND;

    private final SimWindowsCluster windows;
    private final Map<String, Long> wrongSince = new HashMap<>();
    private long lookedAt;

    YesesForRolesHold(SimCluster cluster, Judgements judgements) {
        super("a yes for a role holds", cluster, judgements);
        this.windows = cluster.world().windows();
    }

    @Override
    void poll(long now) {
        if (now - lookedAt < POLL_EVERY) {
            return;
        }
        lookedAt = now;
        Set<String> wrong = cluster.coordinator()
                .filter(agent ->
                        !windows.ties().isEmpty() && agent.machine().agent().isResponsive())
                .flatMap(agent -> agent.node().seat().view())
                .map(this::wrongYeses)
                .orElse(Set.of());
        wrongSince.keySet().retainAll(wrong);
        for (String yes : wrong) {
            if (now - wrongSince.computeIfAbsent(yes, _ -> now) > LEARNT_WITHIN) {
                broken("the cluster says that " + yes + ", which Windows cannot do");
                wrongSince.remove(yes);
            }
        }
    }

    private Set<String> wrongYeses(ClusterView view) {
        judges();
        WindowsClusters said = new WindowsClusters(view);
        RoleTies ties = windows.ties();
        Set<String> wrong = new TreeSet<>();
        for (NodeId node : windows.nodes()) {
            view.node(node).flatMap(said::clearance).ifPresent(clearance -> {
                wrong.addAll(wrong(node, clearance.roles(), "would migrate to", ties::migratesTo));
                wrong.addAll(wrong(node, clearance.failovers(), "would start on", ties::startsOn));
            });
        }
        return wrong;
    }

    private List<String> wrong(NodeId node, List<RoleFit> fits, String verb, BiPredicate<VmId, NodeId> works) {
        return windows.roles().on(node).stream()
                .filter(role -> windows.roles().memory(role) > 0)
                .flatMap(role -> promised(role, fits)
                        .filter(target -> !works.test(role, target))
                        .map(target -> role + " " + verb + " " + target)
                        .stream())
                .toList();
    }

    private Optional<NodeId> promised(VmId role, List<RoleFit> fits) {
        return fits.stream()
                .filter(fit -> fit.concern().isEmpty() && fit.role().group().equals(WindowsRoles.group(role)))
                .flatMap(fit -> fit.target().stream())
                .flatMap(name ->
                        windows.nodes().stream().filter(node -> node.value().equalsIgnoreCase(name)))
                .findFirst();
    }
}
