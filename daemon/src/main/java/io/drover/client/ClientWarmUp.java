package io.drover.client;

import io.grpc.InsecureChannelCredentials;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateFactory;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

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

    public static void tls() {
        try {
            var unusedFactory = CertificateFactory.getInstance("X.509");
            var unusedKeys = KeyPairGenerator.getInstance("EC").generateKeyPair();
            SSLContext context = SSLContext.getInstance("TLS");
            // With null instead of no trust managers, Java would read all public authorities.
            context.init(new KeyManager[0], new TrustManager[0], null);
        } catch (GeneralSecurityException e) {
            // A command that needs TLS meets the same error, and reports it.
        }
    }
}
