package io.drover.sim.lab;

import io.drover.proto.v1.ClusterServiceGrpc;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The lab's connection to one agent. */
final class AgentLink implements AutoCloseable {
    private final ManagedChannel channel;

    AgentLink(String address, ChannelCredentials credentials) {
        channel = Grpc.newChannelBuilder(address, credentials).build();
    }

    /** Returns a stub for one call. */
    ClusterServiceGrpc.ClusterServiceBlockingStub stub() {
        return stub(Duration.ofSeconds(10));
    }

    /** Returns a stub for one call with the given timeout. */
    ClusterServiceGrpc.ClusterServiceBlockingStub stub(Duration limit) {
        // Otherwise an agent that has just started stays unreachable for seconds.
        channel.resetConnectBackoff();
        return ClusterServiceGrpc.newBlockingStub(channel).withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
