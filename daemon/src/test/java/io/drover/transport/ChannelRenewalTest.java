package io.drover.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.config.TlsConfig;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.tls.AccessRole;
import io.drover.tls.NodeTls;
import io.drover.tls.TestPki;
import io.drover.tls.TlsMode;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChannelRenewalTest {
    @Test
    void callsAfterARenewalPresentTheNewCertificate(@TempDir Path folder) throws Exception {
        TestPki pki = new TestPki(folder);
        NodeTls caller = new TlsConfig(pki.issue("a", AccessRole.AGENT), TlsMode.REQUIRE).load(InstantSource.system());
        NodeTls callee = new TlsConfig(pki.issue("b", AccessRole.AGENT), TlsMode.REQUIRE).load(InstantSource.system());
        AtomicReference<SSLSession> session = new AtomicReference<>();
        Server server = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        AgentCredentials.ofServer(Optional.of(callee)))
                .addService(new ClusterServiceGrpc.ClusterServiceImplBase() {
                    @Override
                    public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> out) {
                        out.onNext(GetStatusResponse.getDefaultInstance());
                        out.onCompleted();
                    }
                })
                .intercept(new ServerInterceptor() {
                    @Override
                    public <Q, R> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                        session.set(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
                        return next.startCall(call, headers);
                    }
                })
                .build()
                .start();
        try (Channels channels = new Channels(AgentCredentials.ofChannels(Optional.of(caller)))) {
            for (int renewals = 0; renewals < 3; renewals++) {
                var _ = ClusterServiceGrpc.newBlockingStub(channels.to("127.0.0.1:" + server.getPort()))
                        .getStatus(GetStatusRequest.getDefaultInstance());
                assertThat(session.get().getPeerCertificates()[0])
                        .as("after %d renewals", renewals)
                        .isEqualTo(caller.keys().identity().certificate());

                pki.issue("a", AccessRole.AGENT);
                assertThat(caller.keys().reload()).isTrue();
                channels.reconnect();
            }
        } finally {
            server.shutdownNow();
        }
    }
}
