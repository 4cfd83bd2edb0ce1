package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.SetIntegrationRequest;
import io.drover.proto.v1.SetIntegrationResponse;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only a person who has seen a BMC's fingerprint can make the cluster trust it. */
class BmcTrustTest {
    private static final String FINGERPRINT = "ab".repeat(32);

    private final List<String> trusted = new CopyOnWriteArrayList<>();
    private Server server;
    private Run run;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new ClusterServiceGrpc.ClusterServiceImplBase() {
                    @Override
                    public void setIntegration(
                            SetIntegrationRequest request, StreamObserver<SetIntegrationResponse> out) {
                        if (!request.getContext().getDryRun()) {
                            trusted.add(request.getValuesOrDefault("fingerprint", "nothing"));
                        }
                        out.onNext(SetIntegrationResponse.newBuilder()
                                .setFingerprint(FINGERPRINT)
                                .addEffects(FINGERPRINT)
                                .build());
                        out.onCompleted();
                    }
                })
                .build()
                .start();
        run = new Run(home).agents("127.0.0.1:" + server.getPort());
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
    }

    @Test
    void yesTrustsNothingEvenAtATerminal() {
        run.drover("integration", "set", "bmc", "hv1", "url=bmc", "--yes");
        run.atTerminal().drover("integration", "set", "bmc", "hv1", "url=bmc", "--yes");

        assertThat(trusted).containsExactly("nothing", "nothing");
    }

    @Test
    void personTrustsTheFingerprintThatWasShown() {
        Run.Result result = run.atTerminal("y").drover("integration", "set", "bmc", "hv1", "url=bmc");

        assertThat(result.err()).contains(FINGERPRINT);
        assertThat(trusted).containsExactly(FINGERPRINT);
    }
}
