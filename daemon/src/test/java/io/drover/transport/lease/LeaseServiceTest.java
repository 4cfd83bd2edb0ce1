package io.drover.transport.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.disk.BootMark;
import io.drover.disk.NodeDisk;
import io.drover.model.NodeId;
import io.drover.model.node.NodeHome;
import io.drover.model.node.RenewalNote;
import io.drover.model.node.RenewalSeen;
import io.drover.model.node.VoterPath;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.lease.LocalVoter;
import io.drover.node.port.VoterCalls;
import io.drover.transport.Channels;
import io.drover.zookeeper.ensemble.TestPorts;
import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaseServiceTest {
    private static final VoterCalls.Sender SENDER = new VoterCalls.Sender(
            new NodeId("voter"),
            List.of("10.1.0.2:7443"),
            List.of(new VoterPath(new NodeId("other"), "10.1.0.3:7443")));
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final VoterSet FIRST = VoterSet.NONE.with(A);
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final VoterCalls.Request REQUEST =
            new VoterCalls.Request(B, 1, 1, Duration.ZERO, false, Optional.empty(), RenewalNote.NONE);

    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00.5Z");

    private final LeaseClient client = new LeaseClient(Channels::new, "prod", address -> true);
    private final AtomicInteger connections = new AtomicInteger();

    @TempDir
    private Path folder;

    private NodeDisk disk;
    private LocalVoter localVoter;
    private Server server;

    @BeforeEach
    void begin() throws Exception {
        disk = new NodeDisk(folder, folder, new BootMark(5L << 40));
        localVoter = new LocalVoter(A, LeaseTerms.UNSTORED, disk.voter(), disk, System::nanoTime);
        get(localVoter.open());
        localVoter.isNew();
        while (!localVoter.isIdle()) {
            Thread.onSpinWait();
        }
        server = serve(TestPorts.of(1)[0]);
    }

    private Server serve(int port) throws IOException {
        return serve(port, Runnable::run);
    }

    private Server serve(int port, Executor executor) throws IOException {
        return Channels.accept(
                        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)))
                .executor(executor)
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes attributes) {
                        connections.incrementAndGet();
                        return attributes;
                    }
                })
                .addService(new LeaseServer(localVoter, "prod", () -> SENDER, InstantSource.fixed(NOON)))
                .build()
                .start();
    }

    @AfterEach
    void end() {
        client.close();
        server.shutdownNow();
        disk.close();
    }

    private String address() {
        return "127.0.0.1:" + server.getPort();
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    private VoterCalls.Renewed renew(long incarnation, long version) throws Exception {
        return get(client.renew(
                address(),
                new VoterCalls.Request(
                        B, incarnation, version, Duration.ZERO, false, Optional.empty(), RenewalNote.NONE),
                DEADLINE));
    }

    @Test
    void voterLearnsWhereAnAgentJoinsFromUntilItHasJoined() throws Exception {
        RenewalNote joining = RenewalNote.joining(new NodeHome("f1", new TreeSet<>(List.of("3cecef0012ab")), "b:7443"));

        get(client.renew(
                address(), new VoterCalls.Request(B, 1, 1, Duration.ZERO, false, Optional.empty(), joining), DEADLINE));
        assertThat(localVoter.renewals()).extracting(RenewalSeen::note).containsExactly(joining);
        renew(2, 1);
        assertThat(localVoter.renewals()).extracting(RenewalSeen::note).containsExactly(RenewalNote.NONE);
    }

    @Test
    void testFailoverReachesAVoterAndIsPromisedNothing() throws Exception {
        get(client.announce(address(), FIRST, Map.of(), 1, DEADLINE));

        assertThat(get(client.rehearse(address(), B))).isTrue();
        assertThat(localVoter.renewals()).isEmpty();

        String address = address();
        server.shutdownNow().awaitTermination();
        assertThat(get(client.rehearse(address, B))).isFalse();
    }

    @Test
    void voterThatHasLostItsDiskSaysSo() throws Exception {
        VoterSet later = FIRST.nowKnown().with(B);
        assertThat(get(client.announce(address(), later, Map.of(), 1, DEADLINE)).refusal())
                .contains("has lost its saved voter state");
    }

    @Test
    void votersAnswersArriveAsTheyWereMeant() throws Exception {
        assertThat(renew(1, 0).granted()).isFalse();
        assertThat(renew(1, 0).reason()).contains("has not been told who votes");

        assertThat(get(client.announce(address(), FIRST, Map.of(), 1, DEADLINE)))
                .isEqualTo(new VoterCalls.Announced(1, ""));

        assertThat(renew(1, 1).granted()).isTrue();
        assertThat(renew(1, 1).promised()).isEqualTo(LeaseTerms.UNSTORED.duration());
        assertThat(renew(1, 0).voters()).isEqualTo(FIRST);
        assertThat(renew(1, 0).clock()).hasValue(NOON);
        assertThat(get(client.revoke(address(), B, 1, 1, DEADLINE)))
                .isPositive()
                .isLessThanOrEqualTo(LeaseTerms.UNSTORED.duration());
        assertThat(renew(1, 1).revoked()).isTrue();
        assertThat(renew(2, 1).granted()).isTrue();
    }

    @Test
    void voterThatCannotWriteDoesNotAnswerARevocation() throws IOException {
        java.nio.file.Files.createDirectory(folder.resolve("voter.new"));

        assertThatThrownBy(() -> get(client.revoke(address(), B, 1, 1, DEADLINE)))
                .hasMessageContaining("its disk cannot be written");
    }

    @Test
    void renewalAfterADeadConnectionTakesANewOne() throws Exception {
        int port = server.getPort();
        get(client.announce(address(), FIRST, Map.of(), 1, DEADLINE));
        server.shutdownNow().awaitTermination();
        // It takes connections, and never says anything. The server's thread may release the port a moment late.
        try (ServerSocket silent = await().ignoreException(BindException.class)
                .until(() -> new ServerSocket(port, 5, InetAddress.getLoopbackAddress()), ServerSocket::isBound)) {
            String voter = "127.0.0.1:" + silent.getLocalPort();
            // The first may still go by the connection that is being closed, which says so in several ways.
            String failure = "DEADLINE|UNAVAILABLE";
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> get(client.renew(voter, REQUEST, Duration.ofMillis(200))))
                        .message()
                        .containsPattern(failure);
                failure = "DEADLINE";
            }
        }
        server = serve(port);

        assertThat(get(client.renew(address(), REQUEST, Duration.ofSeconds(2))).granted())
                .as("no wait for the next try to connect")
                .isTrue();
    }

    @Test
    void slowHandshakeIsNotBegunAnew() throws Exception {

        try (ServerSocket busy = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            for (int i = 0; i < 2; i++) {
                assertThatThrownBy(() ->
                                get(client.renew("127.0.0.1:" + busy.getLocalPort(), REQUEST, Duration.ofMillis(500))))
                        .hasMessageContaining("DEADLINE");
            }

            busy.setSoTimeout(200);
            try (Socket main = busy.accept();
                    Socket spare = busy.accept()) {
                assertThatThrownBy(busy::accept)
                        .as("no connection besides %s and %s", main, spare)
                        .isInstanceOf(SocketTimeoutException.class);
            }
        }
    }

    @Test
    void promiseOfABusyVoterCountsAlthoughItIsLate() throws Exception {
        get(client.announce(address(), FIRST, Map.of(), 1, DEADLINE));
        server.shutdownNow().awaitTermination();
        Duration expected = Duration.ofSeconds(1);
        server = serve(0, CompletableFuture.delayedExecutor(expected.toMillis() + 100, TimeUnit.MILLISECONDS));

        assertThat(get(client.renew(address(), REQUEST, expected)).granted()).isTrue();
    }

    @Test
    void answerIsAwaitedForAsLongAsTheLeaseLasts() throws Exception {
        server.shutdownNow().awaitTermination();
        Duration expected = Duration.ofMillis(200);
        // One call can take several tasks, which must not each be delayed.
        CompletableFuture<Void> isAwake = new CompletableFuture<>();
        server = serve(0, task -> {
            var _ = isAwake.completeOnTimeout(null, 9 * expected.toMillis(), TimeUnit.MILLISECONDS)
                    .thenRunAsync(task);
        });
        var request = new VoterCalls.Request(
                B, 1, 1, LeaseTerms.DEFAULTS.duration(), false, Optional.empty(), RenewalNote.NONE);

        assertThat(get(client.renew(address(), request, expected)).from()).contains(SENDER);
    }

    @Test
    void voterThatAnswersSlowlyGetsNoFurtherConnection() throws Exception {
        server.shutdownNow().awaitTermination();
        Duration expected = Duration.ofMillis(500);
        server = serve(0, CompletableFuture.delayedExecutor(3 * expected.toMillis(), TimeUnit.MILLISECONDS));
        get(client.renew(address(), REQUEST, expected));

        var late = client.renew(address(), REQUEST, expected).toCompletableFuture();
        assertThatThrownBy(() -> late.get(expected.toNanos(), TimeUnit.NANOSECONDS))
                .isInstanceOf(TimeoutException.class);
        get(client.renew(address(), REQUEST, expected));

        assertThat(connections).hasValue(1);
    }

    @Test
    void renewalDoesNotWaitForAConnectionThatIsStuck() throws Exception {
        get(client.announce(address(), FIRST, Map.of(), 1, DEADLINE));
        server.shutdownNow().awaitTermination();
        ServerSocket silent = new ServerSocket(TestPorts.of(1)[0], 5, InetAddress.getLoopbackAddress());
        Duration expected = Duration.ofSeconds(2);
        var stuck = client.renew("127.0.0.1:" + silent.getLocalPort(), REQUEST, expected)
                .toCompletableFuture();
        try (Socket held = silent.accept()) {
            silent.close();
            // A process that another test is just starting holds the closed socket for a moment.
            server = await().ignoreException(IOException.class)
                    .until(() -> serve(held.getLocalPort()), Objects::nonNull);
            assertThatThrownBy(() -> stuck.get(expected.toNanos(), TimeUnit.NANOSECONDS))
                    .isInstanceOf(TimeoutException.class);

            assertThat(get(client.renew(address(), REQUEST, expected)).granted())
                    .isTrue();
            assertThat(stuck).isNotDone();
        }
    }

    @Test
    void aVoterSaysWhoItIsAndAnswersOnlyItsOwnCluster() throws Exception {
        assertThat(renew(1, 0).from()).contains(SENDER);

        try (LeaseClient stranger = new LeaseClient(Channels::new, "test", address -> true)) {
            assertThatThrownBy(() -> get(stranger.renew(address(), REQUEST, DEADLINE)))
                    .hasMessageContaining("another cluster");
        }
    }
}
