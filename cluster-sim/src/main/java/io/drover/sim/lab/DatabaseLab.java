package io.drover.sim.lab;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.Disk;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.MigrateVmRequest;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.StoragePlan;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import io.drover.proto.v1.WatchOperationRequest;
import io.drover.sim.os.Shell;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Three nodes with networks of their own, and on them one Linux guest with a database that this process can reach.
 * Needs root. Used by one thread.
 */
public final class DatabaseLab implements AutoCloseable {
    /** The guest's name. */
    public static final String VM = "db";

    private static final long MEMORY = 256L << 20;
    private static final long NODE_MIB = 1024;
    private static final int GUEST_NUMBER = 10;

    private final LabCluster cluster;
    private final GuestSwitch network;
    private final Path builder;

    private DatabaseLab(LabCluster cluster, GuestSwitch network, Path builder) {
        this.cluster = cluster;
        this.network = network;
        this.builder = builder;
    }

    /**
     * Builds the guest, starts the cluster, and waits until the guest runs on {@code node1}. It is then still booting.
     *
     * @param root an empty folder; the guest's disk is {@code disks/disk.img} in it
     * @param builder the script {@code deploy/guest/build}
     * @param settings of the cluster, by name
     * @throws IllegalStateException if this machine cannot host it; nothing is left behind
     */
    public static DatabaseLab start(Path root, Path builder, boolean hasTls, Map<String, String> settings)
            throws IOException, InterruptedException {
        return start(root, builder, hasTls, settings, node -> {});
    }

    /** Also lets {@code prepare} change each node before it starts. */
    static DatabaseLab start(
            Path root, Path builder, boolean hasTls, Map<String, String> settings, Consumer<LabNode> prepare)
            throws IOException, InterruptedException {
        LabCluster cluster = LabCluster.of(
                root,
                new LabCluster.Layout(List.of(NODE_MIB, NODE_MIB, NODE_MIB), 3, true, Set.of()),
                FreePorts::of,
                node -> {
                    node.setLocalFolder();
                    node.setBridgeProbe();
                    node.setUpdateCommands(root);
                    prepare.accept(node);
                });
        DatabaseLab lab = null;
        try {
            List<String> namespaces = cluster.nodes().stream()
                    .map(node -> namespace(cluster, node))
                    .toList();
            lab = new DatabaseLab(cluster, GuestSwitch.between(namespaces), builder);
            lab.bringUp(root, hasTls, settings);
            return lab;
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (lab == null) {
                cluster.close();
            } else {
                lab.close();
            }
            throw e;
        }
    }

    private void bringUp(Path root, boolean hasTls, Map<String, String> settings)
            throws IOException, InterruptedException {
        Path disk = buildGuest(root.resolve("disks"), GUEST_NUMBER);
        // On a file server, each host has its own account.
        Files.setPosixFilePermissions(disk, PosixFilePermissions.fromString("rw-rw-rw-"));
        if (hasTls) {
            cluster.requireTls(root);
        }
        cluster.nodes().forEach(cluster::powerOn);
        awaitAllWell();
        var unusedConfig = cluster.ask(stub -> stub.setConfig(SetConfigRequest.newBuilder()
                .setContext(LabCluster.context())
                .putAllValues(settings)
                .build()));
        addGuest(VM, disk, "node1");
    }

    /** Adds a guest that was {@linkplain #buildGuest built}, and waits until it runs. It is then still booting. */
    public void addGuest(String name, Path disk, String node) {
        VmSpec.Builder spec = VmSpec.newBuilder()
                .setName(name)
                .setMemory(MEMORY)
                .setCpus(1)
                .setPriority(VmPriority.VM_PRIORITY_MEDIUM)
                .setLiveMigratable(true)
                .setFailback(FailbackMode.FAILBACK_MODE_NONE)
                .setMaxRestarts(3)
                .addDisks(Disk.newBuilder().setPath(disk.toString()).setFormat("raw"))
                .addNetworks(GuestSwitch.BRIDGE);
        var unusedVm = cluster.ask(stub -> stub.addVm(AddVmRequest.newBuilder()
                .setContext(LabCluster.context())
                .setSpec(spec)
                .setNode(node)
                .setDesired(DesiredState.DESIRED_STATE_RUNNING)
                .build()));
        awaitAllWell();
    }

    /** Builds a guest's disk in a folder. Its number in the network is from 11 to 254 for any but the cluster's own. */
    public Path buildGuest(Path folder, int number) throws IOException, InterruptedException {
        Process build = new ProcessBuilder(
                        builder.toString(), "--address", network.address(number) + "/24", folder.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (build.waitFor() != 0) {
            throw new IOException("the guest cannot be built: " + said);
        }
        return folder.resolve("disk.img");
    }

    public LabCluster cluster() {
        return cluster;
    }

    /** Returns a port of the cluster's guest. */
    public InetSocketAddress guest(int port) {
        return guest(GUEST_NUMBER, port);
    }

    /** Returns a port of the guest with this number. */
    public InetSocketAddress guest(int number, int port) {
        return new InetSocketAddress(network.address(number), port);
    }

    /** Waits until all nodes are up and the guest runs. */
    public void awaitAllWell() {
        cluster.awaitAllWell(Set.copyOf(cluster.nodes()));
    }

    /** Waits until the guest runs and no operation works on it, and returns its status. */
    public VmStatus awaitRunning() {
        return cluster.awaitStatus(
                        VM + " runs",
                        status -> status.getVmsList().stream()
                                .anyMatch(vm -> vm.getState() == VmState.VM_STATE_RUNNING && !vm.hasMove()))
                .getVms(0);
    }

    /** Returns the node after this one, in a circle. */
    public String after(String node) {
        List<String> nodes = cluster.nodes();
        return nodes.get((nodes.indexOf(node) + 1) % nodes.size());
    }

    /**
     * Starts a live migration, and returns the operation's ID.
     *
     * @param target empty to move only the disk
     * @param folder where the disk goes; empty to leave it
     */
    public String beginMove(String target, Optional<Path> folder) {
        MigrateVmRequest.Builder request = MigrateVmRequest.newBuilder()
                .setContext(LabCluster.context())
                .setVm(VM)
                .setTarget(target);
        folder.ifPresent(path -> request.setStorage(StoragePlan.newBuilder().setFolder(path.toString())));
        return cluster.ask(stub -> stub.migrateVm(request.build()))
                .getOperation()
                .getId();
    }

    /** Waits until an operation is over. It is watched, because polling would take processor time from the guest. */
    public OperationRecord awaitEnd(String operation) {
        return cluster.ask(stub -> {
            OperationRecord last = OperationRecord.getDefaultInstance();
            // A move may outlast the stub's deadline.
            var watch = ClusterServiceGrpc.newBlockingStub(stub.getChannel())
                    .withDeadlineAfter(LabCluster.LIMIT)
                    .watchOperation(
                            WatchOperationRequest.newBuilder().setId(operation).build());
            while (watch.hasNext()) {
                last = watch.next().getOperation();
            }
            return last;
        });
    }

    /**
     * Moves the guest as {@link #beginMove} does, and waits for the end.
     *
     * @throws IllegalStateException unless the first attempt succeeds
     */
    @CanIgnoreReturnValue
    public OperationRecord move(String target, Optional<Path> folder) {
        OperationRecord ended = awaitEnd(beginMove(target, folder));
        if (ended.getState() != OperationState.OPERATION_STATE_COMPLETED
                || ended.getSteps(0).getAttempts() != 1) {
            throw new IllegalStateException("the move did not succeed at once: " + ended + cluster.logs());
        }
        return ended;
    }

    /** Returns the node to which the switch sends the guest's frames; empty if it knows none. */
    public Optional<String> nodeBySwitch(String macAddress) {
        return network.nodeOf(macAddress).stream()
                .mapToObj(cluster.nodes()::get)
                .findFirst();
    }

    /** Returns the name of a node's network namespace. */
    public String namespace(String node) {
        return namespace(cluster, node);
    }

    private static String namespace(LabCluster cluster, String node) {
        return cluster.node(node).site().namespace().orElseThrow();
    }

    /** Returns a node's address in the network of the hosts. */
    public String address(String node) {
        return cluster.node(node).site().address();
    }

    /** Returns the guest's folder on a node. */
    public Path folder(String node) {
        return cluster.node(node).guests().resolve(VM);
    }

    /** Makes a tap on a node's bridge, for a guest that Drover does not know. */
    public void addTap(String node, String tap) {
        Shell.run("ip", "-n", namespace(node), "tuntap", "add", "dev", tap, "mode", "tap");
        Shell.run("ip", "-n", namespace(node), "link", "set", tap, "master", GuestSwitch.BRIDGE, "up");
    }

    @Override
    public void close() {
        try {
            cluster.close();
        } finally {
            network.close();
        }
    }
}
