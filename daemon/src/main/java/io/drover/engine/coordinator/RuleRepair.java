package io.drover.engine.coordinator;

import io.drover.engine.placement.Affinity;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.Repair;
import io.drover.model.AffinityRule;
import io.drover.model.DesiredState;
import io.drover.model.NodeId;
import io.drover.model.Phase;
import io.drover.model.Priority;
import io.drover.model.Topic;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Brings VMs that run against an enforced rule, or on a node that may not own them, back in line by live moves. Each round
 * looks anew; of VMs that rules link with each other only one set moves at a time, so that the next look sees what came
 * of it. Nothing is ever stopped for a rule.
 */
final class RuleRepair {
    private RuleRepair() {}

    /** Begins the next moves. */
    static void advance(Draft draft) {
        if (NodeStates.isSettling(draft.view()) || !draft.isArmed()) {
            return;
        }
        Set<VmId> concerned = concerned(draft);
        if (concerned.isEmpty()) {
            return;
        }
        for (SortedSet<VmId> component : Repair.components(linked(draft, concerned), draft.affinity())) {
            if (component.stream().anyMatch(concerned::contains)) {
                repair(draft, draft.hosts(), component);
            }
        }
    }

    /** VMs with which something is wrong; found without the work of describing all hosts, for mostly there are none. */
    private static Set<VmId> concerned(Draft draft) {
        Set<VmId> found = new HashSet<>();
        for (VmRecord vm : draft.vms().misplaced()) {
            if (vm.phase() instanceof Phase.Placed placed
                    && !vm.spec().mayRunOn(placed.owner())
                    && vm.desired() == DesiredState.RUNNING) {
                found.add(vm.id());
            }
        }
        if (draft.affinity().isFree()) {
            return found;
        }
        for (VmRecord vm : draft.vms().unsettled()) {
            boolean isNamed = draft.affinity().isGrouped(vm.id())
                    || draft.affinity().separated().contains(vm.id());
            if (isNamed && waits(draft, vm)) {
                found.add(vm.id());
            }
        }
        for (AffinityRule rule : draft.view().settings().rules()) {
            if (rule.enforced() && rule.kind() == AffinityRule.Kind.SEPARATE) {
                byNode(draft, rule.vms()).stream()
                        .filter(near -> near.size() > 1)
                        .forEach(found::addAll);
            }
        }
        for (Set<VmId> group : draft.affinity().groups()) {
            Collection<List<VmId>> parts = byNode(draft, group);
            if (parts.size() > 1) {
                parts.forEach(found::addAll);
            }
        }
        return found;
    }

    private static Set<VmId> named(Affinity affinity) {
        Set<VmId> named = new TreeSet<>(affinity.separated());
        affinity.groups().forEach(named::addAll);
        return named;
    }

    /** Groups VMs by the node that they are on or move to. */
    private static Collection<List<VmId>> byNode(Draft draft, Collection<VmId> vms) {
        Map<NodeId, List<VmId>> found = new HashMap<>();
        for (VmId vm : vms) {
            draft.vm(vm)
                    .flatMap(RuleRepair::destination)
                    .ifPresent(node -> found.computeIfAbsent(node, unused -> new ArrayList<>())
                            .add(vm));
        }
        return found.values();
    }

    private static Optional<NodeId> destination(VmRecord vm) {
        if (vm.phase() instanceof Phase.Migrating migrating) {
            return Optional.of(migrating.target());
        }
        return vm.phase() instanceof Phase.Stopped
                ? Optional.empty()
                : vm.phase().node();
    }

    private static boolean waits(Draft draft, VmRecord vm) {
        return vm.phase() instanceof Phase.Stopped
                && Starts.startsByItself(draft, vm)
                && Homecoming.awaited(draft, vm).isEmpty();
    }

    /** Returns the VMs that run or wait, among the given ones and those that rules name. */
    private static Collection<VmId> linked(Draft draft, Set<VmId> given) {
        Set<VmId> found = named(draft.affinity());
        found.addAll(given);
        found.removeIf(name -> draft.vm(name)
                .filter(vm -> !(vm.phase() instanceof Phase.Stopped) || waits(draft, vm))
                .isEmpty());
        return found;
    }

    private static void repair(Draft draft, List<Host> hosts, SortedSet<VmId> component) {
        List<Repair.Step> steps = steps(draft, hosts, component);
        if (!steps.isEmpty() && !AutoMoves.rest(draft, component)) {
            AutoMoves.begin(draft, steps.get(0).moves(), Topic.MIGRATION, "the rules of the cluster want it so");
        }
    }

    /** The moves that would help; none while any of the VMs is on its way or in hand. */
    private static List<Repair.Step> steps(Draft draft, List<Host> hosts, SortedSet<VmId> component) {
        List<Repair.Piece> pieces = new ArrayList<>();
        for (VmId name : component) {
            VmRecord vm = draft.vm(name).orElseThrow();
            boolean settles = vm.phase() instanceof Phase.Migrating || vm.phase() instanceof Phase.Assigned;
            if (settles || (!waits(draft, vm) && draft.inHand(name).isPresent())) {
                return List.of();
            }
            pieces.add(new Repair.Piece(
                    vm.spec(), destination(vm), AutoMoves.isSteady(draft, vm), AutoMoves.barred(draft, vm)));
        }
        List<Repair.Step> steps = Repair.find(hosts, pieces, draft.affinity()).steps();
        if (!steps.isEmpty() || pieces.stream().allMatch(piece -> piece.barred().isEmpty())) {
            return steps;
        }
        // If there is no other way, a node that refused one of them is asked again.
        List<Repair.Piece> anywhere = pieces.stream()
                .map(piece -> new Repair.Piece(piece.vm(), piece.at(), piece.movable(), Set.of()))
                .toList();
        return Repair.find(hosts, anywhere, draft.affinity()).steps();
    }

    /** Whether VMs that rules link with one that finds no node would move for it. */
    static boolean makesRoom(ClusterView view, VmRecord vm) {
        Draft draft = new Draft(view);
        // Whatever its priority, somebody asks for it now.
        draft.put(vm.withSpec(vm.spec().withPriority(Priority.MEDIUM)));
        return draft.isArmed() && !NodeStates.isSettling(view) && hasAnswer(draft, draft.hosts(), Set.of(vm.id()));
    }

    /** Whether anything can be done for VMs that one rule names. */
    static boolean hasAnswer(Draft draft, List<Host> hosts, Set<VmId> named) {
        return Repair.components(linked(draft, named), draft.affinity()).stream()
                .filter(component -> component.stream().anyMatch(named::contains))
                .anyMatch(component -> !steps(draft, hosts, component).isEmpty());
    }
}
