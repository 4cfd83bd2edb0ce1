package io.drover.model;

/**
 * One way to a voter.
 *
 * @param address the voter's host:port in one network
 */
public record VoterPath(NodeId voter, String address) {}
