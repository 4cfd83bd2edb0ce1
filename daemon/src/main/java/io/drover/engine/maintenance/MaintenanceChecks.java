package io.drover.engine.maintenance;

import io.drover.engine.maintenance.ClusterSight.Node;
import io.drover.engine.maintenance.ClusterSight.Seen;
import io.drover.model.Cause;
import io.drover.model.DrainPolicy;
import io.drover.model.NodeId;
import io.drover.model.NodeState;
import io.drover.model.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says whether the cluster can spare a host, and whether that host is empty or back. Pure. */
record MaintenanceChecks(Seen cluster, NodeId node) {
    Node host() {
        return cluster.node(node);
    }

    /** Returns why the quorum cannot spare the host. One that never could, as with two hosts, only has to be complete. */
    Optional<String> lackOfQuorum() {
        if (!cluster.hasCoordinator()) {
            return Optional.of("there is no coordinator");
        }
        ClusterSight.Quorum quorum = cluster.quorum();
        int votes = quorum.alive().contains(node) ? 1 : 0;
        boolean isComplete = quorum.alive().size() == quorum.voters()
                && (quorum.voters() > 2 || absentHost().isEmpty());
        return quorum.spare() >= votes || isComplete ? Optional.empty() : Optional.of(quorum.text());
    }

    /**
     * Returns why the host's room cannot be spared while another host is missing.
     *
     * @param staying the VMs that a drain would leave on the host now
     */
    Optional<String> lackOfRoom(List<StepResult.Staying> staying) {
        Set<String> blocked = staying.stream().map(StepResult.Staying::vm).collect(Collectors.toSet());
        return absentHost()
                .flatMap(absent -> cluster.vms().stream()
                        .filter(vm -> blocked.contains(vm.name()) ? vm.isMobile() : vm.cause() == Cause.NO_CAPACITY)
                        .findFirst()
                        .map(vm -> "node " + absent + " is missing, and VM " + vm.name() + " finds no room without "
                                + node));
    }

    Optional<NodeId> absentHost() {
        return cluster.nodes().stream()
                .filter(other -> other.state() == NodeState.DOWN || other.state() == NodeState.ISOLATED)
                .map(Node::id)
                .filter(other -> !other.equals(node))
                .findFirst();
    }

    /** Returns the host's VMs that Drover does not move. */
    Set<String> unmovedVms() {
        Stream<String> watched = cluster.vms().stream()
                .filter(vm -> vm.watchedOn().equals(Optional.of(node)))
                .map(ClusterSight.Vm::name);
        return Stream.concat(host().otherVms().stream(), watched).collect(Collectors.toSet());
    }

    /** Returns why a host that was drained no longer counts as empty. */
    Optional<String> newcomer(DrainPolicy policy) {
        if (host().state() == NodeState.UP) {
            return Optional.of("somebody has taken the host back into service");
        }
        return host().otherVms().stream()
                .filter(vm -> !policy.leavesOthers())
                .findFirst()
                .map(vm -> "VM " + vm + " runs there now");
    }

    /**
     * Returns why the host is not ready for its VMs yet.
     *
     * @param rebootedAs its incarnation when it was told to reboot; 0 if it was not
     */
    Optional<String> absence(long rebootedAs) {
        Node host = host();
        if (host.incarnation() <= rebootedAs) {
            return Optional.of("its agent has not restarted");
        }
        boolean isBack = cluster.hasCoordinator()
                && host.isFit()
                && (host.state() == NodeState.PAUSED || host.state() == NodeState.UP);
        return isBack
                ? Optional.empty()
                : Optional.of(
                        "it is " + Words.of(host.state()) + (host.message().isEmpty() ? "" : ", " + host.message()));
    }
}
