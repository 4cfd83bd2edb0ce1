package io.drover.api;

import io.drover.model.ErrorKind;
import io.drover.model.FeatureLevel;
import io.drover.model.NodeId;
import io.drover.model.RequestError;
import io.drover.model.RequestException;
import io.drover.model.VmId;
import io.drover.model.text.Summaries;
import io.drover.proto.v1.AddRuleRequest;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.AffinityKind;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetRoleOwnersRequest;
import io.drover.proto.v1.GetRoleOwnersResponse;
import io.drover.proto.v1.InventoryServiceGrpc;
import io.drover.proto.v1.RemoveRoleRequest;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.RuleStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Takes one role over from a Windows failover cluster. Its policies are stored first, because they go with the role.
 * Until the role is gone, the VM is only watched, so it never has two managers, wherever this breaks off.
 */
final class RoleTakeOver {
    private static final int RULE_NAME_MAX = 63;

    private final ClusterAccess cluster;
    private final VmDiscovery discovery;
    private final DiscoveredVm vm;
    private final VmDiscovery.Found found;
    private final NodeId node;
    private final List<String> notes = new ArrayList<>();

    RoleTakeOver(ClusterAccess cluster, VmDiscovery discovery, DiscoveredVm vm, VmDiscovery.Found found) {
        this.cluster = cluster;
        this.discovery = discovery;
        this.vm = vm;
        this.found = found;
        this.node = new NodeId(vm.getNode());
    }

    /** Adds the VM through {@code add}, then its rules, and then removes the role. */
    CompletionStage<AddVmResponse> run(
            AddVmRequest.Builder request, Function<AddVmRequest, CompletionStage<AddVmResponse>> add) {
        RequestContext context = request.getContext();
        return cluster.featureLevel()
                .thenCompose(level -> owners(request, level))
                .thenCompose(owners -> add.apply(withPolicies(request, owners)))
                .thenCompose(added -> addRules(context)
                        .thenCompose(done -> removeRole(context))
                        .thenApply(done -> added.toBuilder().addAllNotes(notes).build()));
    }

    private CompletionStage<GetRoleOwnersResponse> owners(AddVmRequest.Builder request, int level) {
        if (level < FeatureLevel.CARE) {
            throw VmAdoption.refusal(
                    request,
                    ErrorKind.REFUSED,
                    "the cluster still admits versions of Drover that know no roles",
                    "drover upgrade commit");
        }
        if (!vm.hasRole()) {
            throw VmAdoption.refusal(
                    request,
                    ErrorKind.REFUSED,
                    "its Windows cluster does not say which role it is",
                    "note its policies, and remove the role with: Get-ClusterGroup -VMId " + vm.getHypervisorId()
                            + " | Remove-ClusterGroup -RemoveResources");
        }
        GetRoleOwnersRequest question = GetRoleOwnersRequest.newBuilder()
                .setRole(vm.getRole().getName())
                .build();
        return discovery
                .call(node, InventoryServiceGrpc.getGetRoleOwnersMethod(), question)
                .exceptionally(failure -> {
                    throw VmAdoption.refusal(
                            request,
                            ErrorKind.FAILED,
                            "its owners cannot be read: " + VmDiscovery.why(failure),
                            "drover host smoke-test");
                });
    }

    private AddVmRequest withPolicies(AddVmRequest.Builder request, GetRoleOwnersResponse owners) {
        io.drover.proto.v1.VmSpec.Builder spec = request.getSpecBuilder()
                .setPriority(vm.getRole().getPriority())
                .setFailback(vm.getRole().getFailback())
                .clearPreferredOwners()
                .addAllPreferredOwners(nodes(owners.getPreferredList()))
                .clearPossibleOwners();
        List<String> possible = nodes(owners.getPossibleList());
        if (!possible.containsAll(found.computers().values())
                || found.response().getSilentNodesCount() > 0) {
            spec.addAllPossibleOwners(possible);
        }
        return request.build();
    }

    private List<String> nodes(List<String> computers) {
        List<String> nodes = new ArrayList<>();
        for (String computer : computers) {
            Optional.ofNullable(found.computers().get(computer.toUpperCase(Locale.ROOT)))
                    .ifPresentOrElse(
                            nodes::add,
                            () -> notes.add("its owner " + computer + " is left out, because no agent answers for it"));
        }
        return nodes;
    }

    /** A rule names all VMs of a class at once, since a role that is removed no longer shows its classes. */
    private CompletionStage<?> addRules(RequestContext context) {
        CompletionStage<?> done = CompletableFuture.completedStage(context);
        for (String group : vm.getRole().getAntiAffinityClassesList()) {
            String plain = "apart-" + group.replaceAll("[^A-Za-z0-9._-]+", "-");
            String name = plain.substring(0, Math.min(RULE_NAME_MAX, plain.length()));
            done = done.thenCompose(before -> cluster.config())
                    .thenCompose(config -> addRule(context, name, members(config, name, group)));
        }
        return done;
    }

    private SortedSet<String> members(GetConfigResponse config, String rule, String group) {
        SortedSet<String> members = new TreeSet<>();
        config.getRulesList().stream()
                .map(RuleStatus::getRule)
                .filter(known -> known.getName().equals(rule))
                .forEach(known -> members.addAll(known.getVmsList()));
        found.response().getVmsList().stream()
                .filter(other -> other.getBestCareValue() != 0
                        && other.getRole().getAntiAffinityClassesList().contains(group))
                .forEach(other -> members.add(other.getName()));
        return members;
    }

    private CompletionStage<?> addRule(RequestContext context, String name, SortedSet<String> members) {
        if (members.size() < 2) {
            return CompletableFuture.completedStage(name);
        }
        AddRuleRequest.Builder request =
                AddRuleRequest.newBuilder().setContext(context.toBuilder().clearRequestId());
        request.getRuleBuilder()
                .setName(name)
                .setKind(AffinityKind.AFFINITY_KIND_SEPARATE)
                .setEnforced(vm.getRole().getEnforcedAntiAffinity())
                .addAllVms(members);
        return cluster.submit(RequestCodec.read(ClusterServiceGrpc.getAddRuleMethod(), request.build()))
                .handle((done, failure) -> {
                    if (failure != null) {
                        throw staysRole(
                                "no rule keeps " + Summaries.names(members) + " apart: " + failure.getMessage(),
                                "drover vm remove " + new VmId(vm.getName()).argument() + ", and add it again");
                    }
                    return notes.add("rule " + name + " keeps " + Summaries.names(members) + " apart");
                });
    }

    private RequestException staysRole(String why, String remedy) {
        return new RequestException(RequestError.of(
                ErrorKind.FAILED,
                "VM '" + vm.getName() + "' is added, and is only watched as long as it is a role",
                why,
                remedy));
    }

    private CompletionStage<?> removeRole(RequestContext context) {
        String role = vm.getRole().getName();
        if (context.getDryRun()) {
            return CompletableFuture.completedStage(
                    notes.add("its role '" + role + "' would be removed from the Windows cluster"));
        }
        return discovery
                .call(
                        node,
                        InventoryServiceGrpc.getRemoveRoleMethod(),
                        RemoveRoleRequest.newBuilder().setRole(role).build())
                .handle((done, failure) -> {
                    if (failure != null) {
                        throw staysRole(
                                "the Windows cluster has not removed the role: " + VmDiscovery.why(failure),
                                "run on " + vm.getTraits().getHost() + ": Remove-ClusterGroup -Name '"
                                        + role.replace("'", "''") + "' -RemoveResources");
                    }
                    return notes.add("its role is removed from the Windows cluster; Drover takes over within seconds");
                });
    }
}
