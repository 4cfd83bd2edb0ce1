package io.drover.api;

import io.drover.model.ByteCount;
import io.drover.model.ErrorKind;
import io.drover.model.FeatureLevel;
import io.drover.model.RequestError;
import io.drover.model.RequestException;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.model.text.Summaries;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmRequestOrBuilder;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.Care;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.Manager;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Handles requests to add a VM, on the coordinator. It completes them with what the host that has the VM says, and
 * takes a role over from a Windows failover cluster if asked to. Thread-safe.
 */
final class VmAdoption {
    private final ClusterAccess cluster;
    private final VmDiscovery discovery;

    VmAdoption(ClusterAccess cluster, VmDiscovery discovery) {
        this.cluster = cluster;
        this.discovery = discovery;
    }

    CompletionStage<AddVmResponse> add(AddVmRequest request) {
        VmSpec asked = request.getSpec();
        // A backup has a VM whole, and so does whoever defines a new QEMU guest.
        boolean isWhole = asked.getMemory() > 0
                && (!asked.getDefinition().isEmpty() || !asked.getBootImage().isEmpty());
        if (isWhole || asked.getName().isEmpty()) {
            return submit(request, List.of());
        }
        return discovery
                .lookFor(asked.getName())
                .thenCompose(found -> choose(request, found)
                        .map(vm -> addFound(request, vm, found))
                        .orElseGet(() -> addUnseen(request, found)));
    }

    /** Returns the VM that a request means. Of several copies, that is the one in memory. */
    private static Optional<DiscoveredVm> choose(AddVmRequest request, VmDiscovery.Found found) {
        VmSpec asked = request.getSpec();
        String name = NameMatch.of(asked.getName(), names(found)).orElse(asked.getName());
        List<DiscoveredVm> named = found.response().getVmsList().stream()
                .filter(vm -> vm.getName().equals(vm.getHypervisorId().isEmpty() ? asked.getName() : name))
                .filter(vm -> asked.getHypervisorId().isEmpty()
                        || vm.getHypervisorId().equalsIgnoreCase(asked.getHypervisorId()))
                .toList();
        List<DiscoveredVm> fit =
                named.stream().filter(vm -> vm.getBestCareValue() != 0).toList();
        if (fit.isEmpty() && !named.isEmpty() && !isImportable(asked)) {
            throw refusal(
                    request,
                    ErrorKind.REFUSED,
                    "on " + named.get(0).getNode() + ", " + named.get(0).getObstacle(),
                    "drover vm discover");
        }
        List<DiscoveredVm> meant = narrowed(
                narrowed(fit, vm -> vm.getState() != VmState.VM_STATE_OFF),
                vm -> vm.getNode().equalsIgnoreCase(request.getNode()));
        // QEMU hosts keep what they ran last, which may be outdated. That matters only if nobody describes the VM.
        Function<DiscoveredVm, Object> files =
                vm -> vm.hasDefinedAs() && asked.getMemory() == 0 ? vm.getDisksList() : vm.getDefinition();
        if (meant.stream().map(files).distinct().count() > 1) {
            throw refusal(
                    request,
                    ErrorKind.REFUSED,
                    "several VMs have this name: "
                            + meant.stream()
                                    .map(vm -> (vm.getHypervisorId().isEmpty() ? "one" : vm.getHypervisorId()) + " on "
                                            + vm.getNode())
                                    .collect(Collectors.joining(", ")),
                    "choose one with --node or --hypervisor-id");
        }
        return meant.stream().findFirst();
    }

    private static List<DiscoveredVm> narrowed(List<DiscoveredVm> all, Predicate<DiscoveredVm> better) {
        return all.stream().anyMatch(better) ? all.stream().filter(better).toList() : all;
    }

    private static List<String> names(VmDiscovery.Found found) {
        return found.response().getVmsList().stream()
                .map(DiscoveredVm::getName)
                .distinct()
                .toList();
    }

    /** With its identifier, a VM that no host has can be registered from its files. */
    private static boolean isImportable(VmSpec asked) {
        return asked.getMemory() > 0 && !asked.getHypervisorId().isEmpty();
    }

    private CompletionStage<AddVmResponse> addUnseen(AddVmRequest request, VmDiscovery.Found found) {
        VmSpec asked = request.getSpec();
        Set<String> silent = found.response().getSilentNodesMap().keySet();
        boolean mayExist = found.computers().isEmpty() || !silent.isEmpty() || isImportable(asked);
        if (asked.getMemory() > 0 && mayExist) {
            return submit(request, List.of());
        }
        if (found.computers().isEmpty() && silent.isEmpty()) {
            throw memoryIsMissing(request);
        }
        throw refusal(
                request,
                found.computers().isEmpty() || silent.isEmpty() ? ErrorKind.USAGE : ErrorKind.REFUSED,
                "no host has a VM of that name" + NearMiss.hint(asked.getName(), names(found))
                        + (silent.isEmpty() ? "" : "; no answer from " + Summaries.names(new TreeSet<>(silent))),
                "drover vm discover",
                "to register it from its files: add --hypervisor-id GUID and --memory SIZE");
    }

    private static RequestException memoryIsMissing(AddVmRequest request) {
        return refusal(
                request,
                ErrorKind.USAGE,
                "memory of the VM is missing, and no host knows it",
                "add --memory SIZE, such as 4GiB");
    }

    private CompletionStage<AddVmResponse> addFound(AddVmRequest request, DiscoveredVm vm, VmDiscovery.Found found) {
        VmSpec asked = request.getSpec();
        AddVmRequest.Builder next = request.toBuilder().setSpec(Discoveries.described(vm, asked));
        if (next.getSpec().getMemory() == 0) {
            throw memoryIsMissing(request);
        }
        List<String> notes = new ArrayList<>();
        if (asked.getMemory() > 0 && asked.getMemory() != next.getSpec().getMemory()) {
            notes.add("its memory is " + ByteCount.text(vm.getMemory()) + ", as its host says");
        }
        // Whoever describes the VM expects it to start, as earlier releases did.
        if (request.getDesiredValue() == 0 && asked.getMemory() == 0 && vm.getState() == VmState.VM_STATE_OFF) {
            next.setDesired(DesiredState.DESIRED_STATE_OFF);
        }
        // Its node may not have reported it yet, and no other must try to start it meanwhile.
        if (vm.getState() != VmState.VM_STATE_OFF) {
            next.setNode(vm.getNode());
        }
        boolean isRole = vm.getManager() == Manager.MANAGER_WINDOWS_CLUSTER;
        if (isRole && request.getTakeOver()) {
            return new RoleTakeOver(cluster, discovery, vm, found).run(next, changed -> submit(changed, notes));
        }
        if (isRole && asked.getCare() != Care.CARE_WATCHED) {
            throw refusal(
                    request,
                    ErrorKind.REFUSED,
                    vm.getObstacle() + ", and a VM can have only one manager",
                    "to show it in the status: add --care watched",
                    "to take it out of that cluster while it runs: add --take-over");
        }
        return cluster.featureLevel().thenCompose(level -> {
            if (vm.getBestCare() == Care.CARE_MOVED && !asked.hasCare()) {
                boolean isStorable = level >= FeatureLevel.CARE;
                next.getSpecBuilder().setCare(isStorable ? Care.CARE_MOVED : Care.CARE_PROTECTED);
                notes.add("it cannot be protected: " + vm.getObstacle());
            }
            return submit(next.build(), notes);
        });
    }

    private CompletionStage<AddVmResponse> submit(AddVmRequest request, List<String> notes) {
        return cluster.submit(RequestCodec.read(ClusterServiceGrpc.getAddVmMethod(), request))
                .thenCompose(done -> cluster.vm(request.getSpec().getName()))
                .thenApply(vm -> {
                    AddVmResponse.Builder response = AddVmResponse.newBuilder().addAllNotes(notes);
                    vm.ifPresent(response::setVm);
                    return response.build();
                });
    }

    static RequestException refusal(AddVmRequestOrBuilder request, ErrorKind kind, String why, String... remedies) {
        return new RequestException(
                RequestError.of(kind, "VM '" + request.getSpec().getName() + "' is not added", why, remedies));
    }
}
