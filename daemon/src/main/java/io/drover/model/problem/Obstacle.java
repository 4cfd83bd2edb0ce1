package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.remedy.Remedy;
import java.util.List;
import java.util.Optional;

/**
 * What keeps a VM from a host, from moving, or from failing over. {@link Obstacles} and {@link ReplicaObstacles} make them. Immutable.
 *
 * @param vm the VM that is held up; empty if any VM would be
 * @param host the host at which it lies; empty if it lies at no single host
 * @param cause the name of what is in the way, if the kind has one; otherwise empty
 * @param parts the obstacles that it sums up; only the first three of each kind, so that it does not grow with the cluster
 */
public record Obstacle(
        ObstacleKind kind,
        Optional<VmId> vm,
        Optional<NodeId> host,
        String cause,
        List<Obstacle> parts,
        Wording wording) {
    public Obstacle {
        parts = List.copyOf(parts);
    }

    /**
     * What people are told. Nothing is decided by it.
     *
     * @param why if a host does not take a VM, it is worded to follow the host's name
     * @param general the same without the host's own figures, so that it can be said of many hosts at once
     * @param remedy may be empty
     */
    public record Wording(String why, String general, Remedy remedy) {}

    public String why() {
        return wording.why();
    }

    public Remedy remedy() {
        return wording.remedy();
    }

    public Obstacle withRemedy(Remedy remedy) {
        return new Obstacle(kind, vm, host, cause, parts, new Wording(wording.why, wording.general, remedy));
    }

    /** Returns a copy that lies at this host. */
    public Obstacle at(NodeId node) {
        return new Obstacle(kind, vm, Optional.of(node), cause, parts, wording);
    }

    /** Returns a copy that holds up this VM. */
    public Obstacle holding(VmId held) {
        return new Obstacle(kind, Optional.of(held), host, cause, parts, wording);
    }
}
