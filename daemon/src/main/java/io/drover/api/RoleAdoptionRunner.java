package io.drover.api;

import static io.drover.api.AnswerThreads.await;

import io.drover.codec.PolicyCodec;
import io.drover.engine.coordinator.requests.Adoption;
import io.drover.engine.coordinator.requests.Discovery;
import io.drover.engine.coordinator.requests.RoleAdoption;
import io.drover.engine.coordinator.requests.RolePolicies;
import io.drover.engine.coordinator.status.QuorumView;
import io.drover.model.VmId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.settings.AffinityRule;
import io.drover.model.text.Summaries;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.WindowsRole;
import io.drover.node.port.Failures;
import io.drover.proto.v1.AddRuleRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetRoleOwnersRequest;
import io.drover.proto.v1.InventoryServiceGrpc;
import io.drover.proto.v1.RemoveRoleRequest;
import io.drover.proto.v1.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Adopts one role from a Windows failover cluster. The role's policies are stored first, because removing the role
 * deletes them. The VM is only monitored until the role is gone, so it never has two managers, even if the adoption
 * is interrupted. Blocks its thread.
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
    AddVmResponse run(RequestContext context, Function<Adoption.Add, AddVmResponse> add) {
        WindowsRole.Owners owners = owners();
        Optional<RequestError> refusal = await(cluster.withView(view ->
                RoleAdoption.refusal(view, plan, found, owners, QuorumView.survives(view, Set.of(plan.node())))));
        if (refusal.isPresent()) {
            throw new RequestException(refusal.get());
        }
        AddVmResponse added = add.apply(policies.appliedTo(plan.add(), owners));
        plan.role().antiAffinityClasses().forEach(group -> addRule(context, group));
        removeRole(context);
        return added.toBuilder().addAllNotes(notes).build();
    }

    private WindowsRole.Owners owners() {
        GetRoleOwnersRequest question =
                GetRoleOwnersRequest.newBuilder().setRole(plan.role().name()).build();
        try {
            var owners = await(discovery.call(plan.node(), InventoryServiceGrpc.getGetRoleOwnersMethod(), question));
            return new WindowsRole.Owners(
                    owners.getPreferredList(),
                    owners.getPossibleList(),
                    owners.getResourcesList().stream()
                            .map(each ->
                                    new WindowsRole.Resource(each.getName(), each.getType(), each.getHypervisorId()))
                            .toList());
        } catch (CompletionException e) {
            throw new RequestException(RequestError.of(
                    ErrorKind.FAILED,
                    "VM '" + vm.id() + "' is not added",
                    "its owners cannot be read: " + VmDiscovery.why(e),
                    "drover host smoke-test"));
        }
    }

    private void addRule(RequestContext context, String group) {
        List<AffinityRule> stored = await(cluster.config()).getRulesList().stream()
                .map(known -> PolicyCodec.fromProto(known.getRule()))
                .toList();
        Optional<AffinityRule> rule = policies.rule(group, stored);
        if (rule.isEmpty()) {
            return;
        }
        List<VmId> members = rule.get().vms();
        AddRuleRequest.Builder request = AddRuleRequest.newBuilder()
                .setContext(context.toBuilder().clearRequestId())
                .setRule(PolicyCodec.toProto(rule.get()));
        try {
            await(cluster.submit(RequestCodec.read(ClusterServiceGrpc.getAddRuleMethod(), request.build())));
        } catch (CompletionException e) {
            throw staysRole(
                    "no rule keeps " + Summaries.names(members) + " apart: "
                            + Failures.cause(e).getMessage(),
                    "drover vm remove " + vm.id().argument() + ", and add it again");
        }
        notes.add("rule " + rule.get().name() + " keeps " + Summaries.names(members) + " apart");
    }

    private RequestException staysRole(String why, String remedy) {
        return new RequestException(RequestError.of(
                ErrorKind.FAILED,
                "VM '" + vm.id() + "' is added, but is only monitored while it is still a role of the Windows cluster",
                why,
                remedy));
    }

    private void removeRole(RequestContext context) {
        String role = plan.role().name();
        if (context.getDryRun()) {
            notes.add("its role '" + role + "' would be removed from the Windows cluster");
            return;
        }
        RemoveRoleRequest request = RemoveRoleRequest.newBuilder().setRole(role).build();
        try {
            await(discovery.call(plan.node(), InventoryServiceGrpc.getRemoveRoleMethod(), request));
        } catch (CompletionException e) {
            throw staysRole(
                    "the Windows cluster has not removed the role: " + VmDiscovery.why(e),
                    "run on " + vm.traits().host() + ": Remove-ClusterGroup -Name '" + role.replace("'", "''")
                            + "' -RemoveResources");
        }
        notes.add("its role is removed from the Windows cluster; Drover adopts the VM within seconds");
    }
}
