package io.drover.cli.cluster;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import io.drover.cli.cluster.RestoreCommand.Step;
import io.drover.cli.command.WriteCommand;
import io.drover.client.AddedVms;
import io.drover.client.ClusterClient;
import io.drover.model.problem.RefusalCode;
import io.drover.model.text.Summaries;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.Backup;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmResult;
import io.drover.proto.v1.VmSpec;
import io.drover.shell.CommandException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The steps of a restore that add VMs. They share a request, which the first of them makes. */
final class RestoredVms {
    /** Limits the time between the finding that a VM runs, and its addition as running. */
    private static final int CHECKED_AT_ONCE = 1_000;

    private final WriteCommand command;
    private final ClusterClient client;

    RestoredVms(WriteCommand command, ClusterClient client) {
        this.command = command;
        this.client = client;
    }

    /** Makes no call before a step is taken. */
    List<Step> steps(Backup missing, GetStatusResponse status) {
        Set<String> stopped = Set.copyOf(missing.getStoppedVmsList());
        List<VmSpec> asTheyAre = new ArrayList<>();
        List<VmSpec> toStart = new ArrayList<>();
        for (VmSpec vm : inStartOrder(missing.getVmsList())) {
            // Unless records were lost, somebody has removed the VM, and it may now run in another cluster.
            boolean mayStart = BackupCommand.isInSafeMode(status)
                    && !vm.getDiscovered()
                    && !stopped.contains(vm.getName())
                    && vm.getPriority() != VmPriority.VM_PRIORITY_NO_AUTO_START;
            (!mayStart ? asTheyAre : toStart).add(vm);
        }
        Supplier<Map<VmSpec, VmResult>> kept = Suppliers.memoize(() -> offOrAdopted(asTheyAre));
        Supplier<Map<VmSpec, VmResult>> started =
                Suppliers.memoize(() -> add(toStart, DesiredState.DESIRED_STATE_RUNNING));
        return Stream.concat(
                        asTheyAre.stream().map(vm -> step("add " + vm.getName() + " without starting it", vm, kept)),
                        toStart.stream()
                                .map(vm -> step("add " + vm.getName() + ", and start it if it is off", vm, started)))
                .toList();
    }

    /** A VM is added as running only just after the cluster has said that it runs. */
    private Map<VmSpec, VmResult> offOrAdopted(List<VmSpec> vms) {
        Map<VmSpec, VmResult> results = new HashMap<>();
        for (List<VmSpec> some : Lists.partition(vms, CHECKED_AT_ONCE)) {
            results.putAll(add(some, DesiredState.DESIRED_STATE_OFF));
            List<VmSpec> running = some.stream()
                    .filter(vm -> isRefusedAsRunning(Objects.requireNonNull(results.get(vm))))
                    .toList();
            results.putAll(add(running, DesiredState.DESIRED_STATE_RUNNING));
        }
        return results;
    }

    /** The step throws its VM's refusal. */
    private static Step step(String text, VmSpec vm, Supplier<Map<VmSpec, VmResult>> results) {
        return new Step(text, false, () -> {
            VmResult result = Objects.requireNonNull(results.get().get(vm));
            if (result.hasRefusal()) {
                throw CommandException.of(result.getRefusal());
            }
        });
    }

    private static boolean isRefusedAsRunning(VmResult result) {
        return result.hasRefusal() && CommandException.of(result.getRefusal()).refusal() == RefusalCode.VM_RUNS;
    }

    private Map<VmSpec, VmResult> add(List<VmSpec> vms, DesiredState desired) {
        List<AddVmRequest> requests = vms.stream()
                .map(vm -> AddVmRequest.newBuilder()
                        .setSpec(vm)
                        .setDesired(desired)
                        .build())
                .toList();
        Iterator<VmResult> results = AddedVms.add(
                        client,
                        requests,
                        () -> command.context(false),
                        done -> command.program().note(done + " of " + Summaries.count(vms.size(), "VM") + " done"))
                .iterator();
        Map<VmSpec, VmResult> byVm = new HashMap<>();
        vms.forEach(vm -> byVm.put(vm, results.next()));
        return byVm;
    }

    /** Sorts by priority, but a VM after those that it starts after: the cluster waits only for VMs that it has. */
    private static List<VmSpec> inStartOrder(List<VmSpec> vms) {
        Map<String, VmSpec> left = new HashMap<>();
        vms.forEach(vm -> left.put(vm.getName(), vm));
        List<VmSpec> ordered = new ArrayList<>();
        vms.stream().sorted(Comparator.comparing(VmSpec::getPriority)).forEach(vm -> take(vm.getName(), left, ordered));
        return ordered;
    }

    private static void take(String name, Map<String, VmSpec> left, List<VmSpec> ordered) {
        VmSpec vm = left.remove(name);
        if (vm != null) {
            vm.getStartAfterList().forEach(earlier -> take(earlier, left, ordered));
            ordered.add(vm);
        }
    }
}
