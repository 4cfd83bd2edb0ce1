package io.drover.model.maintenance;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.node.LiveNode;
import java.time.Instant;
import java.util.Optional;

/**
 * What the coordinator stores about the host that a rolling update is working on.
 *
 * @param drain the update's latest drain of that host
 * @param reboot present once the host's reboot has been ordered
 */
public record HostTurn(NodeId node, OperationId drain, Optional<OrderedReboot> reboot) {
    /**
     * The order to reboot.
     *
     * @param bootId the host's {@linkplain LiveNode#bootId boot id} at that time; empty if its agent reports none
     */
    public record OrderedReboot(Instant at, String bootId) {}

    public HostTurn withReboot(Optional<OrderedReboot> next) {
        return new HostTurn(node, drain, next);
    }
}
