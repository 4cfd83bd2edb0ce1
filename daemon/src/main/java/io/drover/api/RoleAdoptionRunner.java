package io.drover.api;

import io.drover.codec.PolicyCodec;
import io.drover.engine.coordinator.requests.Adoption;
import io.drover.engine.coordinator.requests.Discovery;
import io.drover.engine.coordinator.requests.RoleAdoption;
import io.drover.engine.coordinator.requests.RolePolicies;
import io.drover.engine.coordinator.status.QuorumView;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.VmId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.settings.AffinityRule;
import io.drover.model.text.Summaries;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.WindowsRole;
import io.drover.proto.v1.AddRuleRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetRoleOwnersRequest;
import io.drover.proto.v1.InventoryServiceGrpc;
import io.drover.proto.v1.RemoveRoleRequest;
import io.drover.proto.v1.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Adopts one role from a Windows failover cluster. The role's policies are stored first, because removing the role
 * deletes them. The VM is only monitored until the role is gone, so it never has two managers, even if the adoption
 * is interrupted.
 */
final class RoleAdoptionRunner {
    private final ClusterAccess cluster;
    private final VmDiscovery discovery;
    private final Adoption.AdoptRole plan;
    private final VmSpec vm;
    private final Discovery found;
    private final RolePolicies policies;
    private final List<String> notes = new ArrayList<>();

    RoleAdoptionRunner(ClusterAccess cluster, VmDiscovery discovery, Adoption.AdoptRole plan, Discovery found) {
        this.cluster = cluster;
        this.discovery = discovery;
        this.plan = plan;
        this.vm = plan.add().request().spec();
        this.found = found;
        this.policies = new RolePolicies(plan.role(), found);
    }

    /** Adds the VM through {@code add}, then its rules, and then removes the role. */
    CompletionStage<AddVmResponse> run(
            RequestContext context, Function<Adoption.Add, CompletionStage<AddVmResponse>> add) {
        return owners().thenCompose(owners -> cluster.withView(view -> allowed(view, owners)))
                .thenCompose(owners -> add.apply(policies.appliedTo(plan.add(), owners)))
                .thenCompose(added -> addRules(context)
                        .thenCompose(done -> removeRole(context))
                        .thenApply(done -> added.toBuilder().addAllNotes(notes).build()));
    }

    private WindowsRole.Owners allowed(ClusterView view, WindowsRole.Owners owners) {
        RoleAdoption.refusal(view, plan, found, owners, QuorumView.survives(view, Set.of(plan.node())))
                .ifPresent(refusal -> {
                    throw new RequestException(refusal);
                });
        return owners;
    }

    private CompletionStage<WindowsRole.Owners> owners() {
        GetRoleOwnersRequest question =
                GetRoleOwnersRequest.newBuilder().setRole(plan.role().name()).build();
        return discovery
                .call(plan.node(), InventoryServiceGrpc.getGetRoleOwnersMethod(), question)
                .handle((owners, failure) -> {
                    if (failure != null) {
                        throw new RequestException(RequestError.of(
                                ErrorKind.FAILED,
                                "VM '" + vm.id() + "' is not added",
                                "its owners cannot be read: " + VmDiscovery.why(failure),
                                "drover host smoke-test"));
                    }
                    return new WindowsRole.Owners(
                            owners.getPreferredList(),
                            owners.getPossibleList(),
                            owners.getResourcesList().stream()
                                    .map(each -> new WindowsRole.Resource(
                                            each.getName(), each.getType(), each.getHypervisorId()))
                                    .toList());
                });
    }

    private CompletionStage<?> addRules(RequestContext context) {
        CompletionStage<?> done = CompletableFuture.completedStage(context);
        for (String group : plan.role().antiAffinityClasses()) {
            done = done.thenCompose(before -> cluster.config()).thenCompose(config -> addRule(context, config, group));
        }
        return done;
    }

    private CompletionStage<?> addRule(RequestContext context, GetConfigResponse config, String group) {
        List<AffinityRule> stored = config.getRulesList().stream()
                .map(known -> PolicyCodec.fromProto(known.getRule()))
                .toList();
        Optional<AffinityRule> rule = policies.rule(group, stored);
        if (rule.isEmpty()) {
            return CompletableFuture.completedStage(group);
        }
        List<VmId> members = rule.get().vms();
        AddRuleRequest.Builder request = AddRuleRequest.newBuilder()
                .setContext(context.toBuilder().clearRequestId())
                .setRule(PolicyCodec.toProto(rule.get()));
        return cluster.submit(RequestCodec.read(ClusterServiceGrpc.getAddRuleMethod(), request.build()))
                .handle((done, failure) -> {
                    if (failure != null) {
                        throw staysRole(
                                "no rule keeps " + Summaries.names(members) + " apart: " + failure.getMessage(),
                                "drover vm remove " + vm.id().argument() + ", and add it again");
                    }
                    return notes.add("rule " + rule.get().name() + " keeps " + Summaries.names(members) + " apart");
                });
    }

    private RequestException staysRole(String why, String remedy) {
        return new RequestException(RequestError.of(
                ErrorKind.FAILED,
                "VM '" + vm.id() + "' is added, but is only monitored while it is still a role of the Windows cluster",
                why,
                remedy));
    }

    private CompletionStage<?> removeRole(RequestContext context) {
        String role = plan.role().name();
        if (context.getDryRun()) {
            return CompletableFuture.completedStage(
                    notes.add("its role '" + role + "' would be removed from the Windows cluster"));
        }
        return discovery
                .call(
                        plan.node(),
                        InventoryServiceGrpc.getRemoveRoleMethod(),
                        RemoveRoleRequest.newBuilder().setRole(role).build())
                .handle((done, failure) -> {
                    if (failure != null) {
                        throw staysRole(
                                "the Windows cluster has not removed the role: " + VmDiscovery.why(failure),
                                "run on " + vm.traits().host() + ": Remove-ClusterGroup -Name '"
                                        + role.replace("'", "''") + "' -RemoveResources");
                    }
                    return notes.add(
                            "its role is removed from the Windows cluster; Drover adopts the VM within seconds");
                });
    }
}
