package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.requests.Discovery.Copy;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostSuitability;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.FoundVm;
import io.drover.model.report.HostedVm;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.model.text.Printable;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.ScratchNames;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Judges what the hosts have against the cluster's records: who manages each VM, and how much care it can get. Pure.
 */
public final class Discoveries {
    private Discoveries() {}

    /**
     * Returns the nodes to ask: the one that is named, or all if the name is empty.
     *
     * @throws RequestException if there is no such node
     */
    public static List<NodeId> hosts(ClusterView view, String name) {
        List<String> names = view.nodes().values().stream()
                .filter(node -> !node.record().witness() && node.record().incarnation() > 0)
                .map(node -> node.id().value())
                .toList();
        if (name.isEmpty()) {
            return names.stream().map(NodeId::new).toList();
        }
        return List.of(new NodeId(NameMatch.ofNode(name, names)
                .orElseThrow(() -> new RequestException(RequestError.of(
                        ErrorKind.USAGE,
                        "unknown node '" + Printable.line(name) + "'",
                        "no node of that name runs VMs" + NearMiss.hint(name, names),
                        Remedy.of(ActionKind.LIST_NODES))))));
    }

    /** Judges the hosts' VMs, and sorts them by node and name. */
    public static List<Copy> judged(ClusterView view, List<FoundVm> found) {
        Map<String, VmSpec> byIdentifier = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        view.vms().values().forEach(vm -> byIdentifier.put(vm.spec().hypervisorId(), vm.spec()));
        byIdentifier.remove("");
        return found.stream()
                .map(each -> judged(
                        view,
                        each,
                        Optional.ofNullable(byIdentifier.get(each.vm().hypervisorId()))))
                .sorted(Comparator.comparing((Copy copy) -> copy.node().value()).thenComparing(Copy::name))
                .toList();
    }

    /** Takes the clustered VM that has the same identifier, if there is one. */
    private static Copy judged(ClusterView view, FoundVm found, Optional<VmSpec> twin) {
        HostedVm vm = found.vm();
        Optional<VmSpec> known = twin.or(
                () -> view.vm(VmId.of(vm.name())).map(VmRecord::spec).filter(spec -> spec.mayBe(vm.hypervisorId())));
        VmId id = known.map(VmSpec::id).orElseGet(() -> freeName(view, vm));
        Optional<String> obstacle = vm.isReplica()
                ? Optional.of("it is a replica")
                : known.map(spec -> whyNotTheVm(view, found, spec)).orElseGet(() -> whyNotNew(vm));
        return obstacle.map(why -> new Copy(found, id, false, Optional.empty(), why))
                .orElseGet(() -> withBestProtectionLevel(view, found, id, known));
    }

    /** Only a guest with an identifier can have another name in the cluster than on its host. */
    private static VmId freeName(ClusterView view, HostedVm vm) {
        VmId own = VmId.of(vm.shownName());
        return vm.hypervisorId().isEmpty() || VmAdditions.namesake(view, own).isEmpty()
                ? own
                : own.qualifiedBy(vm.hypervisorId());
    }

    private static Optional<String> whyNotNew(HostedVm vm) {
        if (ScratchNames.isVm(vm.shownName())) {
            return Optional.of("it is the test VM of a test failover");
        }
        return vm.hypervisorId().isEmpty() || vm.traits().isKnown()
                ? Optional.empty()
                : Optional.of("its host cannot read its configuration");
    }

    private static Optional<String> whyNotTheVm(ClusterView view, FoundVm found, VmSpec known) {
        HostedVm vm = found.vm();
        // Its agent has not compared it with the record yet.
        if (!vm.name().equals(known.id().value())
                && (known.definition().isEmpty() || !known.definition().equalsIgnoreCase(vm.definition()))) {
            return Optional.of("it has the GUID of " + known.id() + ", which is in the cluster");
        }
        return view.node(found.node())
                .flatMap(NodeView::report)
                .filter(report -> report.abilities().host().copies().contains(known.id()))
                .map(report -> "it is another copy of a VM that is in the cluster");
    }

    private static Copy withBestProtectionLevel(ClusterView view, FoundVm found, VmId id, Optional<VmSpec> known) {
        HostedVm vm = found.vm();
        HostedVm sized = known.map(spec -> vm.withMemory(vm.memory() == 0 ? spec.memory() : vm.memory())
                        .withCpus(vm.cpus() == 0 ? spec.cpus() : vm.cpus()))
                .orElse(vm);
        VmSpec spec = found.completing(VmSpec.of(id, sized.memory() == 0 ? Long.MAX_VALUE : sized.memory()));
        Optional<String> obstacle = spec.traits()
                .pin()
                .map(MobilityLimit::text)
                .or(() -> HostSuitability.noOtherHost(view, spec, found.node()));
        ProtectionLevel best = spec.traits()
                .bestProtectionLevel()
                .atMost(obstacle.isPresent() ? ProtectionLevel.MOVED : ProtectionLevel.PROTECTED);
        return new Copy(
                new FoundVm(found.node(), sized, found.definedAs()),
                id,
                known.filter(recorded -> !recorded.isDiscovered()).isPresent(),
                Optional.of(best),
                obstacle.orElse(""));
    }
}
