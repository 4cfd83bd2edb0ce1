package io.drover.api.access;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetBackupRequest;
import io.drover.proto.v1.GetBackupResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class UnreadAnswersTest {
    private static final GetBackupRequest REQUEST = GetBackupRequest.getDefaultInstance();

    @Test
    void largeAnswersAreRefusedWhileEarlierOnesAreUnread() throws Exception {
        CountDownLatch answered = new CountDownLatch(1);
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .intercept(new UnreadAnswers(3 << 20))
                .addService(new ClusterServiceGrpc.ClusterServiceImplBase() {
                    @Override
                    public void getBackup(GetBackupRequest request, StreamObserver<GetBackupResponse> out) {
                        out.onNext(GetBackupResponse.newBuilder()
                                .setText("x".repeat(2 << 20))
                                .build());
                        out.onCompleted();
                        answered.countDown();
                    }
                })
                .build()
                .start();
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .flowControlWindow(256 << 10)
                .build();
        ManagedChannel other = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
        try {
            ClientCall<GetBackupRequest, GetBackupResponse> stalled =
                    channel.newCall(ClusterServiceGrpc.getGetBackupMethod(), CallOptions.DEFAULT);
            stalled.start(new ClientCall.Listener<>() {}, new Metadata());
            stalled.sendMessage(REQUEST);
            stalled.halfClose();
            answered.await();

            assertThatThrownBy(() -> ClusterServiceGrpc.newBlockingStub(other).getBackup(REQUEST))
                    .hasMessageContaining("RESOURCE_EXHAUSTED");

            stalled.cancel("gone", null);
            for (int call = 0; call < 2; call++) {
                await().atMost(Duration.ofMinutes(1))
                        .ignoreExceptions()
                        .until(() -> !ClusterServiceGrpc.newBlockingStub(other)
                                .getBackup(REQUEST)
                                .getText()
                                .isEmpty());
            }
        } finally {
            channel.shutdownNow();
            other.shutdownNow();
            server.shutdownNow();
        }
    }
}
