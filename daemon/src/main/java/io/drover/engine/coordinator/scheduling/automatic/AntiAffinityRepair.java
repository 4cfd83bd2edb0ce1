package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.placement.Choice;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.PlanChecker;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.Racks;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Live-migrates a VM away from those that an unenforced rule keeps it from, if a failover has brought them together. A
 * placement that a person chose is left alone. The move ends that state, so each failover leads to at most one.
 */
public final class AntiAffinityRepair {
    private AntiAffinityRepair() {}

    public static void advance(Round round) {
        for (AffinityRule rule : round.view().settings().rules()) {
            if (!rule.enforced() && rule.kind() == AffinityRule.Kind.SEPARATE) {
                rule.vms().stream()
                        .flatMap(vm -> round.vm(vm).stream())
                        .filter(VmRecord::isFailedOver)
                        .toList()
                        .forEach(vm -> consider(round, rule, vm));
            }
        }
    }

    private static void consider(Round round, AffinityRule rule, VmRecord vm) {
        if (!(vm.phase() instanceof Phase.Placed placed)
                || !hasPartnerAt(round, rule, vm, placed.owner())
                || !mayMove(round, rule, vm)) {
            return;
        }
        Set<NodeId> barred = AutoMoves.barred(round, vm);
        List<Host> hosts = round.hosts().stream()
                .map(host -> suits(round, vm, host.id()) ? host : host.full())
                .toList();
        if (Destinations.toMove(round, hosts, vm, placed.owner(), barred, Optional.empty())
                instanceof Choice.Chosen chosen) {
            List<PlanChecker.Move> moves = List.of(new PlanChecker.Move(vm.spec(), placed.owner(), chosen.target()));
            if (SpareCapacity.allows(round, moves)) {
                AutoMoves.begin(round, moves, EventKind.MIGRATION, "a failover has broken the rule " + rule.name());
            }
        }
    }

    /** The VMs of one rule move one at a time, so that they do not meet again. */
    private static boolean mayMove(Round round, AffinityRule rule, VmRecord vm) {
        return round.isEnabled()
                && !NodeStates.isGathering(round.view())
                && !round.affinity().isGrouped(vm.id())
                && AutoMoves.isSteady(round, vm)
                && rule.vms().stream()
                        .allMatch(member -> round.operationOn(member).isEmpty())
                && !AutoMoves.rest(round, rule.vms())
                && !RuleRepair.mayInvolve(round, vm.id());
    }

    /** Returns whether a host is fit to return to, and the VM would break none of its rules there. */
    private static boolean suits(Round round, VmRecord vm, NodeId node) {
        return Failback.isInviting(round, round.view().node(node).orElseThrow())
                && round.view().settings().rules().stream()
                        .filter(rule -> rule.vms().contains(vm.id()))
                        .allMatch(rule -> rule.kind() == AffinityRule.Kind.SEPARATE
                                ? !hasPartnerAt(round, rule, vm, node)
                                : hasPartnerAt(round, rule, vm, node)
                                        || !hasPartnerAt(
                                                round,
                                                rule,
                                                vm,
                                                vm.phase().node().orElseThrow()));
    }

    private static boolean hasPartnerAt(Round round, AffinityRule rule, VmRecord vm, NodeId node) {
        Racks racks = round.view().settings().placement().racks();
        return rule.vms().stream()
                .filter(other -> !other.equals(vm.id()))
                .flatMap(other -> round.vm(other).stream())
                .flatMap(other -> other.phase().nodes().stream())
                .anyMatch(host -> racks.place(rule.scope(), host).equals(racks.place(rule.scope(), node)));
    }
}
