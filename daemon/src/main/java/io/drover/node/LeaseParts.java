package io.drover.node;

import io.drover.node.lease.LeaseKeeper;
import io.drover.node.lease.LocalVoter;
import io.drover.node.lease.VoterAccess;
import io.drover.node.port.Disk;

/**
 * Everything of a node that has to do with leases. It begins before the rest of the node, and goes on when that is busy.
 *
 * @param desk this node as a voter
 * @param access to all voters
 * @param keeper of this node's own lease
 * @param disk on which it lasts
 */
public record LeaseParts(LocalVoter desk, VoterAccess access, LeaseKeeper keeper, Disk disk) {}
