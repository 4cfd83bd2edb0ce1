package io.drover.sim.scenario;

import io.drover.engine.coordinator.requests.Adoption;
import io.drover.engine.coordinator.requests.AskedVm;
import io.drover.engine.coordinator.requests.Discoveries;
import io.drover.engine.coordinator.requests.Discovery;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.report.FoundVm;
import io.drover.model.report.Survey;
import io.drover.sim.shell.SimAgent;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Asks the simulated hosts for their VMs, as the coordinator's agent does before it adds one. They answer at once. */
final class SimDiscovery {
    private SimDiscovery() {}

    /**
     * Returns the request that {@link Adoption} makes of what was asked.
     *
     * @throws RequestException if that refuses it, or the coordinator is not ready
     */
    static Request completed(SimCluster cluster, SimAgent coordinator, AskedVm asked) {
        ClusterView view = coordinator
                .node()
                .seat()
                .view()
                .orElseThrow(() -> new RequestException(
                        RequestError.of(ErrorKind.NO_COORDINATOR, "no host is asked", "the coordinator is not ready")));
        Adoption.Outcome outcome = asked.needsDiscovery()
                ? Adoption.of(asked, discover(cluster, coordinator.machine(), view))
                : Adoption.asAsked(asked);
        if (outcome instanceof Adoption.Refused refused) {
            throw new RequestException(refused.error());
        }
        // No step asks to take a role over.
        return ((Adoption.Add) outcome).request();
    }

    private static Discovery discover(SimCluster cluster, Machine asking, ClusterView view) {
        List<FoundVm> vms = new ArrayList<>();
        Map<NodeId, String> silent = new TreeMap<>();
        Map<String, NodeId> computers = new TreeMap<>();
        for (NodeId node : Discoveries.hosts(view, "")) {
            Machine host = cluster.machine(node);
            boolean isReached =
                    node.equals(asking.id()) || cluster.world().network().links(asking.number(), host.number());
            if (!isReached || !host.agent().isResponsive()) {
                silent.put(node, "its agent does not answer");
            } else if (cluster.world().hasRegistrations()) {
                Survey survey = host.hypervisor().definitions().survey();
                computers.put(survey.abilities().computer().toUpperCase(Locale.ROOT), node);
                survey.vms().forEach(vm -> vms.add(new FoundVm(node, vm, Optional.empty())));
            } else {
                host.hypervisor().guests().forEach(guest -> vms.add(FoundVm.of(node, guest, Optional.empty())));
            }
        }
        return new Discovery(Discoveries.judged(view, vms), silent, computers);
    }
}
