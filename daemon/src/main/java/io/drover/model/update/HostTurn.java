package io.drover.model.update;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.LiveNode;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the coordinator stores about the host that a rolling update is working on.
 *
 * @param drain the update's latest drain of that host
 * @param reboot present once the host's reboot has been ordered
 * @param vms those that worked on the host before its drains, and that Drover starts and moves; sorted. Empty if a
 *     release up to 0.6.0 began the turn
 * @param roles the same for its Windows cluster's roles, by the names of their groups
 */
@RecordBuilder
public record HostTurn(
        NodeId node, OperationId drain, Optional<OrderedReboot> reboot, List<VmId> vms, List<String> roles)
        implements HostTurnBuilder.With {
    public HostTurn {
        vms = List.copyOf(vms);
        roles = List.copyOf(roles);
    }

    /**
     * The order to reboot.
     *
     * @param bootId the host's {@linkplain LiveNode#bootId boot id} at that time; empty if its agent reports none
     */
    public record OrderedReboot(Instant at, String bootId) {}
}
