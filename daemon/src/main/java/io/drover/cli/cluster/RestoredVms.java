package io.drover.cli.cluster;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import io.drover.cli.cluster.RestoreCommand.Step;
import io.drover.cli.command.Lookup;
import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.model.problem.RefusalCode;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.Backup;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.VmPriority;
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

/** The steps of a restore that add VMs. Those that start nothing go out in batches. */
final class RestoredVms {
    private final WriteCommand command;
    private final ClusterClient client;

    RestoredVms(WriteCommand command, ClusterClient client) {
        this.command = command;
        this.client = client;
    }

    /** Makes no call before a step is taken. */
    List<Step> steps(Backup missing, GetStatusResponse status) {
        Set<String> stopped = Set.copyOf(missing.getStoppedVmsList());
        Set<String> running = Lookup.runningOutside(status);
        List<VmSpec> asTheyAre = new ArrayList<>();
        List<VmSpec> runningAlready = new ArrayList<>();
        List<VmSpec> toStart = new ArrayList<>();
        for (VmSpec vm : inStartOrder(missing.getVmsList())) {
            // Unless records were lost, somebody has removed the VM, and it may now run in another cluster.
            boolean mayStart = BackupCommand.isInSafeMode(status)
                    && !vm.getDiscovered()
                    && !stopped.contains(vm.getName())
                    && vm.getPriority() != VmPriority.VM_PRIORITY_NO_AUTO_START;
            (!mayStart ? asTheyAre : running.contains(vm.getName()) ? runningAlready : toStart).add(vm);
        }
        List<Step> steps = new ArrayList<>();
        Lists.partition(asTheyAre, ClusterClient.BATCH).forEach(batch -> steps.addAll(offOrAdopted(batch)));
        steps.addAll(started(runningAlready));
        toStart.forEach(vm -> steps.addAll(started(List.of(vm))));
        return steps;
    }

    private List<Step> started(List<VmSpec> vms) {
        Map<VmSpec, Supplier<AddVmResponse>> answers = add(vms, DesiredState.DESIRED_STATE_RUNNING);
        return vms.stream()
                .map(vm -> step("add " + vm.getName() + ", and start it if it is off", vm, () -> answers))
                .toList();
    }

    /** A VM is added as running only just after the cluster has said that it runs. */
    private List<Step> offOrAdopted(List<VmSpec> batch) {
        Supplier<Map<VmSpec, Supplier<AddVmResponse>>> answers = Suppliers.memoize(() -> {
            Map<VmSpec, Supplier<AddVmResponse>> last = add(batch, DesiredState.DESIRED_STATE_OFF);
            List<VmSpec> running = batch.stream()
                    .filter(vm -> isRefusedAsRunning(Objects.requireNonNull(last.get(vm))))
                    .toList();
            last.putAll(add(running, DesiredState.DESIRED_STATE_RUNNING));
            return last;
        });
        return batch.stream()
                .map(vm -> step("add " + vm.getName() + " without starting it", vm, answers))
                .toList();
    }

    /** Asking for the VM's answer sends its batch, and throws its refusal. */
    private static Step step(String text, VmSpec vm, Supplier<Map<VmSpec, Supplier<AddVmResponse>>> answers) {
        return new Step(text, false, () -> {
            var _ = Objects.requireNonNull(answers.get().get(vm)).get();
        });
    }

    private static boolean isRefusedAsRunning(Supplier<AddVmResponse> answer) {
        try {
            var _ = answer.get();
            return false;
        } catch (CommandException e) {
            if (!RestoreCommand.isRefusal(e)) {
                throw e;
            }
            return e.refusal() == RefusalCode.VM_RUNS;
        }
    }

    private Map<VmSpec, Supplier<AddVmResponse>> add(List<VmSpec> vms, DesiredState desired) {
        List<AddVmRequest> requests = vms.stream()
                .map(vm -> AddVmRequest.newBuilder()
                        .setContext(command.context(false))
                        .setSpec(vm)
                        .setDesired(desired)
                        .build())
                .toList();
        Iterator<Supplier<AddVmResponse>> answers = client.writeAll(
                        ClusterServiceGrpc.getAddVmMethod(), requests, ClusterClient.WRITE_TRY)
                .iterator();
        Map<VmSpec, Supplier<AddVmResponse>> byVm = new HashMap<>();
        vms.forEach(vm -> byVm.put(vm, answers.next()));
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
