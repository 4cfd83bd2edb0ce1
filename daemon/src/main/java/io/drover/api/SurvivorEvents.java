package io.drover.api;

import io.drover.engine.coordinator.failover.RoleNotes;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.status.LastKnown;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.Fault;
import io.drover.model.report.NodeReport;
import io.drover.model.text.Summaries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Logs the events of an incident that no coordinator sees. For one thread. */
public final class SurvivorEvents {
    /** A shorter loss of ZooKeeper is an election, or a handover. */
    private static final Duration LASTING = Duration.ofSeconds(30);

    private final NodeId self;
    private final Consumer<Reason> events;

    /** The time of the records after which the last loss was logged. */
    private Optional<Instant> loggedAfter = Optional.empty();

    public SurvivorEvents(NodeId self, Consumer<Reason> events) {
        this.self = self;
        this.events = events;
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
        RoleNotes.advance(round);
        if (round.proposals().isEmpty()) {
            return known;
        }
        // In a larger cluster, each survivor and the next coordinator would log the same events.
        if (known.records().nodes().size() == 2) {
            round.proposals().forEach(proposal -> proposal.reasons().forEach(events));
        }
        SortedMap<NodeId, NodeView> nodes = new TreeMap<>(known.records().nodes());
        nodes.replaceAll((id, node) -> new NodeView(round.node(id).orElseThrow(), node.live(), node.heard()));
        return new LastKnown(known.records().withNodes(nodes), known.at());
    }

    private void logLoss(LastKnown known, Fault outage, Instant now) {
        List<NodeId> silent =
                outage.nodes().stream().filter(node -> !node.equals(self)).toList();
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
                    "lost contact with " + Summaries.names(silent) + ", and with it the quorum, "
                            + Duration.between(last, now).toSeconds() + " s ago"));
        }
    }
}
