package io.drover.cli;

import io.drover.cli.command.Quiet;
import io.drover.client.AgentList;
import io.drover.platform.files.PrivateFiles;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.VmStatus;
import io.drover.shell.Surroundings;
import io.drover.tls.AccessRole;
import io.drover.tls.AuthorityNames;
import io.drover.tls.CertificateAuthority;
import io.drover.tls.CertificateSubject;
import io.drover.tls.TlsKeys;
import io.grpc.InsecureServerCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the usual commands against a stand-in for an agent, so that Java can note which classes they load. {@code
 * drover-archive} makes the class archive of the commands from that list. It needs no cluster and touches none.
 */
public final class ArchiveTraining {
    private static final List<String> COMMANDS = List.of(
            "--help",
            "status",
            "status -o json",
            "status -o yaml",
            "node list",
            "node show node1",
            "node drain node1 --dry-run",
            "vm list",
            "vm show vm1",
            "vm add vm2 --memory 1GiB --dry-run",
            "vm migrate vm1 --dry-run",
            "vm explain vm1",
            "vm set vm1 priority=high",
            "validate",
            "capacity",
            "uptime --csv",
            "incident",
            "op list",
            "events");

    private static final GetStatusResponse STATUS = GetStatusResponse.newBuilder()
            .setQuorate(true)
            .addNodes(NodeStatus.newBuilder().setName("node1"))
            .addVms(VmStatus.newBuilder().setName("vm1").setNode("node1"))
            .build();

    private ArchiveTraining() {}

    /** Takes an empty folder for its files, which the caller removes. */
    public static void main(String[] args) throws IOException {
        Path home = Path.of(args[0]);
        // The first client decides how the libraries are set up, and a command's way should be rehearsed.
        Quiet.loadAhead(Surroundings.ofProcess());
        Quiet.libraries(Surroundings.ofProcess());
        rehearse(home, InsecureServerCredentials.create(), "");

        Instant now = InstantSource.system().instant();
        CertificateAuthority authority = CertificateAuthority.create("rehearsal", AuthorityNames.LOCAL, now);
        Path keys = home.resolve("keys.pem");
        CertificateSubject subject = new CertificateSubject("node1", AccessRole.AGENT, "rehearsal");
        PrivateFiles.write(
                keys,
                authority
                        .issue(subject, List.of("127.0.0.1"), now, Duration.ofHours(1))
                        .toPem());
        ServerCredentials tls = TlsServerCredentials.newBuilder()
                .keyManager(TlsKeys.ofClient(keys, InstantSource.system()).keyManager())
                .build();
        rehearse(home, tls, "credentials: keys.pem\n");
    }

    private static void rehearse(Path home, ServerCredentials credentials, String clientKeys) throws IOException {
        ServerServiceDefinition.Builder service =
                ServerServiceDefinition.builder(ClusterServiceGrpc.getServiceDescriptor());
        ClusterServiceGrpc.getServiceDescriptor().getMethods().forEach(method -> answer(method, service));
        Server agent = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), credentials)
                .addService(service.build())
                .build()
                .start();
        try {
            Path file = Files.writeString(
                    home.resolve("client.yaml"), "agents: ['127.0.0.1:" + agent.getPort() + "']\n" + clientKeys);
            Surroundings surroundings = new Surroundings(
                    Map.of(AgentList.FILE_VARIABLE, file.toString()),
                    home,
                    "rehearsal",
                    System.out,
                    System.out,
                    Optional::empty,
                    false,
                    false,
                    InstantSource.system(),
                    ZoneId.systemDefault());
            COMMANDS.forEach(command -> Drover.run(surroundings, command.split(" ", -1)));
        } finally {
            agent.shutdownNow();
        }
    }

    /** Answers with the status, or else with an empty message. */
    private static <Q, R> void answer(MethodDescriptor<Q, R> method, ServerServiceDefinition.Builder service) {
        PrototypeMarshaller<R> type = (PrototypeMarshaller<R>) method.getResponseMarshaller();
        R response = type.getMessageClass().isInstance(STATUS)
                ? type.getMessageClass().cast(STATUS)
                : type.getMessagePrototype();
        service.addMethod(method, ServerCalls.asyncUnaryCall((request, out) -> {
            out.onNext(response);
            out.onCompleted();
        }));
    }
}
