package io.drover.local;

import io.drover.client.AddedVms;
import io.drover.client.ClusterClient;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.Care;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.Disk;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.StopVmsRequest;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmResult;
import io.drover.proto.v1.VmResults;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import io.drover.shell.CommandException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** The guests of a local cluster. */
final class LocalGuests {
    private static final long DISK = 1 << 20;
    private static final int RESTARTS = 3;
    private static final long EMULATED_MEMORY = 1L << 30;

    private final LocalPlan plan;

    LocalGuests(LocalPlan plan) {
        this.plan = plan;
    }

    /** Writes the guests' files, and describes the guests. */
    List<VmSpec> prepare(int count, long memory, GuestImages images) throws IOException {
        List<VmSpec> guests = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            guests.add(plan.hyperv() ? emulated(number) : spec("vm" + number, memory, images));
        }
        return guests;
    }

    /** Adds guests to the cluster, to be started on these nodes. Returns one result for each. */
    static List<VmResult> add(
            ClusterClient client, String account, List<VmSpec> guests, Function<VmSpec, String> nodes) {
        List<AddVmRequest> requests = guests.stream()
                .map(guest -> AddVmRequest.newBuilder()
                        .setSpec(guest)
                        .setNode(nodes.apply(guest))
                        .setDesired(DesiredState.DESIRED_STATE_RUNNING)
                        .build())
                .toList();
        return AddedVms.add(client, requests, () -> context(account), _ -> {});
    }

    /** Turns off every guest that is not already off. The roles of an emulated Windows cluster end with its hosts. */
    static void turnOff(ClusterClient client, String account) {
        List<String> vms = managed(client.status()).stream()
                .filter(vm ->
                        vm.getDesired() != DesiredState.DESIRED_STATE_OFF || vm.getState() != VmState.VM_STATE_OFF)
                .map(VmStatus::getName)
                .toList();
        if (!vms.isEmpty()) {
            VmResults results = client.writeForVms(
                    context(account),
                    (stub, context, skip) -> stub.stopVms(StopVmsRequest.newBuilder()
                            .setContext(context)
                            .addAllVms(vms)
                            .setSkip(skip)
                            .setTurnOff(true)
                            .build()),
                    _ -> {});
            results.getResultsList().stream()
                    .filter(VmResult::hasRefusal)
                    .findFirst()
                    .ifPresent(refused -> {
                        throw CommandException.of(refused.getRefusal());
                    });
        }
    }

    /** Describes the guests that are not running yet. */
    static Optional<String> notRunning(GetStatusResponse status) {
        return notIn(VmState.VM_STATE_RUNNING, "is not running", status);
    }

    /** Describes the guests that are not off yet. */
    static Optional<String> notOff(GetStatusResponse status) {
        return notIn(VmState.VM_STATE_OFF, "is not off", status);
    }

    private static List<VmStatus> managed(GetStatusResponse status) {
        return status.getVmsList().stream()
                .filter(vm -> vm.getCare() != Care.CARE_WATCHED)
                .toList();
    }

    private static Optional<String> notIn(VmState state, String what, GetStatusResponse status) {
        List<String> missing = managed(status).stream()
                .filter(vm -> vm.getState() != state)
                .map(vm -> vm.getName() + " " + what + (vm.getMessage().isEmpty() ? "" : ": " + vm.getMessage()))
                .toList();
        return missing.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", missing));
    }

    /** Describes a VM that the emulated hosts already created. Its ID is derived from its name. */
    private static VmSpec emulated(int number) {
        String name = String.format(Locale.ROOT, "vm%02d", number);
        String guid =
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
        return VmSpec.newBuilder()
                .setName(name)
                .setMemory(EMULATED_MEMORY)
                .setCpus(2)
                .addNetworks("External")
                .addDisks(Disk.newBuilder()
                        .setPath("\\\\fs\\vms\\" + name + "\\Virtual Hard Disks\\" + name + ".vhdx")
                        .setFormat("vhdx"))
                .setPriority(VmPriority.VM_PRIORITY_MEDIUM)
                .setLiveMigratable(true)
                .setFailback(FailbackMode.FAILBACK_MODE_POLICY)
                .setMaxRestarts(RESTARTS)
                .setHypervisorId(guid.toUpperCase(Locale.ROOT))
                .build();
    }

    private VmSpec spec(String name, long memory, GuestImages images) throws IOException {
        VmSpec.Builder spec = VmSpec.newBuilder()
                .setName(name)
                .setMemory(memory)
                .setCpus(1)
                .setPriority(VmPriority.VM_PRIORITY_MEDIUM)
                .setLiveMigratable(true)
                .setFailback(FailbackMode.FAILBACK_MODE_POLICY)
                .setMaxRestarts(RESTARTS);
        if (!plan.simulated()) {
            Path folder =
                    Files.createDirectories(plan.directory().resolve("guests").resolve(name));
            spec.setBootImage(images.write(folder, name).toString());
            spec.addDisks(Disk.newBuilder().setPath(disk(folder).toString()).setFormat("raw"));
        }
        return spec.build();
    }

    private static Path disk(Path folder) throws IOException {
        Path disk = folder.resolve("disk.raw");
        try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
            file.setLength(DISK);
        }
        return disk;
    }

    static RequestContext context(String account) {
        return RequestContext.newBuilder()
                .setActor(account)
                .setReason("local cluster")
                .setRequestId(UUID.randomUUID().toString())
                .build();
    }
}
