package io.drover.node;

import io.drover.node.lease.LeaseKeeper;
import io.drover.node.lease.LocalVoter;
import io.drover.node.lease.VoterAccess;
import io.drover.node.port.Disk;

/**
 * A node's lease components. They start before the rest of the node and keep running while it is busy.
 *
 * @param localVoter this node's voter
 * @param access reaches all voters
 * @param keeper renews this node's own lease
 * @param disk persists their state
 */
public record LeaseParts(LocalVoter localVoter, VoterAccess access, LeaseKeeper keeper, Disk disk) {}
