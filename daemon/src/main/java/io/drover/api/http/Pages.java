package io.drover.api.http;

import io.drover.proto.v1.GetStatusResponse;
import io.grpc.Channel;

/**
 * What the pages show. Called by the server's threads; at most two calls of {@link #metrics} and the JSON pages run
 * at a time. A {@link io.drover.model.problem.RequestException} becomes an error 400 or 503; any other exception becomes
 * an error 500 and a line in the log.
 */
public interface Pages {
    /** Returns all metrics in the Prometheus text format. */
    String metrics();

    /** Returns the cluster's whole status, as answered by this agent even if it asked another. Must finish within a few seconds. */
    GetStatusResponse status();

    /** Returns a channel to this agent's own gRPC port, on which it may speak for others. */
    Channel agent();

    /** Returns the cluster's status as UTF-8 JSON. Must finish within a few seconds. */
    byte[] statusJson(Query query);

    /** Returns the retained operations, under the same contract. */
    byte[] operationsJson(Query query);

    /** Returns the newest events of all nodes, under the same contract. */
    byte[] eventsJson(Query query);

    /** Whether the agent is alive: its event loop ran within its time limit. Must not block. */
    Condition alive();

    /** Whether the agent is ready: it has joined and is connected. Must not block. */
    Condition ready();

    /**
     * The result of a health check.
     *
     * @param text why it failed, or a short status if it passed
     */
    record Condition(boolean holds, String text) {}
}
