package io.drover.api;

import io.drover.coordination.codec.Enums;
import io.drover.coordination.codec.VmCodec;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.Care;
import io.drover.model.ErrorKind;
import io.drover.model.NodeId;
import io.drover.model.NodeReport;
import io.drover.model.Obstacle;
import io.drover.model.RequestError;
import io.drover.model.RequestException;
import io.drover.model.Tie;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.model.VmSpec;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.model.text.Printable;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.Manager;
import java.util.ArrayList;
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
                        "drover node list")))));
    }

    /** Completes the hosts' lists, and sorts them by node and name. */
    public static List<DiscoveredVm> judged(ClusterView view, List<DiscoveredVm> found) {
        Map<String, VmId> byIdentifier = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        view.vms().values().forEach(vm -> byIdentifier.put(vm.spec().hypervisorId(), vm.id()));
        byIdentifier.remove("");
        return found.stream()
                .map(vm -> judged(view, vm, Optional.ofNullable(byIdentifier.get(vm.getHypervisorId()))))
                .sorted(Comparator.comparing(DiscoveredVm::getNode).thenComparing(DiscoveredVm::getName))
                .toList();
    }

    /** Takes the clustered VM that has the same identifier, if there is one. */
    private static DiscoveredVm judged(ClusterView view, DiscoveredVm vm, Optional<VmId> twin) {
        DiscoveredVm.Builder next = vm.toBuilder();
        VmId id;
        try {
            id = new VmId(vm.getName());
        } catch (IllegalArgumentException e) {
            return next.setObstacle("Drover does not take this " + e.getMessage())
                    .build();
        }
        if (vm.getManager() == Manager.MANAGER_REPLICATION) {
            return next.setObstacle("it is a replica").build();
        }
        if (twin.filter(other -> !other.equals(id)).isPresent()) {
            return next.setObstacle("it has the GUID of " + twin.get() + ", which is in the cluster")
                    .build();
        }
        Optional<VmSpec> known = view.vm(id).map(VmRecord::spec);
        if (known.isPresent() && !known.get().mayBe(vm.getHypervisorId())) {
            return next.setObstacle("another VM of this name is in the cluster").build();
        }
        if (known.isPresent() && isCopy(view, id, vm)) {
            return next.setObstacle("it is another copy of a VM that is in the cluster")
                    .build();
        }
        if (known.isEmpty() && !vm.getHypervisorId().isEmpty() && !vm.hasTraits()) {
            return next.setObstacle("its host cannot read its definition").build();
        }
        known.ifPresent(spec -> {
            next.setClustered(true);
            next.setMemory(vm.getMemory() == 0 ? spec.memory() : vm.getMemory());
            next.setCpus(vm.getCpus() == 0 ? spec.cpus() : vm.getCpus());
            next.setManager(vm.getManager() == Manager.MANAGER_HOST ? Manager.MANAGER_DROVER : vm.getManager());
        });
        VmSpec spec = VmCodec.fromProto(described(
                vm, VmCodec.toProto(VmSpec.of(id, next.getMemory() == 0 ? Long.MAX_VALUE : next.getMemory()))));
        Optional<String> obstacle = spec.traits().pin().map(Tie::text).or(() -> noOtherHost(view, spec, vm.getNode()));
        Care best = spec.traits().bestCare().atMost(obstacle.isPresent() ? Care.MOVED : Care.PROTECTED);
        return next.setBestCare(Enums.CARE.toProto(best))
                .setObstacle(obstacle.orElse(""))
                .build();
    }

    private static boolean isCopy(ClusterView view, VmId id, DiscoveredVm vm) {
        return view.node(new NodeId(vm.getNode()))
                .flatMap(NodeView::report)
                .filter(report -> report.abilities().host().copies().contains(id))
                .isPresent();
    }

    /** Returns why none of the other hosts could start a VM. Hosts that are away, or yet to come, may be able to. */
    private static Optional<String> noOtherHost(ClusterView view, VmSpec vm, String own) {
        List<String> lacks = new ArrayList<>();
        for (NodeView node : view.nodes().values()) {
            if (!node.id().value().equals(own) && !node.record().witness()) {
                Optional<String> lack = node.report().flatMap(report -> lack(report, vm));
                if (lack.isEmpty()) {
                    return Optional.empty();
                }
                lacks.add(node.id() + " " + lack.get());
            }
        }
        return lacks.stream().findFirst().map(first -> "no other host could start it: " + first);
    }

    private static Optional<String> lack(NodeReport host, VmSpec vm) {
        return vm.networks().stream()
                .filter(network -> !host.resources().networks().contains(network))
                .map(network -> "has no virtual switch '" + network + "'")
                .findFirst()
                .or(() -> host.abilities().host().lack(vm.atRest()).map(Obstacle::why));
    }

    /**
     * Returns a specification with what a host says about the VM. On QEMU, whoever gives the memory defines it anew.
     */
    static io.drover.proto.v1.VmSpec described(DiscoveredVm vm, io.drover.proto.v1.VmSpec asked) {
        io.drover.proto.v1.VmSpec.Builder spec = asked.toBuilder().setName(vm.getName());
        if (!vm.hasTraits() && (asked.getMemory() > 0 || !vm.hasDefinedAs())) {
            return spec.setMemory(asked.getMemory() == 0 ? vm.getMemory() : asked.getMemory())
                    .setCpus(Math.max(1, asked.getCpus()))
                    .build();
        }
        spec.setMemory(vm.getMemory())
                .setCpus(vm.getCpus())
                .clearDisks()
                .addAllDisks(vm.getDisksList())
                .clearNetworks()
                .addAllNetworks(vm.getNetworksList())
                .setBootImage(vm.getDefinedAs().getBootImage())
                .clearMachine();
        if (vm.getDefinedAs().hasMachine()) {
            spec.setMachine(vm.getDefinedAs().getMachine());
        }
        if (vm.hasTraits()) {
            spec.setHypervisorId(vm.getHypervisorId())
                    .setDefinition(vm.getDefinition())
                    .setTraits(vm.getTraits());
        }
        return spec.build();
    }
}
