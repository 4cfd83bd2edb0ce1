package io.drover.codec;

import io.drover.model.NodeId;
import io.drover.model.report.FoundVm;
import io.drover.model.report.HostedVm;
import io.drover.model.text.Printable;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmState;
import io.drover.model.windows.WindowsRole;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.Manager;
import java.util.Optional;

/** Converts the VMs that agents find on their hosts. */
public final class FoundVmCodec {
    private FoundVmCodec() {}

    public static DiscoveredVm toProto(FoundVm found) {
        HostedVm vm = found.vm();
        DiscoveredVm.Builder message = DiscoveredVm.newBuilder()
                .setName(Printable.line(vm.name()))
                .setNameOnHost(Printable.line(vm.nameOnHost()))
                .setNode(found.node().value())
                .setState(Enums.VM_STATE.toProto(state(vm.state())))
                .setMemory(vm.memory())
                .setCpus(vm.cpus())
                .setManager(manager(found))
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
        found.definedAs().map(VmCodec::toProto).ifPresent(message::setDefinedAs);
        return message.build();
    }

    /**
     * Reads an agent's answer.
     *
     * @throws IllegalArgumentException if it has a value that this release does not know
     */
    public static FoundVm fromProto(DiscoveredVm message) {
        HostedVm vm = new HostedVm(
                message.getName(),
                message.getNameOnHost(),
                message.getHypervisorId(),
                message.getDefinition(),
                guestState(message),
                message.getMemory(),
                message.getCpus(),
                message.getDisksList().stream().map(DeviceCodec::fromProto).toList(),
                message.getNetworksList(),
                message.getDevicesList(),
                TraitsCodec.fromProto(message.getTraits()),
                message.getManager() == Manager.MANAGER_REPLICATION,
                message.hasRole() ? Optional.of(role(message.getRole())) : Optional.empty(),
                message.getGuestName(),
                message.getAddressesList());
        return new FoundVm(
                new NodeId(message.getNode()),
                vm,
                message.hasDefinedAs() ? Optional.of(VmCodec.fromProto(message.getDefinedAs())) : Optional.empty());
    }

    private static WindowsRole role(io.drover.proto.v1.WindowsRole role) {
        return new WindowsRole(
                role.getName(),
                Enums.PRIORITY.fromProto(role.getPriority()),
                role.getAntiAffinityClassesList(),
                role.getEnforcedAntiAffinity(),
                Enums.FAILBACK_MODE.fromProto(role.getFailback()));
    }

    /** The message does not say which side of a migration a guest is. */
    private static GuestState guestState(DiscoveredVm message) {
        return switch (message.getState()) {
            case VM_STATE_OFF -> GuestState.OFF;
            case VM_STATE_SAVED -> GuestState.SAVED;
            case VM_STATE_PAUSED -> GuestState.PAUSED;
            case VM_STATE_MIGRATING -> GuestState.INCOMING;
            default -> GuestState.RUNNING;
        };
    }

    private static Manager manager(FoundVm found) {
        if (found.vm().isReplica()) {
            return Manager.MANAGER_REPLICATION;
        }
        return found.isRole() ? Manager.MANAGER_WINDOWS_CLUSTER : Manager.MANAGER_HOST;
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
