package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostSuitability;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.RoleRemoval;
import io.drover.model.windows.WindowsRole;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Decides whether a role may be adopted from a Windows cluster: only if its group holds nothing but the VM, and
 * Drover is known to be able to fail the VM over. Pure.
 */
public final class RoleAdoption {
    private RoleAdoption() {}

    /**
     * Returns why the role has to stay. A request for a lower protection level waives the failover check.
     *
     * @param keepsQuorum whether the cluster could still decide without the VM's host
     */
    public static Optional<RequestError> refusal(
            ClusterView view,
            Adoption.AdoptRole plan,
            Discovery found,
            WindowsRole.Owners owners,
            boolean keepsQuorum) {
        VmSpec vm = plan.add().request().spec();
        RoleRemoval removal = RoleRemoval.of(plan.role().name(), owners.resources());
        if (removal instanceof RoleRemoval.Refused refused) {
            return refused(vm, refused.why(), Remedy.of(refused.remedy()));
        }
        if (!vm.mayBe(((RoleRemoval.Allowed) removal).hypervisorId())) {
            return refused(
                    vm,
                    "the role '" + plan.role().name() + "' now contains a different VM",
                    Remedy.of(ActionKind.DISCOVER_VMS));
        }
        List<String> heirs = owners.possible().stream()
                .filter(computer -> !computer.equalsIgnoreCase(vm.traits().host()))
                .toList();
        if (vm.protectionLevel() != ProtectionLevel.PROTECTED || heirs.isEmpty()) {
            return Optional.empty();
        }
        VmSpec freed = vm.withTraits(vm.traits()
                .withMobilityLimits(vm.traits().mobilityLimits().stream()
                        .filter(mobilityLimit -> mobilityLimit != MobilityLimit.ROLE)
                        .toList()));
        return freed.traits()
                .pin()
                .map(MobilityLimit::text)
                .or(() -> noHeir(view, freed, heirs, found))
                .or(() -> noFailovers(view, plan.node(), keepsQuorum))
                .flatMap(why -> refused(
                        vm,
                        "its Windows cluster fails it over, and Drover would not: " + why,
                        Remedy.of("fix that first"),
                        Remedy.of(
                                "to adopt it as migration only, add",
                                Action.repeat(ActionOption.PROTECTION, "migration-only"))));
    }

    private static Optional<String> noHeir(ClusterView view, VmSpec vm, List<String> heirs, Discovery found) {
        List<Optional<String>> lacks = heirs.stream()
                .map(computer -> Optional.ofNullable(found.computers().get(computer.toUpperCase(Locale.ROOT)))
                        .flatMap(view::node)
                        .flatMap(NodeView::report)
                        .map(report -> HostSuitability.lack(report, vm))
                        .orElse(Optional.of("has no agent that answers"))
                        .map(lack -> computer + " " + lack))
                .toList();
        return lacks.stream().allMatch(Optional::isPresent)
                ? lacks.get(0).map(first -> "none of its other owners could start it: " + first)
                : Optional.empty();
    }

    private static Optional<String> noFailovers(ClusterView view, NodeId host, boolean keepsQuorum) {
        if (!new Round(view).isEnabled()) {
            return Optional.of(Obstacles.suspended().why());
        }
        return keepsQuorum
                ? Optional.empty()
                : Optional.of(Obstacles.noQuorum(host).why());
    }

    private static Optional<RequestError> refused(VmSpec vm, String why, Remedy best, Remedy... others) {
        return Optional.of(RequestError.of(ErrorKind.REFUSED, "VM '" + vm.id() + "' is not added", why, best, others));
    }
}
