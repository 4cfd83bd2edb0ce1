package io.drover.api.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.drover.proto.client.DroverClient;
import io.drover.proto.v1.AccessServiceGrpc;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.HostServiceGrpc;
import io.drover.proto.v1.IntegrationServiceGrpc;
import io.drover.proto.v1.InventoryServiceGrpc;
import io.drover.proto.v1.LeaseServiceGrpc;
import io.drover.proto.v1.MigrationServiceGrpc;
import io.drover.proto.v1.ReportRequest;
import io.drover.proto.v1.ReportServiceGrpc;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.StopVmRequest;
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
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Calls every method over real TLS. The services behind the interceptor only record what reaches them. */
class AuthorizationTest {
    private static final List<ServiceDescriptor> SERVICES = List.of(
            ClusterServiceGrpc.getServiceDescriptor(),
            AccessServiceGrpc.getServiceDescriptor(),
            HostServiceGrpc.getServiceDescriptor(),
            ReportServiceGrpc.getServiceDescriptor(),
            LeaseServiceGrpc.getServiceDescriptor(),
            InventoryServiceGrpc.getServiceDescriptor(),
            IntegrationServiceGrpc.getServiceDescriptor(),
            MigrationServiceGrpc.getServiceDescriptor());

    private final List<Object> received = new CopyOnWriteArrayList<>();
    private final List<Channels> clients = new ArrayList<>();

    @TempDir
    private Path root;

    private TestPki pki;
    private TlsFolder folder;
    private TlsKeys node;
    private Server server;

    private void serve(TlsMode mode) throws IOException {
        pki = new TestPki(root);
        folder = pki.issue("node1", AccessRole.AGENT);
        node = TlsKeys.ofNode(folder, InstantSource.system());
        serve(new NodeTls(folder, node, mode));
    }

    private void serve(NodeTls tls) throws IOException {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                AgentCredentials.ofServer(Optional.of(tls)));
        for (ServiceDescriptor service : SERVICES) {
            ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(service);
            service.getMethods().forEach(method -> addRecorder(definition, method));
            builder.addService(definition.build());
        }
        server = builder.intercept(new Authorization(tls)).build().start();
    }

    private <Q, R> void addRecorder(ServerServiceDefinition.Builder definition, MethodDescriptor<Q, R> method) {
        definition.addMethod(method, ServerCalls.asyncBidiStreamingCall(out -> new StreamObserver<Q>() {
            @Override
            public void onNext(Q request) {
                received.add(request);
                out.onNext(method.parseResponse(InputStream.nullInputStream()));
            }

            @Override
            public void onError(Throwable failure) {
                received.add(Status.fromThrowable(failure).getCode());
            }

            @Override
            public void onCompleted() {
                out.onCompleted();
            }
        }));
    }

    @AfterEach
    void stop() {
        clients.forEach(Channels::close);
        server.shutdownNow();
    }

    private Channel connect(ChannelCredentials credentials) {
        Channels channels = new Channels(credentials);
        clients.add(channels);
        return channels.to("127.0.0.1:" + server.getPort());
    }

    private Channel as(AccessRole role) throws IOException {
        return connect(pki.keys("caller", role).channelCredentials());
    }

    private static Stream<MethodDescriptor<?, ?>> methods() {
        return SERVICES.stream().flatMap(service -> service.getMethods().stream());
    }

    private static List<String> allowed(Channel channel) {
        return methods()
                .filter(method -> call(channel, method, "caller") == Status.Code.OK)
                .map(MethodDescriptor::getBareMethodName)
                .toList();
    }

    private static <Q, R> Status.Code call(Channel channel, MethodDescriptor<Q, R> method, String node) {
        Message.Builder request = ((Message) method.parseRequest(InputStream.nullInputStream())).toBuilder();
        Optional.ofNullable(request.getDescriptorForType().findFieldByName("node"))
                .ifPresent(field -> request.setField(field, node));
        try {
            var _ = ClientCalls.blockingUnaryCall(
                    channel,
                    method,
                    CallOptions.DEFAULT,
                    method.parseRequest(request.build().toByteString().newInput()));
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    @Test
    void everyMethodDeclaresARoleAndEachRoleDoesExactlyWhatItMay() throws IOException {
        serve(TlsMode.REQUIRE);
        List<String> all = methods().map(MethodDescriptor::getBareMethodName).toList();
        List<String> viewer = words(
                "Join GetStatus GetQuorum GetConfig GetCapacity ExplainVm ListOperations GetOperation WatchOperation ListEvents"
                        + " WatchEvents DiscoverVms GetIncident GetAvailability GetLoad ParseTime GetBackup CreateLoginLink");
        List<String> operator = new ArrayList<>(viewer);
        operator.addAll(
                words(
                        "DrainNode ResumeNode EvacuateNode Balance SetMaintenance StopCluster ClearQuarantine ClearFaults StartVm StopVm RestartVm MigrateVm CancelVm CancelOperation"
                                + " StartVms StopVms RestartVms MigrateVms StartMaintenance ResumeMaintenance PauseMaintenance CancelMaintenance DismissMissedUpdates"));
        List<String> administrator = new ArrayList<>(all);
        administrator.removeAll(
                words("Report Renew Revoke Announce Migrate CheckMigration CheckReception CheckGuest ExchangeLedger"
                        + " ListHostVms GetRoleOwners RemoveRole RunChore GetGuestLog ListWatches ListLoad"
                        + " ExchangeKeys GetSerialNumber AdvanceAuthority ListEventSegments GetEventSegment"));

        assertThat(allowed(as(AccessRole.VIEWER))).hasSameElementsAs(viewer);
        assertThat(allowed(as(AccessRole.OPERATOR))).hasSameElementsAs(operator);
        assertThat(allowed(as(AccessRole.ADMINISTRATOR))).hasSameElementsAs(administrator);
        assertThat(allowed(as(AccessRole.AGENT))).hasSameElementsAs(all);
    }

    private static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }

    @Test
    void aCallerWithoutACertificateCanOnlyOfferAToken() throws IOException {
        serve(TlsMode.REQUIRE);
        TlsKeys foreign = new TestPki(root.resolve("foreign")).keys("caller", AccessRole.AGENT);
        TlsChannelCredentials.Builder trusting =
                TlsChannelCredentials.newBuilder().trustManager(node.trustManager(AccessRole.AGENT));

        assertThat(allowed(connect(InsecureChannelCredentials.create()))).isEmpty();
        assertThat(allowed(connect(trusting.build()))).containsExactly("Join");
        assertThat(allowed(connect(trusting.keyManager(foreign.keyManager()).build())))
                .isEmpty();
    }

    @Test
    void clientsTrustOnlyAgentsAndATokenOnlyItsOwn() throws IOException {
        serve(TlsMode.REQUIRE);
        JoinToken token = JoinToken.create(node.identity().certificate(), "node1:7443");
        assertThat(allowed(connect(token.channelCredentials()))).containsExactly("Join");

        server.shutdownNow();
        serve(new NodeTls(folder, pki.keys("impostor", AccessRole.ADMINISTRATOR), TlsMode.REQUIRE));

        assertThat(allowed(connect(token.channelCredentials()))).isEmpty();
        assertThat(allowed(as(AccessRole.AGENT))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"ALLOW", "PREFER"})
    void plainCallersKeepWorkingDuringTheSwitchButGetNoKeys(TlsMode mode) throws IOException {
        serve(mode);

        assertThat(allowed(connect(InsecureChannelCredentials.create())))
                .contains("StopVm", "Renew")
                .doesNotContain("IssueCertificate", "CreateJoinToken", "Join", "ExchangeLedger");
        assertThat(allowed(as(AccessRole.VIEWER))).contains("GetStatus").doesNotContain("StopVm");
    }

    @Test
    void certificateNamesTheCallerUnlessAnAgentForwards() throws IOException {
        serve(TlsMode.REQUIRE);
        StopVmRequest request = StopVmRequest.newBuilder()
                .setContext(RequestContext.newBuilder().setActor("somebody else"))
                .build();
        for (AccessRole role : List.of(AccessRole.OPERATOR, AccessRole.AGENT)) {
            var _ = ClusterServiceGrpc.newBlockingStub(as(role)).stopVm(request);
        }

        assertThat(received)
                .extracting(each -> ((StopVmRequest) each).getContext().getActor())
                .containsExactly("caller", "somebody else");
    }

    @Test
    void agentSpeaksOnlyForItself() throws IOException {
        serve(TlsMode.REQUIRE);
        Channel agent = as(AccessRole.AGENT);

        assertThat(call(agent, LeaseServiceGrpc.getRenewMethod(), "node2")).isEqualTo(Status.Code.PERMISSION_DENIED);
        assertThat(call(agent, ReportServiceGrpc.getReportMethod(), "node2")).isEqualTo(Status.Code.PERMISSION_DENIED);
        assertThat(received).noneMatch(Message.class::isInstance);
    }

    @Test
    void revocationEndsOpenConnectionsAndStreams() throws Exception {
        serve(TlsMode.REQUIRE);
        TlsKeys caller = pki.keys("caller", AccessRole.AGENT);
        Channel channel = connect(caller.channelCredentials());
        var stream = ClientCalls.blockingBidiStreamingCall(
                channel, ReportServiceGrpc.getReportMethod(), CallOptions.DEFAULT);
        ReportRequest report = ReportRequest.newBuilder().setNode("caller").build();
        stream.write(report);
        assertThat(stream.read()).isNotNull();

        TestPki.revoke(caller, folder);
        node.reloadLedger();
        stream.write(report);

        assertThatThrownBy(stream::read).hasMessageContaining("is revoked");
        await().untilAsserted(() -> assertThat(received).containsExactly(report, Status.Code.CANCELLED));
        assertThat(allowed(channel)).containsExactly("Join");
        Channel fresh = connect(caller.channelCredentials());
        assertThat(allowed(fresh)).containsExactly("Join");
        assertThatThrownBy(() ->
                        ClusterServiceGrpc.newBlockingStub(fresh).getStatus(GetStatusRequest.getDefaultInstance()))
                .hasMessageContaining("the certificate of caller is revoked");
    }

    @Test
    void clientLibraryUsesIssuedCredentials() throws IOException {
        serve(TlsMode.REQUIRE);
        Path file = pki.issue("script", AccessRole.OPERATOR).identity();
        try (DroverClient client = new DroverClient("localhost:" + server.getPort(), DroverClient.credentials(file))) {
            var _ = client.cluster(Duration.ofMinutes(1))
                    .stopVm(StopVmRequest.newBuilder()
                            .setContext(DroverClient.context("test"))
                            .build());
        }

        assertThat(received).singleElement().asString().contains("script");
    }
}
