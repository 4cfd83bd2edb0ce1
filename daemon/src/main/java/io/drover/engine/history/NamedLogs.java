package io.drover.engine.history;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.history.GuestRun;
import io.drover.model.history.HostLog;
import io.drover.model.vm.VmSpec;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Puts the hosts' logs together under the names that the VMs have in the cluster. Pure. */
public final class NamedLogs {
    private NamedLogs() {}

    /** Names the runs of the guests that their hosts could not identify, and leaves out those of no clustered VM. */
    public static HostLog of(Collection<HostLog> logs, ClusterView view) {
        if (logs.isEmpty()) {
            return HostLog.EMPTY;
        }
        Map<String, VmSpec> byGuestId = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        view.vms().values().forEach(vm -> byGuestId.put(vm.spec().hypervisorId(), vm.spec()));
        return new HostLog(
                logs.stream()
                        .flatMap(log -> log.runs().stream())
                        .flatMap(run -> run.mayBeOfCopy()
                                ? Stream.ofNullable(byGuestId.get(run.guestId()))
                                        .map(vm -> named(run, vm))
                                : Stream.of(run))
                        .toList(),
                logs.stream().flatMap(log -> log.losses().stream()).toList());
    }

    /** A copy has the VM's identifier too, but never its files. A role's files look local, yet all its nodes share them. */
    private static GuestRun named(GuestRun run, VmSpec vm) {
        boolean mayBeCopy = vm.isRole() ? vm.isUnrelatedTo(run.definition()) : vm.isApartFrom(run.definition());
        return run.withVm(vm.id().value()).withDefinition("").withGuestId(mayBeCopy ? run.guestId() : "");
    }
}
