package io.drover.node.port;

import io.drover.engine.coordinator.NodeOrders;
import io.drover.model.report.NodeReport;
import java.util.function.Consumer;

/** Sends this node's reports to the coordinator. An undeliverable report is dropped, as no later one depends on it. */
public interface ReportLine {
    /**
     * Sends a report.
     *
     * @param address host:port of the coordinator's agent
     * @param orders receives the coordinator's orders for this node, on any thread
     */
    void send(String address, NodeReport report, Consumer<NodeOrders> orders);
}
