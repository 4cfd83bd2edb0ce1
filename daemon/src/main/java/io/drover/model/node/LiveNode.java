package io.drover.model.node;

import io.drover.model.NodeId;

/**
 * The ephemeral record of an agent that has a session. It is advisory, never proof.
 *
 * @param incarnation the incarnation it joined with
 * @param grpcAddress host:port of its gRPC services
 * @param httpAddress host:port of its HTTP pages
 * @param version the agent's version
 * @param folder the ID of its data folder; empty for versions without folder IDs
 * @param bootId changes when the host boots, but not when only the agent restarts; empty if unknown
 */
public record LiveNode(
        NodeId id,
        long incarnation,
        String grpcAddress,
        String httpAddress,
        String version,
        String folder,
        String bootId) {
    /** Creates the record of an agent that reports no data folder. */
    public LiveNode(NodeId id, long incarnation, String grpcAddress, String httpAddress, String version) {
        this(id, incarnation, grpcAddress, httpAddress, version, "", "");
    }
}
