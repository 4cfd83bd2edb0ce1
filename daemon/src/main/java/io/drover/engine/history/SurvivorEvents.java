package io.drover.engine.history;

import io.drover.engine.coordinator.failover.RoleNotes;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.status.LastKnown;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.history.LostGuest;
import io.drover.model.problem.Fault;
import io.drover.model.report.NodeReport;
import io.drover.model.text.Summaries;
import io.drover.model.windows.WindowsCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Records the events and the lost roles of an incident that no coordinator sees. For one thread. */
public final class SurvivorEvents {
    /** A shorter loss of ZooKeeper is an election, or a handover. */
    private static final Duration LASTING = Duration.ofSeconds(30);

    private final NodeId self;
    private final Consumer<Reason> events;

    /** The time of the records after which the last loss was logged. */
    private Optional<Instant> loggedAfter = Optional.empty();

    private final Consumer<LostGuest> losses;

    /** When Windows last counted on each node, since the quorum was lost. */
    private final Map<NodeId, Instant> countedAt = new HashMap<>();

    private boolean hasLogged;

    /** Takes where to log events, and where to record the roles that go down. */
    public SurvivorEvents(NodeId self, Consumer<Reason> events, Consumer<LostGuest> losses) {
        this.losses = losses;
        this.self = self;
        this.events = events.andThen(_ -> hasLogged = true);
    }

    /** Call it while ZooKeeper answers. */
    public void hasQuorum() {
        if (hasLogged) {
            events.accept(Reason.of(Severity.INFO, EventKind.QUORUM_REGAINED, self, "has a quorum again"));
        }
        hasLogged = false;
        countedAt.clear();
    }

    /**
     * Call it only while ZooKeeper does not answer.
     *
     * @param outage names the nodes whose servers are silent
     * @return the records, with notes of the roles that have gone down with another node, and of those that run again
     */
    public LastKnown observe(LastKnown known, NodeReport own, Optional<Fault> outage, Instant now) {
        outage.ifPresent(fault -> logLoss(known, fault, now));
        Round round = new Round(known.view(Optional.of(own), now));
        WindowsClusters windows = new WindowsClusters(round.view());
        round.view().nodes().values().stream()
                .filter(node ->
                        windows.stateOf(node).filter(state -> !state.isOut()).isPresent())
                .forEach(node -> countedAt.put(node.id(), now));
        RoleNotes.advance(round);
        if (round.proposals().isEmpty()) {
            return known;
        }
        round.proposals().stream()
                .flatMap(proposal -> proposal.reasons().stream())
                .filter(reason -> reason.kind() == EventKind.VM_LOST_ITS_HOST)
                .forEach(reason -> recordLoss(reason.subject(), reason.host().orElseThrow(), now));
        // In a larger cluster, each survivor and the next coordinator would log the same events.
        if (known.records().nodes().size() == 2) {
            round.proposals().forEach(proposal -> proposal.reasons().forEach(events));
        }
        SortedMap<NodeId, NodeView> nodes = new TreeMap<>(known.records().nodes());
        nodes.replaceAll((id, node) -> new NodeView(round.node(id).orElseThrow(), node.live(), node.heard()));
        return new LastKnown(known.records().withNodes(nodes), known.at());
    }

    private void recordLoss(String role, NodeId host, Instant now) {
        Optional<Instant> aliveUntil =
                Optional.ofNullable(countedAt.get(host)).map(at -> at.minus(WindowsCluster.HEARTBEATS));
        losses.accept(new LostGuest(role, host.value(), now, aliveUntil));
    }

    /** A drained host is expected to reboot, and its absence is no incident. */
    private void logLoss(LastKnown known, Fault outage, Instant now) {
        List<NodeId> silent = outage.nodes().stream()
                .filter(node -> !node.equals(self))
                .filter(node -> known.records()
                        .node(node)
                        .filter(host -> host.record().isDrained())
                        .isEmpty())
                .toList();
        Instant last = known.at().orElse(now);
        if (!silent.isEmpty()
                && !loggedAfter.equals(known.at())
                && now.isAfter(last.plus(LASTING))
                && known.records().clusterStop().isEmpty()) {
            loggedAfter = known.at();
            events.accept(Reason.of(
                            Severity.ERROR,
                            EventKind.QUORUM_LOST,
                            self,
                            "lost contact with " + Summaries.names(silent) + ", and with it the quorum")
                    .silentFor(Duration.between(last, now)));
        }
    }
}
