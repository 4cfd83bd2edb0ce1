package io.drover.client;

import io.grpc.InsecureChannelCredentials;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;

/** Has gRPC and TLS initialize themselves, which is a large part of a command's time. Connects to nothing. */
public final class ClientWarmUp {
    private ClientWarmUp() {}

    public static void grpc() {
        try (AgentConnection unconnected =
                new AgentConnection(new AgentAddress("127.0.0.1", 1), InsecureChannelCredentials.create())) {
            unconnected.prepare();
        }
        ByteBufAllocator.DEFAULT.directBuffer(1).release();
    }

    /** Unpacks and loads the native TLS library. */
    public static void tls() {
        var _ = OpenSsl.isAvailable();
    }
}
