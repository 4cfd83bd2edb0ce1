package io.drover.model.report;

import io.drover.model.text.Printable;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmTraits;
import io.drover.model.windows.WindowsRole;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/**
 * A VM as its host describes it, whether or not it is in the cluster.
 *
 * @param name what its agent calls it
 * @param nameOnHost what its host calls it
 * @param hypervisorId empty if the hypervisor uses only names
 * @param definition the path of the file that defines it; empty if there is none
 * @param memory bytes that it takes now, or that it starts with
 * @param networks names of its virtual switches
 * @param devices those that matter for placement, in words
 * @param isReplica whether it is a replica of another VM, or a test of one
 * @param role its policies, if it is a role of a Windows failover cluster and that cluster has answered
 * @param guestName what the guest calls itself; empty if it does not say, or was not asked
 * @param addresses the IP addresses that the guest reports
 */
@RecordBuilder
public record HostedVm(
        String name,
        String nameOnHost,
        String hypervisorId,
        String definition,
        GuestState state,
        long memory,
        int cpus,
        List<DiskSpec> disks,
        List<String> networks,
        List<String> devices,
        VmTraits traits,
        boolean isReplica,
        Optional<WindowsRole> role,
        String guestName,
        List<String> addresses)
        implements HostedVmBuilder.With {
    public HostedVm {
        disks = List.copyOf(disks);
        networks = List.copyOf(networks);
        devices = List.copyOf(devices);
        addresses = List.copyOf(addresses);
        guestName = Printable.line(guestName);
    }

    /** Returns the name that people see on its host, as far as that is known. */
    public String shownName() {
        return nameOnHost.isEmpty() ? name : nameOnHost;
    }

    /** Describes a guest of which only the status is known. */
    public static HostedVm of(GuestStatus guest) {
        return new HostedVm(
                guest.vm().value(),
                guest.vm().value(),
                guest.hypervisorId(),
                guest.definition(),
                guest.state(),
                guest.memory(),
                0,
                List.of(),
                List.of(),
                List.of(),
                VmTraits.UNKNOWN,
                false,
                Optional.empty(),
                "",
                List.of());
    }
}
