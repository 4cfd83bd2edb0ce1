package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.model.text.Summaries;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives the names in a request the cluster's spelling; see {@link NameMatch}. A name that fits nothing stays as it is,
 * to be refused or noted by whoever decides the request.
 */
public final class References {
    /** A domain is not ignored where the wrong node would cost VMs: hv1.other.example may be another host than hv1. */
    private static final Set<Class<? extends Request>> WITH_DOMAIN = Set.of(
            Request.KeepVm.class, Request.FailOverReplicas.class, Request.Fence.class, Request.ConfirmDead.class);

    private References() {}

    /**
     * Returns the request with its nodes and VMs resolved. It goes by the types of the request's components, so that no
     * request can be forgotten. Settings and rules are resolved where they are parsed.
     */
    public static Request resolve(ClusterView view, Request request) {
        UnaryOperator<NodeId> nodes =
                WITH_DOMAIN.contains(request.getClass()) ? name -> nodeInAnyCase(view, name) : name -> node(view, name);
        RecordComponent[] components = request.getClass().getRecordComponents();
        Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Object[] values = new Object[components.length];
        try {
            for (int i = 0; i < values.length; i++) {
                values[i] = resolve(view, components[i].getAccessor().invoke(request), nodes);
            }
            return request.getClass().getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot copy " + request, e);
        }
    }

    private static Object resolve(ClusterView view, Object value, UnaryOperator<NodeId> nodes) {
        return switch (value) {
            case NodeId name -> nodes.apply(name);
            case VmId name -> vm(view, name);
            case VmSpec spec -> spec(view, spec);
            case Optional<?> optional -> optional.map(present -> resolve(view, present, nodes));
            case List<?> list ->
                list.stream().allMatch(VmId.class::isInstance)
                        ? vms(view, list.stream().map(VmId.class::cast).toList())
                        : list.stream().map(each -> resolve(view, each, nodes)).toList();
            default -> value;
        };
    }

    /** Returns the clustered VM that a name refers to, or else the name. */
    public static VmId vm(ClusterView view, VmId typed) {
        return vms(view, List.of(typed)).get(0);
    }

    /** Resolves many names in one pass over the cluster's VMs. */
    static List<VmId> vms(ClusterView view, List<VmId> typed) {
        if (view.vms().keySet().containsAll(typed)) {
            return typed;
        }
        Map<String, List<String>> byFold = vmNames(view).stream().collect(Collectors.groupingBy(NameMatch::fold));
        return typed.stream()
                .map(name -> NameMatch.of(name.value(), byFold.getOrDefault(NameMatch.fold(name.value()), List.of()))
                        .filter(found -> !view.isUnreadable(name))
                        .map(VmId::new)
                        .orElse(name))
                .toList();
    }

    private static NodeId node(ClusterView view, NodeId typed) {
        return node(view, typed, NameMatch::ofNode);
    }

    private static NodeId nodeInAnyCase(ClusterView view, NodeId typed) {
        return node(view, typed, NameMatch::of);
    }

    private static NodeId node(
            ClusterView view, NodeId typed, BiFunction<String, List<String>, Optional<String>> match) {
        return view.nodes().containsKey(typed) || view.isUnreadable(typed)
                ? typed
                : match.apply(typed.value(), nodeNames(view)).map(NodeId::new).orElse(typed);
    }

    /** Resolves a list of owners. Two spellings of one node become one entry. */
    static List<NodeId> owners(ClusterView view, List<NodeId> typed) {
        return typed.stream().map(name -> node(view, name)).distinct().toList();
    }

    private static VmSpec spec(ClusterView view, VmSpec spec) {
        return VmSpecBuilder.builder(spec)
                .id(guest(view, spec.id()))
                .preferredOwners(owners(view, spec.preferredOwners()))
                .possibleOwners(owners(view, spec.possibleOwners()))
                .build();
    }

    /** A guest that is put into the cluster keeps its host's spelling. Under another, it would be started twice. */
    private static VmId guest(ClusterView view, VmId typed) {
        if (view.vms().containsKey(typed)
                || view.nodes().values().stream()
                        .anyMatch(node -> node.guest(typed).isPresent())) {
            return typed;
        }
        Set<String> unmanaged = view.nodes().values().stream()
                .flatMap(node -> Stream.concat(
                        view.vms().node(node.id()).unplaced().stream(), node.record().unmanaged().vms().stream()))
                .filter(guest -> !view.vms().containsKey(guest))
                .map(VmId::value)
                .collect(Collectors.toSet());
        return NameMatch.of(typed.value(), unmanaged).map(VmId::new).orElse(typed);
    }

    /** Warns of owners that are not in the cluster. They are allowed, because a node may join later. */
    static List<Reason> ownerWarnings(ClusterView view, VmSpec spec) {
        List<String> texts = new ArrayList<>();
        Stream.concat(spec.possibleOwners().stream(), spec.preferredOwners().stream())
                .distinct()
                .filter(owner -> !view.nodes().containsKey(owner))
                .forEach(owner -> texts.add("names the owner '" + owner + "', which is not in the cluster"
                        + NearMiss.hint(owner.value(), nodeNames(view))));
        if (!texts.isEmpty() && view.nodes().keySet().stream().noneMatch(spec::mayRunOn)) {
            texts.add("cannot start or fail over until one of its possible owners joins");
        }
        return texts.stream()
                .map(text -> Reason.of(Severity.WARNING, EventKind.VM, spec.id(), text))
                .toList();
    }

    static List<String> nodeNames(ClusterView view) {
        return view.nodes().keySet().stream().map(NodeId::value).toList();
    }

    static List<String> vmNames(ClusterView view) {
        return view.vms().keySet().stream().map(VmId::value).toList();
    }

    /** Returns the refusal for a name that refers to no VM, with the nearest name. */
    public static RequestError noSuchVm(ClusterView view, String name) {
        return RequestError.of(
                        ErrorKind.USAGE,
                        "there is no VM '" + name + "'",
                        view.vms().isEmpty()
                                ? "the cluster has no VMs"
                                : "the cluster has "
                                        + Summaries.count(view.vms().size(), "VM") + ", but none of that name"
                                        + NearMiss.hint(name, vmNames(view)),
                        Remedy.of(ActionKind.LIST_VMS))
                .coded(RefusalCode.NO_SUCH_VM);
    }

    /** Returns the VM that an operator means by a name. */
    public static Optional<VmRecord> named(ClusterView view, String name) {
        try {
            return view.vm(vm(view, new VmId(name)));
        } catch (IllegalArgumentException noValidName) {
            return Optional.empty();
        }
    }
}
