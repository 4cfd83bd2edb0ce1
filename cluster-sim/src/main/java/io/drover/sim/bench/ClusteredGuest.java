package io.drover.sim.bench;

import io.drover.platform.messages.Times;
import io.drover.proto.v1.Disk;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.MigrateVmRequest;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.OperationStep;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.WatchOperationRequest;
import io.drover.proto.v1.WatchOperationResponse;
import io.drover.sim.lab.TestCluster;
import io.drover.sim.lab.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;

/** One QEMU guest that Drover moves around a local cluster of three. */
final class ClusteredGuest implements AutoCloseable {
    private static final String VM = "vm1";
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final TestCluster cluster;
    private final Client client;

    /** One migration as the client saw it, in milliseconds. {@code accepted} is the time until the request was answered. */
    record Moved(String target, double wall, double accepted, OperationStep step) {}

    private ClusteredGuest(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        this.client = Client.of(cluster);
    }

    /**
     * Starts the cluster in a new folder, and the guest on its first node.
     *
     * @param bandwidth the limit of a migration in bytes a second; 0 for none
     */
    static ClusteredGuest start(Path program, Path folder, GuestPlan plan, boolean hasTls, long bandwidth)
            throws IOException, InterruptedException {
        ClusteredGuest guest = new ClusteredGuest(
                Bench.startCluster(program, Files.createDirectories(folder), 3, "qemu", 0, "--tls=" + hasTls));
        try {
            var _ = guest.client
                    .calls()
                    .setConfig(SetConfigRequest.newBuilder()
                            .setContext(Client.context())
                            .putValues("migrationBandwidth", bandwidth + "B")
                            .build());
            guest.add(plan, folder.resolve("guest"));
            guest.awaitRunning("node1");
            return guest;
        } catch (IOException | RuntimeException e) {
            guest.close();
            throw e;
        }
    }

    Duration downtimeLimit() {
        return Times.fromProto(client.status().getSettings().getDowntimeLimit());
    }

    /** Returns the folder of a node's keys in QEMU's layout, which the first move with TLS writes. */
    Path keys() {
        return cluster.folder().resolve("node1/tls/qemu");
    }

    /** Moves the guest to the next node. */
    ObservedMove.Seen<Moved> move() throws IOException, InterruptedException {
        String source = client.status().getVms(0).getNode();
        String target = "node" + (Integer.parseInt(source.substring("node".length())) % 3 + 1);
        awaitRunning(source);
        return ObservedMove.during(cluster.folder(), VM, () -> migrate(target));
    }

    private void add(GuestPlan plan, Path folder) throws IOException {
        VmSpec spec = VmSpec.newBuilder()
                .setName(VM)
                .setMemory(plan.memory())
                .setCpus(1)
                .setPriority(VmPriority.VM_PRIORITY_MEDIUM)
                .setLiveMigratable(true)
                .setFailback(FailbackMode.FAILBACK_MODE_NONE)
                .setBootImage(plan.image(folder).toString())
                .addDisks(
                        Disk.newBuilder().setPath(plan.disk(folder).toString()).setFormat("raw"))
                .build();
        client.add(spec, "node1");
    }

    private void awaitRunning(String node) {
        Waits.until(VM + " runs on " + node, PAUSE, LIMIT, () -> isRunning(client.status(), node));
    }

    private static boolean isRunning(GetStatusResponse status, String node) {
        return status.getVmsList().stream()
                .anyMatch(vm -> vm.getName().equals(VM)
                        && vm.getNode().equals(node)
                        && vm.getState() == VmState.VM_STATE_RUNNING);
    }

    private Moved migrate(String target) {
        long begun = System.nanoTime();
        String id = client.calls()
                .migrateVm(MigrateVmRequest.newBuilder()
                        .setContext(Client.context())
                        .setVm(VM)
                        .setTarget(target)
                        .build())
                .getOperation()
                .getId();
        double accepted = Waits.millisSince(begun);
        Iterator<WatchOperationResponse> watch = client.calls()
                .watchOperation(WatchOperationRequest.newBuilder().setId(id).build());
        OperationRecord last = OperationRecord.getDefaultInstance();
        while (watch.hasNext()) {
            last = watch.next().getOperation();
        }
        double wall = Waits.millisSince(begun);
        if (last.getState() != OperationState.OPERATION_STATE_COMPLETED) {
            throw new IllegalStateException("the migration did not succeed: " + last);
        }
        return new Moved(target, wall, accepted, last.getSteps(0));
    }

    @Override
    public void close() {
        client.close();
        cluster.close();
    }
}
