package io.drover.sim.bench;

import io.drover.proto.client.DroverClient;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import io.drover.sim.lab.TestCluster;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** One connection to one agent, like that of a long-running command. */
final class Client implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    private final DroverClient client;

    /** Connects on first use. */
    Client(String address) {
        this(address, InsecureChannelCredentials.create());
    }

    Client(String address, ChannelCredentials credentials) {
        client = new DroverClient(address, credentials);
    }

    /** Returns a stub with a one-minute deadline. */
    ClusterServiceGrpc.ClusterServiceBlockingStub calls() {
        return client.cluster(DEADLINE).withWaitForReady();
    }

    /** Returns the context for a mutating request. */
    static RequestContext context() {
        return DroverClient.context("benchmark").toBuilder()
                .setActor("drover-sim")
                .build();
    }

    /** Adds a VM to be started on the given node. */
    void add(VmSpec spec, String node) {
        var _ = calls().addVm(AddVmRequest.newBuilder()
                .setContext(context())
                .setSpec(spec)
                .setNode(node)
                .setDesired(DesiredState.DESIRED_STATE_RUNNING)
                .build());
    }

    GetStatusResponse status() {
        return calls().getStatus(GetStatusRequest.getDefaultInstance());
    }

    /** Fails instead of waiting for an agent that is not listening. */
    GetStatusResponse statusAtOnce() {
        return client.cluster(DEADLINE).getStatus(GetStatusRequest.getDefaultInstance());
    }

    @Override
    public void close() {
        client.close();
    }

    static long runningVms(GetStatusResponse status) {
        return status.getVmsList().stream()
                .filter(vm -> vm.getState() == VmState.VM_STATE_RUNNING)
                .count();
    }

    /** Connects to a cluster's first agent, with the cluster's credentials if it has any. */
    static Client of(TestCluster cluster) throws IOException {
        return of(cluster, "node1");
    }

    /** The same for another node. */
    static Client of(TestCluster cluster, String node) throws IOException {
        Path credentials = cluster.folder().resolve("admin.pem");
        return Files.exists(credentials)
                ? new Client(cluster.address(node), DroverClient.credentials(credentials))
                : new Client(cluster.address(node));
    }
}
