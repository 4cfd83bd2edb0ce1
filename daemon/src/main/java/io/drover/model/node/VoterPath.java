package io.drover.model.node;

import io.drover.model.NodeId;

/**
 * One way to a voter.
 *
 * @param address the voter's host:port in one network
 */
public record VoterPath(NodeId voter, String address) {}
