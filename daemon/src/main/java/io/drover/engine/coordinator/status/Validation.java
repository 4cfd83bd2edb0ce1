package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.SpareRoom;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.scheduling.targets.StartWishes;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FailureHistory;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.placement.Choice;
import io.drover.engine.placement.WhatIf;
import io.drover.model.DesiredState;
import io.drover.model.NodeId;
import io.drover.model.Phase;
import io.drover.model.Tie;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.model.VmSpec;
import io.drover.model.text.Summaries;
import io.drover.model.text.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Says for each VM whether it would run again if its host died now, and for each host whether it could be drained. It
 * goes by the records and reports alone, and moves no VM aside, as {@code drover capacity} does not.
 *
 * @param failovers for each VM that is placed on a host and should go on running
 * @param drains for each node but the witnesses
 */
public record Validation(Map<VmId, Outlook> failovers, Map<NodeId, Outlook> drains) {
    public static final Validation NONE = new Validation(Map.of(), Map.of());

    /** What stands in the way. */
    public enum Obstacle {
        NONE,
        /** The VM's own settings say so. */
        WANTED,
        /** The size of the cluster, its rules or its state, which an operator knows of. */
        KNOWN,
        /** Room, storage, a switch or something else that the other hosts lack. */
        LACK
    }

    /**
     * One answer.
     *
     * @param target where a VM would go
     * @param why empty if there is no obstacle
     */
    public record Outlook(Obstacle obstacle, Optional<NodeId> target, String why) {
        private static Outlook not(Obstacle obstacle, String why) {
            return new Outlook(obstacle, Optional.empty(), why);
        }

        public boolean isPossible() {
            return obstacle == Obstacle.NONE;
        }
    }

    public Validation {
        failovers = Map.copyOf(failovers);
        drains = Map.copyOf(drains);
    }

    /** Plans two losses for each host, which takes a few tenths of a second in the largest cluster. */
    public static Validation of(ClusterView view) {
        Round round = new Round(view);
        WhatIf losses = SpareRoom.failovers(round);
        WhatIf moves = new WhatIf(round.hosts(), round.affinity(), node -> leaving(view, node), 0);
        Map<VmId, Outlook> failovers = new HashMap<>();
        Map<NodeId, Outlook> drains = new HashMap<>();
        for (NodeView node : view.nodes().values()) {
            if (!node.record().witness()) {
                failovers.putAll(failovers(round, node.id(), losses.fatesOn(node.id())));
                drains.put(node.id(), drain(view, node, moves));
            }
        }
        return new Validation(failovers, drains);
    }

    private static Map<VmId, Outlook> failovers(Round round, NodeId node, Map<VmId, WhatIf.Fate> fates) {
        Optional<Outlook> ofHost = obstacleOfHost(round, node);
        List<VmRecord> vms = wanted(round.view(), node);
        Map<VmId, Outlook> alone = new HashMap<>();
        for (VmRecord vm : vms) {
            alone.put(
                    vm.id(),
                    obstacleOfVm(round.view(), vm)
                            .or(() -> waitingPartner(round, vm))
                            .or(() -> ofHost)
                            .orElseGet(() -> afterLoss(Objects.requireNonNull(fates.get(vm.id())))));
        }
        Map<VmId, Outlook> outlooks = new HashMap<>(alone);
        vms.stream()
                .filter(vm -> !vm.spec().startAfter().isEmpty()
                        && Objects.requireNonNull(alone.get(vm.id())).isPossible())
                .forEach(vm -> heldBack(round, vm, alone).ifPresent(outlook -> outlooks.put(vm.id(), outlook)));
        return outlooks;
    }

    private static List<VmRecord> wanted(ClusterView view, NodeId node) {
        return view.vms().placedOn(node).stream()
                .filter(vm ->
                        vm.desired() == DesiredState.RUNNING && vm.stopRequest().isEmpty())
                .toList();
    }

    private static Optional<Outlook> obstacleOfHost(Round round, NodeId node) {
        if (!round.isArmed()) {
            return Optional.of(Outlook.not(Obstacle.KNOWN, "the cluster is disarmed"));
        }
        return QuorumView.survives(round.view(), Set.of(node))
                ? Optional.empty()
                : Optional.of(Outlook.not(Obstacle.KNOWN, "no quorum would be left without " + node));
    }

    private static Optional<Outlook> obstacleOfVm(ClusterView view, VmRecord vm) {
        VmSpec spec = vm.spec();
        if (!spec.isProtected()) {
            return Optional.of(Outlook.not(
                    Obstacle.WANTED,
                    spec.traits().pin().map(Tie::text).orElse("its care is " + Words.of(spec.care()))));
        } else if (!spec.failsOver()) {
            return Optional.of(Outlook.not(Obstacle.WANTED, "its priority says that it is not started by itself"));
        } else if (spec.isUnleased()) {
            return Optional.of(Outlook.not(Obstacle.KNOWN, "its host's lease does not cover it yet"));
        }
        return vm.failed() || FailureHistory.areTooMany(vm, view)
                ? Optional.of(Outlook.not(Obstacle.KNOWN, "it has used up its restarts"))
                : Optional.empty();
    }

    /** The loss may let that partner start first, on a host without room for both. */
    private static Optional<Outlook> waitingPartner(Round round, VmRecord vm) {
        return round.affinity().group(vm.id()).stream()
                .flatMap(name -> round.vm(name).stream())
                .filter(other -> other.phase() instanceof Phase.Stopped && StartWishes.startsByItself(round, other))
                .findFirst()
                .map(other ->
                        Outlook.not(Obstacle.KNOWN, "a rule keeps it with " + other.id() + ", which has no host"));
    }

    private static Outlook afterLoss(WhatIf.Fate fate) {
        return fate.rival()
                .map(other -> Outlook.not(Obstacle.LACK, "its room may go to " + other + ", whose priority is higher"))
                .orElseGet(() -> placed(fate));
    }

    private static Outlook placed(WhatIf.Fate fate) {
        if (fate.choice() instanceof Choice.Nowhere nowhere) {
            return Outlook.not(fate.isBound() ? Obstacle.KNOWN : Obstacle.LACK, nowhere.text());
        }
        return new Outlook(Obstacle.NONE, Optional.of(((Choice.Chosen) fate.choice()).target()), "");
    }

    /** A VM waits for one that it starts after, if that is waiting already or would be left without a host. */
    private static Optional<Outlook> heldBack(Round round, VmRecord vm, Map<VmId, Outlook> neighbours) {
        return StartOrder.dependencies(round.view(), vm.spec()).stream()
                .sorted()
                .flatMap(name -> round.vm(name).stream())
                .filter(other -> other.phase() instanceof Phase.Stopped
                        ? StartWishes.startsByItself(round, other)
                        : other.spec().failsOver()
                                && neighbours.containsKey(other.id())
                                && !neighbours.get(other.id()).isPossible())
                .findFirst()
                .map(other -> Outlook.not(Obstacle.KNOWN, "it starts after " + other.id() + ", which would not run"));
    }

    private static List<VmSpec> leaving(ClusterView view, NodeId node) {
        return wanted(view, node).stream()
                .map(VmRecord::spec)
                .filter(VmSpec::leavesLive)
                .map(VmSpec::carryingFiles)
                .toList();
    }

    private static Outlook drain(ClusterView view, NodeView node, WhatIf moves) {
        List<VmRecord> vms = wanted(view, node.id());
        if (!vms.isEmpty() && !NodeStates.isHeard(node, view.now())) {
            return Outlook.not(Obstacle.KNOWN, "it is out of contact");
        }
        Map<VmId, WhatIf.Fate> fates = moves.fatesOn(node.id());
        Map<String, List<VmId>> staying = new LinkedHashMap<>(OtherVms.left(view, node.id()));
        staying.values().removeIf(List::isEmpty);
        for (VmRecord vm : vms) {
            WhatIf.Fate fate = fates.get(vm.id());
            String why = fate == null ? vm.spec().whyNotLive() : placed(fate).why();
            if (!why.isEmpty() && !vm.spec().isWatched()) {
                staying.computeIfAbsent(why, unused -> new ArrayList<>()).add(vm.id());
            }
        }
        List<String> reasons = staying.entrySet().stream()
                .limit(Summaries.NAMES_LISTED)
                .map(reason -> Summaries.names(reason.getValue()) + " would stay: " + reason.getKey())
                .toList();
        return reasons.isEmpty()
                ? new Outlook(Obstacle.NONE, Optional.empty(), "")
                : Outlook.not(Obstacle.LACK, String.join("; ", reasons));
    }
}
