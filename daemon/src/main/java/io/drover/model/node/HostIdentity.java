package io.drover.model.node;

import io.drover.model.NodeId;
import java.util.List;
import java.util.Set;

/**
 * How a node's host is recognized when its agent does not answer.
 *
 * @param computer the computer name under which file servers list its handles; empty if unknown, and on QEMU
 * @param endpoints where it can be probed
 * @param reachedBy the nodes whose last trial of those endpoints was answered
 */
public record HostIdentity(String computer, List<HostEndpoint> endpoints, Set<NodeId> reachedBy) {
    public static final HostIdentity UNKNOWN = new HostIdentity("", List.of());

    public HostIdentity {
        endpoints = List.copyOf(endpoints);
        reachedBy = Set.copyOf(reachedBy);
    }

    /** Describes a host as its own agent knows it. */
    public HostIdentity(String computer, List<HostEndpoint> endpoints) {
        this(computer, endpoints, Set.of());
    }

    /** Returns the identity with what a report knows. The first reports of a restarted agent may know nothing. */
    public HostIdentity updatedBy(HostIdentity reported) {
        return new HostIdentity(
                reported.computer.isEmpty() ? computer : reported.computer,
                reported.endpoints.isEmpty() ? endpoints : reported.endpoints,
                reachedBy);
    }

    public HostIdentity withReachedBy(Set<NodeId> probers) {
        return new HostIdentity(computer, endpoints, probers);
    }
}
