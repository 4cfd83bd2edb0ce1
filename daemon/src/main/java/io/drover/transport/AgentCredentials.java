package io.drover.transport;

import io.drover.tls.NodeTls;
import io.drover.tls.TlsKeys;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import java.util.Optional;

/** The gRPC credentials of an agent, by its {@link io.drover.tls.TlsMode}. */
public final class AgentCredentials {
    private AgentCredentials() {}

    public static ChannelCredentials ofChannels(Optional<NodeTls> tls) {
        return tls.filter(own -> own.mode().connectsWithTls())
                .map(own -> own.keys().channelCredentials())
                .orElseGet(InsecureChannelCredentials::create);
    }

    /** Returns the credentials of channels to voters, whose certificates may be out of date. */
    public static ChannelCredentials ofLeases(NodeTls tls) {
        return tls.mode().connectsWithTls() ? tls.keys().leaseCredentials() : InsecureChannelCredentials.create();
    }

    /**
     * The handshake does not demand a certificate, because a joining host has none, and takes one that is revoked
     * or out of date. Each call must be authorized.
     */
    public static ServerCredentials ofServer(Optional<NodeTls> tls) {
        ServerCredentials plain = InsecureServerCredentials.create();
        if (tls.isEmpty()) {
            return plain;
        }
        TlsKeys keys = tls.get().keys();
        ServerCredentials secure = TlsServerCredentials.newBuilder()
                .keyManager(keys.keyManager())
                .trustManager(keys.trustManagerForCallers())
                .clientAuth(TlsServerCredentials.ClientAuth.OPTIONAL)
                .build();
        return tls.get().mode().acceptsPlain() ? TlsOrPlain.of(secure, plain) : secure;
    }
}
