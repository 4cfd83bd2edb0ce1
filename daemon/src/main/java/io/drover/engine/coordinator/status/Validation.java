package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.automatic.MovePreview;
import io.drover.engine.coordinator.scheduling.automatic.RoomMaking;
import io.drover.engine.coordinator.scheduling.targets.FailoverRules;
import io.drover.engine.coordinator.scheduling.targets.LiveChecks;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.Remedies;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRecovery;
import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.scheduling.targets.StartPolicy;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HealthFindings.HostDoubt;
import io.drover.engine.coordinator.view.HostSuitability;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.placement.Choice;
import io.drover.engine.placement.MoveAnswer;
import io.drover.engine.placement.StartRounds;
import io.drover.engine.placement.WhatIf;
import io.drover.engine.windows.Clearance;
import io.drover.model.Grade;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.MoveObstacles;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.WindowsObstacles;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.Protection;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.Ruling;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says for each VM whether it would run again if its host died now, and for each host whether it could be drained. It
 * goes by the records and reports alone. A failover counts on no VM moving aside, as in {@code drover capacity}. A
 * drain does, as in its dry run.
 *
 * @param failovers for each VM that is placed on a host and should go on running
 * @param drains for each node but the witnesses
 * @param recoveries for each replicated VM that is not highly available
 */
public record Validation(
        Map<VmId, Outlook> failovers, Map<NodeId, Outlook> drains, Map<VmId, ReplicaRecovery> recoveries) {
    public static final Validation NONE = new Validation(Map.of(), Map.of(), Map.of());

    /** What an answer means to an operator. */
    public enum Finding {
        POSSIBLE,

        /** It is a role, and its Windows cluster has a node that would take it. */
        BY_WINDOWS,
        /** The VM's own settings say that it does not fail over. */
        OPTED_OUT,
        /** Only VMs that are recoverable from replicas would stay in a drain. Their hosts are patched with downtime. */
        RECOVERABLE_VMS_STAY,
        /** The size of the cluster, its rules or its state forbid it. An operator knows of those. */
        CLUSTER_FORBIDS,
        /** The other hosts lack room, storage, a switch or something else, or cannot tell. Nothing else tells an operator so. */
        HOSTS_LACK,
        /** Something is not known, but only since lately, or that is a problem of its own. */
        NOT_KNOWN
    }

    /**
     * One answer.
     *
     * @param target where a VM would go
     * @param obstacle empty if it is possible
     * @param estimate how long it would take; only for a failover that is possible
     */
    public record Outlook(
            Finding finding,
            Optional<NodeId> target,
            Optional<Obstacle> obstacle,
            Optional<FailoverEstimate> estimate) {
        private static Outlook possible(Optional<NodeId> target) {
            return new Outlook(Finding.POSSIBLE, target, Optional.empty(), Optional.empty());
        }

        private Outlook with(FailoverEstimate time) {
            return new Outlook(finding, target, obstacle, Optional.of(time));
        }

        private static Outlook not(Finding finding, Obstacle obstacle) {
            return new Outlook(finding, Optional.empty(), Optional.of(obstacle), Optional.empty());
        }

        private static Outlook forbidden(Obstacle obstacle) {
            return not(Finding.CLUSTER_FORBIDS, obstacle);
        }

        public boolean isPossible() {
            return finding == Finding.POSSIBLE || finding == Finding.BY_WINDOWS;
        }

        /** Returns the obstacle's sentence; empty if there is none. */
        public String why() {
            return obstacle.map(Obstacle::why).orElse("");
        }
    }

    public Validation {
        failovers = Map.copyOf(failovers);
        drains = Map.copyOf(drains);
        recoveries = Map.copyOf(recoveries);
    }

    /** Plans two losses for each host, which takes a few tenths of a second in the largest cluster. */
    public static Validation of(ClusterView view) {
        Round round = new Round(view);
        WhatIf losses = SpareCapacity.failovers(round);
        WhatIf moves = new WhatIf(round.hosts(), round.affinity(), node -> leaving(view, node), 0);
        FailoverEstimator estimator = new FailoverEstimator(view);
        WindowsClusters windows = new WindowsClusters(view);
        Map<VmId, Outlook> failovers = new HashMap<>();
        Map<NodeId, Outlook> drains = new HashMap<>();
        Map<VmId, ReplicaRecovery> recoveries = new Replications(view).recoveries();
        for (NodeView node : view.nodes().values()) {
            if (!node.record().witness()) {
                failovers.putAll(failovers(round, node.id(), losses, estimator, windows));
                drains.put(node.id(), drain(round, node, moves, new Protections(recoveries), windows));
            }
        }
        return new Validation(failovers, drains, recoveries);
    }

    public Protections protections() {
        return new Protections(recoveries);
    }

    /** Returns one VM's entry of {@link #failovers()}, and plans only the loss of its own host. */
    public static Optional<Outlook> failoverOf(VmRecord vm, ClusterView view) {
        Round round = new Round(view);
        return vm.phase()
                .node()
                .filter(node -> view.node(node).isPresent())
                .map(node -> failovers(
                                round,
                                node,
                                SpareCapacity.failovers(round),
                                new FailoverEstimator(view),
                                new WindowsClusters(view))
                        .get(vm.id()));
    }

    private static Map<VmId, Outlook> failovers(
            Round round, NodeId node, WhatIf losses, FailoverEstimator estimator, WindowsClusters windows) {
        Map<VmId, WhatIf.Prospect> prospects = losses.prospectsOn(
                node,
                new StartRounds(
                        (hosts, demands) -> RoomMaking.plan(round, hosts, demands),
                        vm -> StartOrder.dependencies(round.view(), vm),
                        name -> round.vm(name)
                                .filter(vm -> StartPolicy.waitsForHost(round, vm))
                                .isPresent()),
                priority -> preemptible(round.view(), node, priority));
        Optional<Outlook> ofHost = obstacleOfHost(round, node);
        Map<Boolean, List<VmRecord>> byIsRole = wanted(round.view(), node).stream()
                .collect(Collectors.partitioningBy(vm -> vm.spec().isRole()));
        List<VmRecord> vms = byIsRole.getOrDefault(false, List.of());
        Map<VmId, Outlook> alone = new HashMap<>();
        for (VmRecord vm : vms) {
            alone.put(
                    vm.id(),
                    obstacleOfVm(round, vm)
                            .or(() -> waitingPartner(round, vm))
                            .or(() -> ofHost)
                            .orElseGet(() -> afterLoss(
                                    round.view(), vm.spec(), node, Objects.requireNonNull(prospects.get(vm.id())))));
        }
        Map<VmId, Outlook> outlooks = new HashMap<>(alone);
        vms.stream()
                .filter(vm -> !vm.spec().startAfter().isEmpty()
                        && Objects.requireNonNull(alone.get(vm.id())).isPossible())
                .forEach(vm -> heldBack(round, vm, alone).ifPresent(outlook -> outlooks.put(vm.id(), outlook)));
        Map<VmId, NodeId> targets = new HashMap<>();
        outlooks.forEach((vm, outlook) -> outlook.target().ifPresent(target -> targets.put(vm, target)));
        estimator
                .of(node, targets)
                .forEach((vm, estimate) -> outlooks.computeIfPresent(vm, (_, outlook) -> outlook.with(estimate)));
        List<VmRecord> roles = byIsRole.getOrDefault(true, List.of());
        if (!roles.isEmpty()) {
            Optional<Clearance> clearance =
                    windows.clearance(round.view().node(node).orElseThrow());
            roles.forEach(role -> outlooks.put(role.id(), ofRole(role.id(), clearance)));
        }
        return outlooks;
    }

    /** Windows needs neither Drover's quorum nor its consent. */
    private static Outlook ofRole(VmId vm, Optional<Clearance> ofHost) {
        return ofHost.map(clearance -> clearance.failovers().stream()
                        .filter(fit -> fit.role().vm().equals(vm))
                        .findFirst()
                        .map(fit -> objection(clearance.failsOver(fit))
                                .orElse(new Outlook(
                                        Finding.BY_WINDOWS, Optional.empty(), Optional.empty(), Optional.empty())))
                        .orElseGet(() -> Outlook.not(Finding.NOT_KNOWN, WindowsObstacles.unreported())))
                .orElseGet(() -> Outlook.not(Finding.NOT_KNOWN, WindowsObstacles.unanswered()));
    }

    private static Optional<Outlook> objection(Ruling ruling) {
        return switch (ruling.grade()) {
            case YES -> Optional.empty();
            case NOT_CHECKED -> Optional.of(Outlook.not(Finding.NOT_KNOWN, WindowsObstacles.of(ruling)));
            case NO -> Optional.of(Outlook.forbidden(WindowsObstacles.of(ruling)));
        };
    }

    private static long preemptible(ClusterView view, NodeId lost, Priority priority) {
        if (!view.settings().placement().preempt()) {
            return 0;
        }
        return view.nodes().keySet().stream()
                .filter(node -> !node.equals(lost))
                .flatMap(node -> wanted(view, node).stream())
                .filter(vm -> vm.spec().priority().compareTo(priority) > 0)
                .mapToLong(vm -> vm.spec().memory())
                .sum();
    }

    private static List<VmRecord> wanted(ClusterView view, NodeId node) {
        return view.vms().placedOn(node).stream()
                .filter(vm ->
                        vm.desired() == DesiredState.RUNNING && vm.stopRequest().isEmpty())
                .toList();
    }

    private static Optional<Outlook> obstacleOfHost(Round round, NodeId node) {
        if (!round.isEnabled()) {
            return Optional.of(Outlook.forbidden(Obstacles.suspended()));
        }
        return QuorumView.survives(round.view(), Set.of(node))
                ? Optional.empty()
                : Optional.of(Outlook.forbidden(Obstacles.noQuorum(node)));
    }

    private static Optional<Outlook> obstacleOfVm(Round round, VmRecord vm) {
        return FailoverRules.optOut(vm.spec())
                .map(obstacle -> whyNotProtectable(round.view(), vm).orElse(obstacle))
                .map(obstacle -> Outlook.not(Finding.OPTED_OUT, obstacle))
                .or(() -> FailoverRules.setback(round, vm).map(Validation::ofSetback));
    }

    /** The status reports the other setbacks as problems of their own. */
    private static Outlook ofSetback(Obstacle setback) {
        return setback.kind() == ObstacleKind.CONFIGURATION_LOST
                ? Outlook.not(Finding.HOSTS_LACK, setback)
                : Outlook.forbidden(setback);
    }

    /** Raising the protection level does not help while the other hosts lack something, such as a TPM's key. */
    private static Optional<Obstacle> whyNotProtectable(ClusterView view, VmRecord vm) {
        return vm.phase()
                .node()
                .filter(_ ->
                        !vm.spec().isProtected() && vm.spec().traits().pin().isEmpty())
                .flatMap(owner -> HostSuitability.noOtherHost(view, vm.spec(), owner))
                .map(why -> Obstacles.notProtectable(vm.spec(), why));
    }

    /** The loss may let that partner start first, in a place that leaves none for the VM. */
    private static Optional<Outlook> waitingPartner(Round round, VmRecord vm) {
        return round.affinity()
                .tiedTo(vm.id())
                .flatMap(name -> round.vm(name).stream())
                .filter(other -> StartPolicy.waitsForHost(round, other))
                .findFirst()
                .map(other -> Outlook.forbidden(Obstacles.partnerWaits(vm.id(), other.id())));
    }

    private static Outlook afterLoss(ClusterView view, VmSpec vm, NodeId owner, WhatIf.Prospect prospect) {
        if (prospect.choice() instanceof Choice.Nowhere nowhere) {
            return Outlook.not(
                    prospect.isBound() ? Finding.CLUSTER_FORBIDS : Finding.HOSTS_LACK,
                    Remedies.noHost(view, vm, nowhere));
        }
        NodeId target = ((Choice.Chosen) prospect.choice()).target();
        return prospect.rival()
                .map(other -> Outlook.not(Finding.HOSTS_LACK, Obstacles.roomContested(vm, other)))
                .or(() -> doubted(view, vm, owner, target))
                .orElseGet(() -> Outlook.possible(Optional.of(target)));
    }

    /** The planner has chosen a host that it would try, which need not have earned a yes. */
    private static Optional<Outlook> doubted(ClusterView view, VmSpec vm, NodeId owner, NodeId target) {
        MoveAnswer answer = HostSuitability.forFailover(
                vm, view.node(owner).orElseThrow(), view.node(target).orElseThrow());
        return answer.obstacle().map(why -> {
            boolean isUntold = answer.doubt()
                    .filter(doubt -> !doubt.isOfStorage()
                            && view.findings()
                                    .health()
                                    .lasts(new HostDoubt(why.host().orElseThrow(), doubt), view.now()))
                    .isPresent();
            return Outlook.not(
                    isUntold ? Finding.HOSTS_LACK : unlessKnown(why),
                    answer.grade() == Grade.NO ? MoveObstacles.worded(why, answer.why()) : why);
        });
    }

    /** Files why a move that would be tried has earned no yes. A known cause, such as a backup or a lost link, shows by itself. */
    private static Finding unlessKnown(Obstacle doubt) {
        return doubt.kind() == ObstacleKind.NOT_KNOWN ? Finding.NOT_KNOWN : Finding.CLUSTER_FORBIDS;
    }

    /** A VM waits for one that it starts after, if that is waiting already or would be left without a host. */
    private static Optional<Outlook> heldBack(Round round, VmRecord vm, Map<VmId, Outlook> neighbours) {
        return StartOrder.dependencies(round.view(), vm.spec()).stream()
                .sorted()
                .flatMap(name -> round.vm(name).stream())
                .filter(other -> other.phase() instanceof Phase.Stopped
                        ? StartPolicy.startsByItself(round, other)
                        : other.spec().failsOver()
                                && neighbours.containsKey(other.id())
                                && !neighbours.get(other.id()).isPossible())
                .findFirst()
                .map(other -> Outlook.forbidden(Obstacles.dependency(vm.id(), other.id())));
    }

    private static List<VmSpec> leaving(ClusterView view, NodeId node) {
        return wanted(view, node).stream()
                .map(VmRecord::spec)
                .filter(VmSpec::leavesLive)
                .map(VmSpec::carryingFiles)
                .toList();
    }

    private static Outlook drain(
            Round round, NodeView node, WhatIf moves, Protections protections, WindowsClusters windows) {
        if (!NodeStates.isHeard(node, round.view().now())) {
            return Outlook.forbidden(Obstacles.outOfContact(node.id()));
        }
        Optional<Outlook> ofRoles = windows.clearance(node)
                .map(clearance -> objection(clearance.canBeEmptied()))
                .orElseGet(() -> Optional.of(Outlook.not(Finding.NOT_KNOWN, WindowsObstacles.unanswered()))
                        .filter(_ -> WindowsClusters.isMember(node)));
        if (ofRoles.filter(outlook -> outlook.finding() != Finding.NOT_KNOWN).isPresent()) {
            return ofRoles.get();
        }
        Outlook ofVms = drainOfVms(round, node, moves, protections);
        return ofVms.finding() == Finding.HOSTS_LACK ? ofVms : ofRoles.orElse(ofVms);
    }

    private static Outlook drainOfVms(Round round, NodeView node, WhatIf moves, Protections protections) {
        ClusterView view = round.view();
        // A dry run asks every host about every VM, which is too slow for all hosts of a large cluster.
        boolean mayFailOver =
                view.vms().placedOn(node.id()).stream().anyMatch(vm -> vm.spec().plannedFailover());
        boolean isPlain = !mayFailOver
                && moves.placesAllOf(node.id())
                && leaving(view, node.id()).stream().allMatch(vm -> LiveChecks.isSureEverywhere(round, vm, node));
        Plan plan =
                isPlain ? new Plan(List.of(), immovable(view, node.id())) : MovePreview.ofDrain(view, node.record());
        List<Obstacle> staying = plan.blocked();
        if (staying.isEmpty()) {
            List<Obstacle> doubts = plan.doubts();
            return doubts.isEmpty()
                    ? Outlook.possible(Optional.empty())
                    : Outlook.not(unlessKnown(doubts.getFirst()), MoveObstacles.mayStay(node.id(), doubts));
        }
        boolean areRecoverable = staying.stream()
                .allMatch(obstacle -> obstacle.vm()
                        .flatMap(view::vm)
                        .filter(vm -> protections.of(vm) == Protection.REPLICA)
                        .isPresent());
        return Outlook.not(
                areRecoverable ? Finding.RECOVERABLE_VMS_STAY : Finding.HOSTS_LACK,
                Obstacles.vmsStay(node.id(), staying));
    }

    private static List<Obstacle> immovable(ClusterView view, NodeId node) {
        Stream<VmSpec> notLive =
                wanted(view, node).stream().map(VmRecord::spec).filter(vm -> !vm.leavesLive() && !vm.isWatched());
        return Stream.concat(OtherVms.left(view, node).stream(), notLive.map(Obstacles::notLive))
                .toList();
    }
}
