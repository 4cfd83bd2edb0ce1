package io.drover.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.grpc.ChannelCredentials;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A lazily opened connection to one agent. Use from one thread only. */
final class AgentConnection implements AutoCloseable {
    private static final int GREATEST_MESSAGE = 64 << 20;
    private static final long CLOSE_MILLIS = 100;

    private final AgentAddress address;
    private final ChannelCredentials credentials;
    private @Nullable ManagedChannel channel;
    private @Nullable EventLoopGroup loop;

    AgentConnection(AgentAddress address, ChannelCredentials credentials) {
        this.address = address;
        this.credentials = credentials;
    }

    AgentAddress address() {
        return address;
    }

    /**
     * Returns a stub for this agent. A refused connection surfaces as {@code UNAVAILABLE}, with its cause, when the
     * stub is used.
     *
     * @param limit how long to wait for the agent to accept or refuse
     * @return empty on timeout; connecting continues for a later attempt
     */
    Optional<ClusterServiceBlockingStub> stub(Duration limit) throws InterruptedException {
        ManagedChannel current = prepare();
        return settled(current, limit) ? Optional.of(ClusterServiceGrpc.newBlockingStub(current)) : Optional.empty();
    }

    /** Returns the channel, which connects when it is first used. */
    @CanIgnoreReturnValue
    ManagedChannel prepare() {
        if (channel == null) {
            channel = open();
        }
        return channel;
    }

    /** Closes the connection. The next use reconnects. */
    void drop() {
        ManagedChannel current = channel;
        if (current != null) {
            current.shutdownNow();
            channel = null;
        }
    }

    /** Closes the connection and ends its thread. Java would wait 0.3 s at its exit for a thread that selects. */
    @Override
    public void close() {
        ManagedChannel current = channel;
        drop();
        try {
            if (loop != null && (current == null || current.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS))) {
                loop.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS).await(CLOSE_MILLIS);
                loop = null;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private ManagedChannel open() {
        if (loop == null) {
            loop = new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("drover-client", true), NioIoHandler.newFactory());
        }
        return NettyChannelBuilder.forAddress(new InetSocketAddress(address.host(), address.port()), credentials)
                .eventLoopGroup(loop)
                .channelType(NioSocketChannel.class)
                .directExecutor()
                .maxInboundMessageSize(GREATEST_MESSAGE)
                // Agents are reached directly; a proxy set up for browsing would only be in the way.
                .proxyDetector(server -> null)
                .build();
    }

    private static boolean settled(ManagedChannel channel, Duration limit) throws InterruptedException {
        // The first call loads the library, so start the timeout after it.
        ConnectivityState state = channel.getState(true);
        Deadline end = MonotonicClock.SYSTEM.in(limit);
        while (true) {
            if (state == ConnectivityState.READY || state == ConnectivityState.TRANSIENT_FAILURE) {
                return true;
            }
            CountDownLatch changed = new CountDownLatch(1);
            channel.notifyWhenStateChanged(state, changed::countDown);
            if (!changed.await(end.remainingNs(), TimeUnit.NANOSECONDS)) {
                return false;
            }
            state = channel.getState(true);
        }
    }
}
