package io.drover.api.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.drover.api.access.CallLimits.Quota;
import io.drover.proto.v1.AccessServiceGrpc;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.LeaseServiceGrpc;
import io.drover.proto.v1.ReportServiceGrpc;
import io.drover.tls.AccessRole;
import io.drover.tls.JoinToken;
import io.drover.tls.NodeTls;
import io.drover.tls.TestPki;
import io.drover.tls.TlsFolder;
import io.drover.tls.TlsKeys;
import io.drover.tls.TlsMode;
import io.drover.transport.AgentCredentials;
import io.drover.transport.Channels;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls a real server whose clock stands still. Its services are empty, so an admitted call is UNIMPLEMENTED. */
class CallLimitsTest {
    private static final String ADMITTED = "UNIMPLEMENTED";
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Quota ONE_CALL = new Quota(1, 1, Duration.ZERO, 100, LONG);

    private final AtomicLong nanos = new AtomicLong();
    private final List<Channels> clients = new ArrayList<>();
    private TestPki pki;
    private TlsKeys node;
    private CallLimits limits;
    private Server server;

    @TempDir
    private Path root;

    private void serve(Quota quota) throws IOException {
        pki = new TestPki(root);
        node = pki.keys("node1", AccessRole.AGENT);
        NodeTls tls = new NodeTls(new TlsFolder(root), node, TlsMode.ALLOW);
        limits = new CallLimits(quota, nanos::get);
        server = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        AgentCredentials.ofServer(Optional.of(tls)))
                // Keeps the calls of a connection in order.
                .directExecutor()
                .addService(new ClusterServiceGrpc.ClusterServiceImplBase() {})
                .addService(new LeaseServiceGrpc.LeaseServiceImplBase() {})
                .addService(new ReportServiceGrpc.ReportServiceImplBase() {})
                .addService(new AccessServiceGrpc.AccessServiceImplBase() {})
                .intercept(limits)
                .intercept(new Authorization(tls))
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        clients.forEach(Channels::close);
        server.shutdownNow();
        limits.close();
    }

    @Test
    void callerOverItsRateIsRefusedAndNobodyElse() throws IOException {
        serve(ONE_CALL);
        Channel script = as("script", AccessRole.VIEWER);
        Channel agent = as("node2", AccessRole.AGENT);

        assertThat(status(script)).contains(ADMITTED);
        assertThat(status(script)).contains("RESOURCE_EXHAUSTED", "from script (limit: 1 a second)");
        assertThat(List.of(status(as("other", AccessRole.VIEWER)), status(agent), status(agent)))
                .allMatch(answer -> answer.contains(ADMITTED));
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(status(script)).contains(ADMITTED);
    }

    @Test
    void renewalsAndReportsPassFromAnAddressThatIsOverItsRate() throws IOException {
        serve(ONE_CALL);
        Channel plain = connect(InsecureChannelCredentials.create());

        assertThat(status(plain)).contains(ADMITTED);
        assertThat(status(plain)).contains("too many calls from 127.0.0.1");
        assertThat(call(plain, LeaseServiceGrpc.getRenewMethod())).contains(ADMITTED);
        assertThat(call(plain, ReportServiceGrpc.getReportMethod())).contains(ADMITTED);
    }

    @Test
    void callOverTheRateWaitsItsTurn() throws IOException {
        serve(new Quota(4, 1, LONG, 100, LONG));
        Channel script = as("script", AccessRole.VIEWER);
        // The turn counts from the first call, however long a busy machine takes for that.
        long before = System.nanoTime();
        assertThat(status(script)).contains(ADMITTED);
        assertThat(status(script)).contains(ADMITTED);

        assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThanOrEqualTo(Duration.ofMillis(250));
    }

    @Test
    void openCallsAreLimitedUntilTheyEnd() throws IOException {
        serve(new Quota(1, 1_000, Duration.ZERO, 1, LONG));
        Channel script = as("script", AccessRole.VIEWER);
        assertThat(status(script)).contains(ADMITTED);
        var open = withoutRequest(script);

        assertThat(status(script)).contains("limit: 1 at a time");
        open.cancel("no longer needed", null);
        await().atMost(LONG).until(() -> status(script).contains(ADMITTED));
    }

    @Test
    void requestThatNeverArrivesEndsItsCall() throws IOException {
        serve(new Quota(1, 1, Duration.ZERO, 1, Duration.ofMillis(50)));

        assertThatThrownBy(withoutRequest(as("script", AccessRole.VIEWER))::read)
                .hasMessageContaining("did not arrive");
    }

    @Test
    void aCallerWithoutACertificateMayOfferTenTokens() throws IOException {
        serve(ONE_CALL);
        Channel stranger = connect(
                JoinToken.create(node.identity().certificate(), "node1:7443").channelCredentials());

        for (int i = 0; i < 10; i++) {
            assertThat(call(stranger, AccessServiceGrpc.getJoinMethod())).contains(ADMITTED);
        }
        assertThat(call(stranger, AccessServiceGrpc.getJoinMethod())).contains("too many calls");
    }

    private Channel as(String name, AccessRole role) throws IOException {
        return connect(pki.keys(name, role).channelCredentials());
    }

    private Channel connect(ChannelCredentials credentials) {
        Channels channels = new Channels(credentials);
        clients.add(channels);
        return channels.to("127.0.0.1:" + server.getPort());
    }

    /** Only a streaming call sends its headers ahead of its request. */
    private static BlockingClientCall<?, ?> withoutRequest(Channel channel) {
        return ClientCalls.blockingBidiStreamingCall(
                channel,
                ClusterServiceGrpc.getGetStatusMethod().toBuilder()
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .build(),
                CallOptions.DEFAULT);
    }

    private static String status(Channel channel) {
        return call(channel, ClusterServiceGrpc.getGetStatusMethod());
    }

    private static <Q, R> String call(Channel channel, MethodDescriptor<Q, R> method) {
        Q request = method.parseRequest(InputStream.nullInputStream());
        return catchThrowable(() -> ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request))
                .getMessage();
    }
}
