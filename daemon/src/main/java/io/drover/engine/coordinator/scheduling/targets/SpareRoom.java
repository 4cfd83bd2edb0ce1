package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.WhatIf;
import io.drover.model.ByteCount;
import io.drover.model.DesiredState;
import io.drover.model.FailureImpact;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.Priority;
import io.drover.model.VmRecord;
import io.drover.model.VmSpec;
import io.drover.model.text.Summaries;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds out for how many host failures the cluster has room, and guards the room that {@code placement.spareHosts}
 * keeps.
 */
public final class SpareRoom {

    /** Enough to try every single host of the largest cluster, in about a tenth of a second. See {@link WhatIf}. */
    private static final long THOROUGH = 100_000;

    /** An admission is decided on the event loop. */
    private static final long QUICK = 5_000;

    private SpareRoom() {}

    /** Returns the worst loss of one host, of two and so on, up to the first that leaves VMs without room. */
    public static List<FailureImpact> worstLosses(ClusterView view) {
        return capacity(new Round(view), THOROUGH).worstUpTo(Limits.SPARE_HOSTS);
    }

    /**
     * Returns why a VM may not start on a node, with the figures. A disarmed cluster fails nothing over, and admits
     * all.
     */
    public static Optional<String> objection(ClusterView view, VmRecord vm, NodeId node) {
        int spare = view.settings().placement().spareHosts();
        Round round = new Round(view);
        if (spare == 0 || !round.isArmed()) {
            return Optional.empty();
        }
        round.put(vm.assignedTo(node));
        return capacity(round, QUICK).worstUpTo(spare).stream()
                .filter(loss -> !loss.homeless().isEmpty())
                .findFirst()
                .map(loss -> "placement.spareHosts is " + spare + ", and with it, a failure of "
                        + Summaries.names(loss.nodes())
                        + " would leave " + ByteCount.text(loss.homelessMemory()) + " without room: "
                        + Summaries.names(
                                loss.homeless().stream().map(VmSpec::id).toList()));
    }

    private static WhatIf capacity(Round round, long placements) {
        Map<NodeId, Host> hosts = new HashMap<>();
        round.hosts().forEach(host -> hosts.put(host.id(), host));
        return new WhatIf(
                round.hosts(),
                round.affinity(),
                node -> Objects.requireNonNull(hosts.get(node)).vms().stream()
                        .flatMap(name -> round.vm(name).stream())
                        // A VM that is about to move is counted on both hosts.
                        .filter(vm -> vm.phase().nodes().contains(node))
                        .filter(vm -> vm.desired() == DesiredState.RUNNING
                                && vm.spec().priority() != Priority.NO_AUTO_START)
                        .map(vm -> vm.spec().atRest())
                        // One that cannot leave its host is named as barred.
                        .filter(vm -> vm.isProtected()
                                || (!vm.isWatched() && vm.traits().pin().isPresent()))
                        .toList(),
                placements);
    }
}
