package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OwnQuorum;
import io.drover.engine.coordinator.view.Probers;
import io.drover.model.NodeId;
import io.drover.model.node.HostEndpoint;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.report.NodeReport;
import io.drover.model.report.PracticeProbe;
import io.drover.model.text.Summaries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the running hosts whose silence would prove nothing, because no voter's probe gets through. Pure. */
public final class BlockedProbes {
    private BlockedProbes() {}

    /**
     * Returns the host that the sender of a report may probe, if the sender votes or is the coordinator. The hosts take
     * turns by the report's number, so that the response stays small and the coordinator remembers nothing. Those that
     * the sender has not tried come first.
     */
    public static Optional<PracticeProbe> practiceProbeFor(
            NodeReport report, NodeId coordinator, Map<NodeId, NodeView.Heard> heard, Instant now) {
        if (!report.node().equals(coordinator)
                && !report.lease().voters().members().contains(report.node())) {
            return Optional.empty();
        }
        List<PracticeProbe> all = heard.values().stream()
                .filter(last -> !last.report().node().equals(report.node())
                        && now.isBefore(last.at().plus(NodeStates.SILENCE)))
                .flatMap(last -> last.report().observer().stream()
                        .map(host -> new PracticeProbe(last.report().node(), host.endpoints())))
                .filter(probe -> !probe.endpoints().isEmpty())
                .sorted(Comparator.comparing(PracticeProbe::node))
                .toList();
        List<PracticeProbe> untried =
                all.stream().filter(probe -> !hasTried(report, probe.node())).toList();
        List<PracticeProbe> due = untried.isEmpty() ? all : untried;
        return due.isEmpty() ? Optional.empty() : Optional.of(due.get(Math.floorMod(report.sequence(), due.size())));
    }

    private static boolean hasTried(NodeReport report, NodeId host) {
        return report.observer()
                .filter(observer -> observer.answered().contains(host)
                        || observer.unanswered().contains(host))
                .isPresent();
    }

    /** Returns a problem for each host whose highly available VMs would have to wait if it failed. */
    static List<Fault> problems(ClusterView view) {
        List<Fault> problems = new ArrayList<>();
        for (NodeView node : view.nodes().values()) {
            List<String> addresses = addressesOf(node, view);
            if (!addresses.isEmpty()
                    && !view.settings().failover().strictFencing()
                    && view.vms().on(node.id()).stream()
                            .anyMatch(vm -> vm.spec().isProtected())) {
                problems.add(FaultKind.PROBES_BLOCKED.about(node.id(), Summaries.names(addresses)));
            }
        }
        return problems;
    }

    /**
     * Returns the addresses of a host in contact, if all other voters in contact have probed them in vain; otherwise
     * none. A voter that has not tried might get an answer.
     */
    public static List<String> addressesOf(NodeView node, ClusterView view) {
        List<NodeView> voters = view.voters().members().stream()
                .filter(voter -> !voter.equals(node.id()))
                .flatMap(voter -> view.node(voter).stream())
                .filter(voter -> NodeStates.isInContact(voter, view))
                .toList();
        boolean isBlocked = !voters.isEmpty()
                && voters.stream().allMatch(voter -> Probers.isBlocked(voter, node))
                && NodeStates.isInContact(node, view)
                && !OwnQuorum.isUnneeded(view);
        return isBlocked
                ? node.host().endpoints().stream().map(HostEndpoint::address).toList()
                : List.of();
    }
}
