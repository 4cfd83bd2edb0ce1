package io.drover.model.report;

import io.drover.model.NodeId;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import java.util.Optional;

/**
 * A VM that a node has found on its host. Several nodes may find copies of one VM.
 *
 * @param definedAs what Drover once defined it with, on a hypervisor that keeps no definitions of its own
 */
public record FoundVm(NodeId node, HostedVm vm, Optional<VmSpec> definedAs) {
    /** Describes a guest of a hypervisor that keeps no definitions. */
    public static FoundVm of(NodeId node, GuestStatus guest, Optional<VmSpec> definedAs) {
        HostedVm bare = HostedVm.of(guest);
        HostedVm vm = definedAs
                .map(spec -> bare.withMemory(spec.memory())
                        .withCpus(spec.cpus())
                        .withDisks(spec.disks())
                        .withNetworks(spec.networks()))
                .orElse(bare);
        return new FoundVm(node, vm, definedAs);
    }

    /** Whether a Windows failover cluster manages it. */
    public boolean isRole() {
        return !vm.isReplica() && vm.traits().mobilityLimits().contains(MobilityLimit.ROLE);
    }

    /**
     * Returns a specification with the hardware that the host knows. On QEMU, whoever gives the memory defines the VM anew.
     *
     * @param asked has a memory of 0 if nobody gave one
     */
    public VmSpec completing(VmSpec asked) {
        boolean isDescribed = vm.traits().isKnown();
        if (!isDescribed && (asked.memory() > 0 || definedAs.isEmpty())) {
            return asked.withMemory(asked.memory() == 0 ? vm.memory() : asked.memory())
                    .withCpus(Math.max(1, asked.cpus()));
        }
        VmSpecBuilder spec = VmSpecBuilder.builder(asked)
                .memory(vm.memory())
                .cpus(vm.cpus())
                .disks(vm.disks())
                .networks(vm.networks())
                .bootImage(definedAs.map(VmSpec::bootImage).orElse(""))
                .machine(definedAs.flatMap(VmSpec::machine));
        if (isDescribed) {
            spec.hypervisorId(vm.hypervisorId()).definition(vm.definition()).traits(vm.traits());
        }
        return spec.build();
    }
}
