package io.drover.hyperv.management;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.JobView;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hypervisor.HypervisorException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Has a Windows cluster live migrate one role of this host. Both calls name a live migration, unlike a plain move of
 * the group, which saves the guest. Blocks.
 */
record RoleMigrations(HostCalls calls) {
    /** CLUSCTL_RESOURCE_VM_START_MIGRATION. */
    private static final int START_MIGRATION = 0x01600004;

    private static final int RETURN_TO_SOURCE_ON_ERROR = 2;
    private static final int QUEUE = 4;

    /**
     * The control code can do nothing but a live migration, so it comes first. MS-CMRP advises servers to reject it,
     * and those get the call of Move-ClusterVirtualMachineRole -MigrationType Live.
     */
    void begin(String group, String node) {
        CimInstance resource = vmResource(group)
                .orElseThrow(() -> new HypervisorException(
                        HypervisorException.Kind.NO_SUCH_GUEST,
                        "the Windows cluster has no VM in a role named '" + group + "'",
                        "Run Get-ClusterGroup on the host."));
        CimInvocation control = CimInvocation.of(
                        ClusterCalls.reference("MSCluster_Resource", ClusterCalls.name(resource)),
                        "ExecuteResourceControl")
                .number("ControlCode", START_MIGRATION)
                .bytes("InputBuffer", VmAction.terminated(node))
                .build();
        CimInvocation move = move(group, node, VmAction.LIVE_MIGRATION).build();
        ClusterCalls windows = new ClusterCalls(calls);
        Optional<HypervisorException> fault = windows.request(control)
                .flatMap(first -> first.kind() == HypervisorException.Kind.TIMEOUT
                        ? Optional.of(first)
                        : windows.request(move).map(second -> combined(first, second)));
        if (fault.isPresent()) {
            throw fault.get();
        }
    }

    /** A control code that has failed without a reason may have begun the migration, and so caused the move's refusal. */
    private static HypervisorException combined(HypervisorException ofControl, HypervisorException ofMove) {
        return ofMove.kind() == HypervisorException.Kind.REFUSED
                ? new HypervisorException(
                        ofControl.kind(), String.valueOf(ofMove.getMessage()), ofMove.remedy(), ofMove)
                : ofMove;
    }

    /** Returns the call that moves a role, and says what to do with its VM if that runs. */
    static CimInvocation.Builder move(String group, String node, VmAction action) {
        return CimInvocation.of(ClusterCalls.reference("MSCluster_ResourceGroup", group), "MoveToNewNodeParams")
                .text("NodeName", node)
                .bytes("Parameters", action.parameters())
                .number("Flags", RETURN_TO_SOURCE_ON_ERROR | QUEUE);
    }

    /** Returns the error of the role's latest migration job. Hyper-V keeps a job for five minutes after its end. */
    Optional<String> error(String group) {
        return vmResource(group)
                .flatMap(ClusterCalls::guidOf)
                .flatMap(this::latestJob)
                .filter(job -> JobView.of(job).stage() == JobView.Stage.FAILED)
                .map(this::evidence)
                .filter(text -> !text.isEmpty());
    }

    private Optional<CimInstance> latestJob(String guid) {
        return calls
                .list(
                        "the migrations of a role",
                        CimQuery.where(HostCalls.type("Msvm_MigrationJob"), "VirtualSystemName", guid))
                .stream()
                .max(Comparator.comparing(job -> job.instant("TimeSubmitted").orElse(Instant.MIN)));
    }

    private String evidence(CimInstance job) {
        List<HostError> errors = calls.errors(job.reference(List.of("InstanceID")));
        return ErrorCodes.evidence(errors.isEmpty() ? JobView.of(job).asErrors() : errors);
    }

    Optional<CimInstance> vmResource(String group) {
        return new ClusterCalls(calls)
                .list(ClusterCalls.VM_RESOURCES + " AND OwnerGroup = " + CimQuery.quoted(group)).stream()
                        .findFirst();
    }
}
