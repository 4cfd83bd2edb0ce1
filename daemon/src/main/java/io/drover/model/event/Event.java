package io.drover.model.event;

import io.drover.model.NodeId;
import java.time.Instant;

/**
 * An entry in the cluster's history.
 *
 * @param at the time by the origin's clock
 * @param origin the node that recorded it
 * @param sequence counts the origin's events since its agent was installed
 * @param reason what happened
 */
public record Event(Instant at, NodeId origin, long sequence, Reason reason) {}
