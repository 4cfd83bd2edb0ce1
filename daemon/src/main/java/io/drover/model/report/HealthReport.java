package io.drover.model.report;

import io.drover.model.NodeId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.ProbeStatus;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What is wrong with a host, or keeps VMs away from it.
 *
 * @param probes all probe results
 * @param closedFor why it should get no VMs now; each text follows the node's name, like "has no watchdog process", and contains
 *     no numbers that change between reports
 * @param isLeaving whether its host is shutting down
 * @param clockAhead how far its clock is ahead of most voters'; negative if behind, zero if correct or unknown
 * @param deviceFaults what is wrong with the fencing devices of other nodes
 * @param undeliveredAlerts why it does not reach notification targets, or some of their recipients, by target
 * @param poll how current the reported guest states are
 */
@RecordBuilder
public record HealthReport(
        List<ProbeStatus> probes,
        List<String> closedFor,
        boolean isLeaving,
        Duration clockAhead,
        Map<NodeId, String> deviceFaults,
        Map<String, String> undeliveredAlerts,
        PollReport poll)
        implements HealthReportBuilder.With {

    public HealthReport {
        probes = List.copyOf(probes);
        closedFor = List.copyOf(closedFor);
        deviceFaults = Map.copyOf(deviceFaults);
        undeliveredAlerts = Map.copyOf(undeliveredAlerts);
    }

    /** Returns the worst probe result. */
    public HealthLevel level() {
        return levelOf(probes);
    }

    /** Returns the worst of these results. */
    public static HealthLevel levelOf(List<ProbeStatus> probes) {
        HealthLevel worst = HealthLevel.HEALTHY;
        for (ProbeStatus probe : probes) {
            worst = worst.worse(probe.level());
        }
        return worst;
    }
}
