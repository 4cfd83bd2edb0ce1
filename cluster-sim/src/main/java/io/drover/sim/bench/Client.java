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

/** One connection to one agent, as a command that runs for long has it. */
final class Client implements AutoCloseable {
    private static final long DEADLINE_SECONDS = 60;

    private final ManagedChannel channel;

    /** Connects when it is first used. */
    Client(String address) {
        channel = Grpc.newChannelBuilder(address, InsecureChannelCredentials.create())
                .build();
    }

    /** Calls, each with a limit of a minute. */
    ClusterServiceGrpc.ClusterServiceBlockingStub calls() {
        return ClusterServiceGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    /** Of a request that changes something. */
    static RequestContext context() {
        return RequestContext.newBuilder()
                .setActor("drover-sim")
                .setReason("benchmark")
                .setRequestId(UUID.randomUUID().toString())
                .build();
    }

    /** Adds a VM that is to run, and is started on this node. */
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
