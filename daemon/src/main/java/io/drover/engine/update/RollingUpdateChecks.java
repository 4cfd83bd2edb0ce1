package io.drover.engine.update;

import io.drover.engine.update.ClusterSnapshot.Node;
import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeState;
import io.drover.model.problem.Cause;
import io.drover.model.text.Words;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdateTerms;
import io.drover.model.update.UpdateWait;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says whether the cluster can spare a host, and whether that host is empty or back. Pure. */
record RollingUpdateChecks(ClusterSnapshot cluster, NodeId node) {
    Node host() {
        return cluster.node(node);
    }

    /** Returns why the host must not be drained, updated or rebooted now. */
    Optional<Finding<UpdateWait>> holdup() {
        if (cluster.isStopped() || !cluster.isEnabled()) {
            return Optional.of(UpdateWait.ADMINISTRATOR.because(
                    cluster.isStopped() ? "the cluster is stopped" : "automatic failover is suspended"));
        } else if (isAway()) {
            return Optional.of(UpdateWait.HOST.because(condition()));
        }
        return cluster.gate()
                .awaitedUpgrade()
                .filter(_ -> cluster.run().isBeforeCommand())
                .map(why -> UpdateWait.GATE.because(why))
                .or(() -> lackOfRoom(vm -> vm.cause() == Cause.NO_CAPACITY))
                .or(this::lackOfQuorum)
                .or(() -> host().windows().holdup().filter(holdup -> holdup.kind() != UpdateWait.READING))
                .or(this::lackOfHosts)
                .or(this::lackOfHealthyHosts)
                .or(() -> host().windows().holdup());
    }

    /** Returns whether the host is down, out of contact or shutting down. */
    boolean isAway() {
        return switch (host().state()) {
            case UP, QUARANTINED -> false;
            case PAUSED -> host().pause().isEmpty();
            case DOWN, ISOLATED, JOINING -> true;
        };
    }

    /** A quorum that can never spare a host, as with two hosts, only has to be complete. */
    private Optional<Finding<UpdateWait>> lackOfQuorum() {
        ClusterSnapshot.Quorum quorum = cluster.quorum();
        int votes = quorum.alive().contains(node) ? 1 : 0;
        boolean isComplete = quorum.alive().size() == quorum.voters()
                && (quorum.voters() > 2 || others().noneMatch(RollingUpdateChecks::isMissing));
        return quorum.spare() >= votes || isComplete
                ? Optional.empty()
                : Optional.of(UpdateWait.QUORUM.because(quorum.text()));
    }

    private Optional<Finding<UpdateWait>> lackOfHosts() {
        // Every host is joining for a moment after an election.
        boolean isJoining = otherHosts().anyMatch(other -> other.state() == NodeState.JOINING);
        return otherHosts().anyMatch(other -> other.state() == NodeState.UP && other.isFit())
                ? Optional.empty()
                : Optional.of(
                        (isJoining ? UpdateWait.QUORUM : UpdateWait.CAPACITY).because("no other host is in service"));
    }

    /** A fault that all hosts share, such as a file server outage, closes none of them, but migrations would meet it. */
    private Optional<Finding<UpdateWait>> lackOfHealthyHosts() {
        return otherHosts().filter(other -> other.state() == NodeState.UP).allMatch(Node::hasCriticalProbe)
                ? Optional.of(UpdateWait.CAPACITY.because("every other host in service has a critical health check"))
                : Optional.empty();
    }

    /** Returns why a drain has to wait for another host, given the VMs that it would leave behind now. */
    Optional<Finding<UpdateWait>> lackOfRoom(StepResult.Tried dryRun) {
        Set<String> staying =
                dryRun.staying().stream().map(StepResult.Staying::vm).collect(Collectors.toSet());
        return lackOfRoom(vm -> vm.isMobile() && vm.monitoredOn().isEmpty() && staying.contains(vm.name()));
    }

    private Optional<Finding<UpdateWait>> lackOfRoom(Predicate<ClusterSnapshot.Vm> needsHost) {
        return otherHosts()
                .filter(other -> isMissing(other)
                        || !other.isFit()
                        || cluster.withoutStorage().contains(other.id())
                        || (other.state() != NodeState.UP && other.pause().isEmpty()))
                .findFirst()
                .flatMap(other -> cluster.vms().stream()
                        .filter(needsHost)
                        .findFirst()
                        .map(vm -> UpdateWait.CAPACITY.because(
                                "node " + other.id() + (isMissing(other) ? " is missing" : " takes no VMs")
                                        + ", and VM " + vm.name() + " finds no capacity without " + node)));
    }

    private static boolean isMissing(Node other) {
        return other.state() == NodeState.DOWN || other.state() == NodeState.ISOLATED;
    }

    private Stream<Node> others() {
        return cluster.nodes().stream().filter(other -> !other.id().equals(node));
    }

    private Stream<Node> otherHosts() {
        return others().filter(other -> !other.isWitness());
    }

    /** Returns why a drain could never complete, so that the other VMs need not leave and return. */
    Optional<String> futility(StepResult.Tried dryRun, DrainPolicy policy) {
        if (host().windows().futility().isPresent()) {
            return host().windows().futility();
        }
        List<String> unmoved = unmovedVms();
        for (StepResult.Staying staying : dryRun.staying()) {
            String text = "VM " + staying.vm() + " would stay, because " + staying.why();
            if (unmoved.contains(staying.vm())) {
                return Optional.of(text + "; allow such VMs to stay, or stop it");
            } else if (policy.immovable() == Immovable.FAIL
                    && !policy.force()
                    && cluster.vms().stream()
                            .anyMatch(vm -> vm.isPinned() && vm.name().equals(staying.vm()))) {
                return Optional.of(text + "; choose what becomes of VMs that cannot be migrated");
            } else if (policy.immovable() == Immovable.SAVE
                    && cluster.vms().stream()
                            .anyMatch(vm -> !vm.isSavable() && vm.name().equals(staying.vm()))) {
                return Optional.of(text + "; it cannot be saved, so have such VMs shut down");
            }
        }
        return Optional.empty();
    }

    /** Returns the host's VMs that neither Drover nor Windows moves. */
    private List<String> unmovedVms() {
        Stream<String> watched = cluster.vms().stream()
                .filter(vm -> vm.monitoredOn().equals(Optional.of(node)))
                .map(ClusterSnapshot.Vm::name);
        return Stream.concat(host().otherVms().stream(), watched)
                .filter(vm -> !host().windows().roles().contains(vm))
                .toList();
    }

    /** Returns whether the host's drain has completed, and no VM runs there that the policy does not allow. */
    boolean isEmpty(DrainPolicy policy) {
        // A host that a person has drained has no update yet.
        List<String> blocking = host().update()
                .map(ClusterSnapshot.Update::blockingVms)
                .orElseGet(() -> policy.leavesOthers() ? List.of() : host().otherVms());
        return blocking.isEmpty()
                && host().pause()
                        .filter(pause -> pause.status() == DrainStatus.COMPLETED)
                        .filter(pause -> policy.defersPlannedFailovers() || !pause.defersPlannedFailovers())
                        .filter(pause -> policy.immovable() == Immovable.RUN
                                || pause.immovable().orElse(Immovable.RUN) != Immovable.RUN)
                        .isPresent();
    }

    /** Returns whether the host's last drain was allowed to save VMs or to shut them down. */
    boolean mayHaveStoppedVms() {
        return host().pause()
                .flatMap(ClusterSnapshot.Pause::immovable)
                .filter(Immovable::stopsVm)
                .isPresent();
    }

    /** Returns whether the host has booted since its reboot was ordered; empty if the coordinator cannot tell. */
    Optional<Boolean> hasRebooted() {
        return host().update().flatMap(ClusterSnapshot.Update::hasRebooted);
    }

    /** Returns why the host does not work again after the commands. */
    Optional<Finding<UpdateWait>> shortfall(RollingUpdateTerms.Reboots reboots) {
        return absence(reboots)
                .map(UpdateWait.RETURN::because)
                .or(() -> host().update().flatMap(ClusterSnapshot.Update::shortfall));
    }

    private Optional<String> absence(RollingUpdateTerms.Reboots reboots) {
        Node host = host();
        if (reboots != RollingUpdateTerms.Reboots.NEVER
                && host.incarnation() <= cluster.run().incarnation()) {
            return Optional.of("its agent has not restarted");
        } else if (!host.isFit() || (host.state() != NodeState.PAUSED && host.state() != NodeState.UP)) {
            return Optional.of(condition());
        }
        // The option --reboots also stands for commands that restart only the agent.
        return reboots == RollingUpdateTerms.Reboots.ON_REQUEST
                        && !hasRebooted().orElse(true)
                ? Optional.of("its agent has restarted, but the host has not rebooted")
                : Optional.empty();
    }

    private String condition() {
        return "it is " + Words.of(host().state()) + (host().message().isEmpty() ? "" : ", " + host().message());
    }
}
