package io.drover.transport;

import io.drover.coordination.codec.DeviceCodec;
import io.drover.coordination.codec.Enums;
import io.drover.coordination.codec.TraitsCodec;
import io.drover.coordination.codec.VmCodec;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.GuestState;
import io.drover.model.GuestStatus;
import io.drover.model.HostedVm;
import io.drover.model.NodeId;
import io.drover.model.Survey;
import io.drover.model.Tie;
import io.drover.model.VmState;
import io.drover.model.WindowsRole;
import io.drover.model.text.Printable;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.GetRoleOwnersRequest;
import io.drover.proto.v1.GetRoleOwnersResponse;
import io.drover.proto.v1.InventoryServiceGrpc;
import io.drover.proto.v1.ListHostVmsRequest;
import io.drover.proto.v1.ListHostVmsResponse;
import io.drover.proto.v1.Manager;
import io.drover.proto.v1.RemoveRoleRequest;
import io.drover.proto.v1.RemoveRoleResponse;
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

    /** Takes the threads on which calls of the hypervisor may block. */
    public InventoryServer(NodeId self, Hypervisor hypervisor, Executor workers) {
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
                survey.get().vms().forEach(vm -> answer.addVms(toProto(vm)));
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
                    .build();
        });
    }

    @Override
    public void removeRole(RemoveRoleRequest request, StreamObserver<RemoveRoleResponse> out) {
        answer(out, () -> {
            management().removeRole(request.getRole());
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
        HostedVm vm = HostedVm.of(guest);
        return hypervisor
                .specification(guest.vm())
                .map(spec -> toProto(vm.withMemory(spec.memory())
                                .withCpus(spec.cpus())
                                .withDisks(spec.disks())
                                .withNetworks(spec.networks()))
                        .toBuilder()
                        .setDefinedAs(VmCodec.toProto(spec))
                        .build())
                .orElseGet(() -> toProto(vm));
    }

    private DiscoveredVm toProto(HostedVm vm) {
        DiscoveredVm.Builder message = DiscoveredVm.newBuilder()
                .setName(Printable.line(vm.name()))
                .setNode(self.value())
                .setState(Enums.VM_STATE.toProto(state(vm.state())))
                .setMemory(vm.memory())
                .setCpus(vm.cpus())
                .setManager(manager(vm))
                .setHypervisorId(vm.hypervisorId())
                .setDefinition(vm.definition())
                .addAllNetworks(vm.networks())
                .addAllDevices(vm.devices())
                .setGuestName(vm.guestName())
                .addAllAddresses(vm.addresses());
        vm.disks().forEach(disk -> message.addDisks(DeviceCodec.toProto(disk)));
        if (vm.traits().isKnown()) {
            message.setTraits(TraitsCodec.toProto(vm.traits()));
        }
        vm.role()
                .ifPresent(role -> message.getRoleBuilder()
                        .setName(role.name())
                        .setPriority(Enums.PRIORITY.toProto(role.priority()))
                        .addAllAntiAffinityClasses(role.antiAffinityClasses())
                        .setEnforcedAntiAffinity(role.isEnforced())
                        .setFailback(Enums.FAILBACK_MODE.toProto(role.failback())));
        return message.build();
    }

    private static Manager manager(HostedVm vm) {
        if (vm.isReplica()) {
            return Manager.MANAGER_REPLICATION;
        }
        return vm.traits().ties().contains(Tie.ROLE) ? Manager.MANAGER_WINDOWS_CLUSTER : Manager.MANAGER_HOST;
    }

    private static VmState state(GuestState state) {
        return switch (state) {
            case RUNNING -> VmState.RUNNING;
            case PAUSED -> VmState.PAUSED;
            case OFF -> VmState.OFF;
            case SAVED -> VmState.SAVED;
            case INCOMING, ARRIVED, DEPARTED -> VmState.MIGRATING;
        };
    }
}
