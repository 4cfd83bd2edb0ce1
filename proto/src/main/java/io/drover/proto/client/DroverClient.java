package io.drover.proto.client;

import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.RequestContext;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** A connection to one agent, which forwards calls to the coordinator. Thread-safe. */
public final class DroverClient implements AutoCloseable {
    /** The status of a large cluster exceeds gRPC's default of 4 MiB. */
    private static final int ANSWER_BYTES_MAX = 64 << 20;

    private final ManagedChannel channel;

    /**
     * Creates a client that connects on first use.
     *
     * @param address host:port, as the agent advertises it
     */
    public DroverClient(String address, ChannelCredentials credentials) {
        channel = Grpc.newChannelBuilder(address, credentials)
                .maxInboundMessageSize(ANSWER_BYTES_MAX)
                .build();
    }

    /** Reads a file that {@code drover certs issue} wrote. */
    public static ChannelCredentials credentials(Path file) throws IOException {
        // gRPC cannot read certificates from a file that also holds a key.
        byte[] certificates = Files.readString(file)
                .replaceAll("-----BEGIN PRIVATE KEY-----[^-]+-----END PRIVATE KEY-----", "")
                .getBytes(StandardCharsets.UTF_8);
        try (InputStream key = Files.newInputStream(file)) {
            return TlsChannelCredentials.newBuilder()
                    .keyManager(new ByteArrayInputStream(certificates), key)
                    .trustManager(new ByteArrayInputStream(certificates))
                    .build();
        }
    }

    /** Returns a stub whose calls must finish within the given time from now. */
    public ClusterServiceGrpc.ClusterServiceBlockingStub cluster(Duration timeout) {
        return ClusterServiceGrpc.newBlockingStub(channel).withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Returns the context of a new change. Send the same one with each retry, so that the change is made once. */
    public static RequestContext context(String reason) {
        return RequestContext.newBuilder()
                .setReason(reason)
                .setRequestId(UUID.randomUUID().toString())
                .build();
    }

    /** Cancels the calls in progress. */
    @Override
    public void close() {
        channel.shutdownNow();
    }
}
