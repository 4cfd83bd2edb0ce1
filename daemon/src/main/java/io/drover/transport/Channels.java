package io.drover.transport;

import io.grpc.ChannelCredentials;
import io.grpc.ConnectivityState;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.ServerBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Keeps one open channel per agent address and shares it between calls, so that a call need not wait for a connection.
 * Thread-safe.
 *
 * <p>All channels are created here, so that they have the same security and limits.
 */
public final class Channels implements AutoCloseable {
    /** The largest request an agent accepts, in bytes. No report or order comes close. */
    private static final int REQUEST_BYTES_MAX = 4 << 20;

    /** The largest response an agent accepts from another. The status of 40,000 VMs is about 12 MB. */
    private static final int ANSWER_BYTES_MAX = 64 << 20;

    /** The most channels to keep. The least recently used is evicted first. */
    static final int CHANNELS_MAX = 256;

    // A dead host is detected within the sum of these two. gRPC allows the first no less.
    private static final long KEEP_ALIVE_SECONDS = 10;
    private static final long KEEP_ALIVE_TIMEOUT_SECONDS = 5;

    /**
     * A connection attempt begun during a network outage would back off for half a minute, whereas a new one succeeds
     * as soon as the network returns.
     */
    private static final int CONNECT_MILLIS = 3000;

    private final ChannelCredentials credentials;
    private final Map<String, ManagedChannel> byAddress = new LinkedHashMap<>(16, 0.75f, true);
    private boolean isClosed;

    /** Creates unencrypted channels. */
    public Channels() {
        this(InsecureChannelCredentials.create());
    }

    public Channels(ChannelCredentials credentials) {
        this.credentials = credentials;
    }

    /**
     * Returns the channel to an agent. It connects on first use and reconnects automatically, with a backoff of up to
     * two minutes that this call resets. Do not keep the channel: it may be replaced.
     *
     * @param address host:port
     * @throws IllegalStateException if this is closed
     */
    public synchronized ManagedChannel to(String address) {
        if (isClosed) {
            throw new IllegalStateException("channel to " + address + ": the agent is stopping");
        }
        ManagedChannel channel = byAddress.computeIfAbsent(address, this::open);
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.resetConnectBackoff();
        }
        if (byAddress.size() > CHANNELS_MAX) {
            Iterator<ManagedChannel> oldestFirst = byAddress.values().iterator();
            ManagedChannel oldest = oldestFirst.next();
            oldestFirst.remove();
            oldest.shutdown();
        }
        return channel;
    }

    /**
     * Gives an agent's server the limits these channels rely on. Without them it would treat their keepalives as abuse
     * and disconnect.
     */
    public static <B extends ServerBuilder<B>> B accept(B server) {
        return server.permitKeepAliveTime(KEEP_ALIVE_SECONDS / 2, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .maxInboundMessageSize(REQUEST_BYTES_MAX);
    }

    /**
     * Makes later calls present a renewed certificate. Calls in progress continue. A new connection is not enough,
     * because its channel would resume the old TLS session, which carries the old certificate.
     */
    public synchronized void reconnect() {
        byAddress.values().forEach(ManagedChannel::shutdown);
        byAddress.clear();
    }

    /** Closes all channels immediately and cancels their calls. */
    @Override
    public synchronized void close() {
        isClosed = true;
        byAddress.values().forEach(ManagedChannel::shutdownNow);
        byAddress.clear();
    }

    private ManagedChannel open(String address) {
        return NettyChannelBuilder.forTarget(address, credentials)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .keepAliveWithoutCalls(true)
                .idleTimeout(1, TimeUnit.DAYS)
                .maxInboundMessageSize(ANSWER_BYTES_MAX)
                .build();
    }
}
