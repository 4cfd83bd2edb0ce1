package io.drover.sim.bench;

import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.VmSpec;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** One connection to one agent, like that of a long-running command. */
final class Client implements AutoCloseable {
    private static final long DEADLINE_SECONDS = 60;

    private final ManagedChannel channel;

    /** Connects on first use. */
    Client(String address) {
        channel = Grpc.newChannelBuilder(address, InsecureChannelCredentials.create())
                .build();
    }

    /** Returns a stub with a one-minute deadline. */
    ClusterServiceGrpc.ClusterServiceBlockingStub calls() {
        return ClusterServiceGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    /** Returns the context for a mutating request. */
    static RequestContext context() {
        return RequestContext.newBuilder()
                .setActor("drover-sim")
                .setReason("benchmark")
                .setRequestId(UUID.randomUUID().toString())
                .build();
    }

    /** Adds a VM to be started on the given node. */
    void add(VmSpec spec, String node) {
        var unused = calls().addVm(AddVmRequest.newBuilder()
                .setContext(context())
                .setSpec(spec)
                .setNode(node)
                .setDesired(DesiredState.DESIRED_STATE_RUNNING)
                .build());
    }

    GetStatusResponse status() {
        return calls().getStatus(GetStatusRequest.getDefaultInstance());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
