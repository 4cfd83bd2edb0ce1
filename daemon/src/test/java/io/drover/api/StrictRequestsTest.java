package io.drover.api;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.UnknownFieldSet;
import io.drover.proto.v1.AccessServiceGrpc;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.CreateLoginLinkRequest;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmSpec;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrictRequestsTest {
    private static final UnknownFieldSet NEWER = UnknownFieldSet.newBuilder()
            .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
            .build();

    private Server server;
    private ManagedChannel channel;
    private ClusterServiceBlockingStub stub;

    /** A call that gets past the interceptor ends as unimplemented. */
    @BeforeEach
    void start() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new ClusterServiceGrpc.ClusterServiceImplBase() {})
                .addService(new AccessServiceGrpc.AccessServiceImplBase() {})
                .intercept(new StrictRequests())
                .build()
                .start();
        channel = NettyChannelBuilder.forAddress(server.getListenSockets().get(0))
                .usePlaintext()
                .build();
        stub = ClusterServiceGrpc.newBlockingStub(channel);
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private void assertAnswer(VmSpec.Builder spec, String text) {
        AddVmRequest request = AddVmRequest.newBuilder().setSpec(spec).build();
        assertThatThrownBy(() -> stub.addVm(request)).hasMessageContaining(text);
    }

    @Test
    void changeWithANewerFieldIsRefused() {
        assertAnswer(VmSpec.newBuilder().setUnknownFields(NEWER), "field 99 of VmSpec");
    }

    @Test
    void changeWithANewerValueIsRefused() {
        assertAnswer(VmSpec.newBuilder().setPriorityValue(42), "value 42 of VmPriority");
    }

    @Test
    void knownChangeReachesTheService() {
        assertAnswer(VmSpec.newBuilder().setName("vm1").setPriority(VmPriority.VM_PRIORITY_HIGH), "UNIMPLEMENTED");
    }

    @Test
    void queryWithANewerFieldReachesTheService() {
        GetStatusRequest query =
                GetStatusRequest.newBuilder().setUnknownFields(NEWER).build();
        assertThatThrownBy(() -> stub.getStatus(query)).hasMessageContaining("UNIMPLEMENTED");
    }

    @ParameterizedTest
    @CsvSource({"2000, UNIMPLEMENTED", "2001, at most 2000"})
    void aReasonIsLimitedAlsoWhereNoCoordinatorReadsIt(int length, String answer) {
        CreateLoginLinkRequest request = CreateLoginLinkRequest.newBuilder()
                .setContext(RequestContext.newBuilder().setReason("x".repeat(length)))
                .build();

        assertThatThrownBy(() -> AccessServiceGrpc.newBlockingStub(channel).createLoginLink(request))
                .hasMessageContaining(answer);
    }
}
