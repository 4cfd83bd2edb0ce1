package io.drover.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.Disk;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmStatus;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ChannelsTest {
    /** By itself a channel pauses for 1 s after its first attempt, then for 1.6 s, 2.6 s and so on: 20 s for so many. */
    private static final int ATTEMPTS = 7;

    @Test
    void askingForAChannelSkipsItsBackOff() throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Channels channels = new Channels()) {
            Thread hangsUp = new Thread(() -> hangUpOnAll(server, attempts), "hangs-up");
            hangsUp.setDaemon(true);
            hangsUp.start();
            String address = "127.0.0.1:" + server.getLocalPort();
            ManagedChannel first = channels.to(address);
            assertThat(first.getState(true)).isEqualTo(ConnectivityState.IDLE);

            await("attempts to connect")
                    .atMost(Duration.ofSeconds(10))
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> channels.to(address).equals(first) && attempts.get() >= ATTEMPTS);
        }
    }

    /** An agent that does not coordinate asks the coordinator for the status. */
    @Test
    void theStatusOfTheLargestClusterGetsThrough() throws IOException {
        GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
        for (int i = 0; i < 40_000; i++) {
            VmSpec spec = VmSpec.newBuilder()
                    .setName("vm" + i)
                    .setHypervisorId(new UUID(i, i).toString())
                    .setDefinition(
                            "C:\\ClusterStorage\\Volume1\\vm" + i + "\\Virtual Machines\\" + new UUID(i, i) + ".vmcx")
                    .addDisks(Disk.newBuilder().setPath("C:\\ClusterStorage\\Volume1\\vm" + i + "\\system.vhdx"))
                    .build();
            status.addVms(VmStatus.newBuilder()
                    .setName("vm" + i)
                    .setNode("host" + i % 1_000)
                    .setSpec(spec));
        }
        GetStatusResponse answer = status.build();
        assertThat(answer.getSerializedSize()).isGreaterThan(4 << 20);
        Server server = Channels.accept(
                        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                .addService(new ClusterServiceGrpc.ClusterServiceImplBase() {
                    @Override
                    public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> observer) {
                        observer.onNext(answer);
                        observer.onCompleted();
                    }
                })
                .build()
                .start();
        try (Channels channels = new Channels()) {
            assertThat(ClusterServiceGrpc.newBlockingStub(channels.to("127.0.0.1:" + server.getPort()))
                            .withDeadlineAfter(30, TimeUnit.SECONDS)
                            .getStatus(GetStatusRequest.getDefaultInstance())
                            .getVmsCount())
                    .isEqualTo(40_000);
        } finally {
            server.shutdownNow();
        }
    }

    private static void hangUpOnAll(ServerSocket server, AtomicInteger attempts) {
        try {
            while (true) {
                server.accept().close();
                attempts.incrementAndGet();
            }
        } catch (IOException e) {
            // The test is over.
        }
    }
}
