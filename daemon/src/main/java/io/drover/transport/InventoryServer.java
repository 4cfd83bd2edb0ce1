package io.drover.transport;

import io.drover.codec.FoundVmCodec;
import io.drover.codec.TraitsCodec;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.NodeId;
import io.drover.model.report.FoundVm;
import io.drover.model.report.Survey;
import io.drover.model.vm.GuestStatus;
import io.drover.model.windows.WindowsRole;
import io.drover.node.port.Irreversible;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.GetRoleOwnersRequest;
import io.drover.proto.v1.GetRoleOwnersResponse;
import io.drover.proto.v1.InventoryServiceGrpc;
import io.drover.proto.v1.ListHostVmsRequest;
import io.drover.proto.v1.ListHostVmsResponse;
import io.drover.proto.v1.RemoveRoleRequest;
import io.drover.proto.v1.RemoveRoleResponse;
import io.drover.proto.v1.RoleResource;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Answers the coordinator's questions about the VMs of this host. Thread-safe. */
public final class InventoryServer extends InventoryServiceGrpc.InventoryServiceImplBase {
    private final NodeId self;
    private final Hypervisor hypervisor;
    private final Executor workers;
    private final Irreversible irreversible;

    /** Takes the threads on which calls of the hypervisor may block. */
    public InventoryServer(NodeId self, Hypervisor hypervisor, Executor workers, Irreversible irreversible) {
        this.irreversible = irreversible;
        this.self = self;
        this.hypervisor = hypervisor;
        this.workers = workers;
    }

    @Override
    public void listHostVms(ListHostVmsRequest request, StreamObserver<ListHostVmsResponse> out) {
        answer(out, () -> {
            ListHostVmsResponse.Builder answer = ListHostVmsResponse.newBuilder();
            Optional<Survey> survey = hypervisor.management().map(host -> host.survey(true));
            if (survey.isPresent()) {
                answer.setAbilities(TraitsCodec.toProto(survey.get().abilities()));
                survey.get()
                        .vms()
                        .forEach(vm -> answer.addVms(FoundVmCodec.toProto(new FoundVm(self, vm, Optional.empty()))));
            } else {
                hypervisor.guests().forEach(guest -> answer.addVms(toProto(guest)));
            }
            return answer.build();
        });
    }

    @Override
    public void getRoleOwners(GetRoleOwnersRequest request, StreamObserver<GetRoleOwnersResponse> out) {
        answer(out, () -> {
            WindowsRole.Owners owners = management().roleOwners(request.getRole());
            return GetRoleOwnersResponse.newBuilder()
                    .addAllPreferred(owners.preferred())
                    .addAllPossible(owners.possible())
                    .addAllResources(owners.resources().stream()
                            .map(InventoryServer::toProto)
                            .toList())
                    .build();
        });
    }

    @Override
    public void removeRole(RemoveRoleRequest request, StreamObserver<RemoveRoleResponse> out) {
        answer(out, () -> {
            irreversible.removeRole(management(), self, request.getRole());
            return RemoveRoleResponse.getDefaultInstance();
        });
    }

    private HostManagement management() {
        return hypervisor
                .management()
                .orElseThrow(
                        () -> new HypervisorException(HypervisorException.Kind.REFUSED, "this host has no roles", ""));
    }

    private <R> void answer(StreamObserver<R> out, Supplier<R> call) {
        workers.execute(() -> {
            try {
                out.onNext(call.get());
                out.onCompleted();
            } catch (RuntimeException e) {
                out.onError(Status.FAILED_PRECONDITION
                        .withDescription(e.getMessage())
                        .asException());
            }
        });
    }

    private DiscoveredVm toProto(GuestStatus guest) {
        return FoundVmCodec.toProto(FoundVm.of(self, guest, hypervisor.specification(guest.vm())));
    }

    private static RoleResource toProto(WindowsRole.Resource resource) {
        return RoleResource.newBuilder()
                .setName(resource.name())
                .setType(resource.type())
                .setHypervisorId(resource.hypervisorId())
                .build();
    }
}
