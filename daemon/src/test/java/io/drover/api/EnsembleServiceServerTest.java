package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.EnsembleServiceGrpc;
import io.drover.proto.v1.ForceEnsembleRequest;
import io.drover.proto.v1.ForceEnsembleResponse;
import io.drover.proto.v1.RequestContext;
import io.grpc.Channel;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which node's copy of the data a forced quorum continues with. */
class EnsembleServiceServerTest {
    private final List<Server> servers = new ArrayList<>();
    private final List<ManagedChannel> channels = new CopyOnWriteArrayList<>();
    private final List<String> forced = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void ofDamagedCopiesTheMostRecentIsForcedWhicheverNodeIsAsked() throws IOException {
        Channel asked = agent("hv1", damagedAfter(5));
        agent("hv2", damagedAfter(9));
        agent("hv3", damagedAfter(7));
        agent("hv4", damagedAfter(20));
        servers.get(3).shutdownNow();

        assertThat(force(asked, true).getNode()).isEqualTo("hv2");
        assertThat(forced).isEmpty();
        assertThat(force(asked, false).getNode()).isEqualTo("hv2");
        assertThat(forced).containsExactly("hv2");
    }

    @Test
    void aNodeWithoutAUsableCopyPassesTheRequestOn() throws IOException {
        Channel asked = agent("hv1", Optional.empty());
        agent("hv2", intact());

        force(asked, false);

        assertThat(forced).containsExactly("hv2");
    }

    @Test
    void aFormerMemberDoesNotReplaceTheDamagedLastOne() throws IOException {
        Channel asked = agent("hv1", damagedAfter(5));
        agent("hv2", intact());

        force(asked, false);

        assertThat(forced).containsExactly("hv1");
    }

    @Test
    void withoutAnyCopyTheNodeThatIsAskedSaysWhy() throws IOException {
        Channel asked = agent("hv1", Optional.empty());
        agent("hv2", Optional.empty());

        assertThatThrownBy(() -> force(asked, false)).hasMessageContaining("hv1 has no server");
    }

    private static Optional<ForceEnsembleResponse.Builder> damagedAfter(long transaction) {
        return Optional.of(
                ForceEnsembleResponse.newBuilder().setAcceptsDamage(true).setLastTransaction(transaction));
    }

    private static Optional<ForceEnsembleResponse.Builder> intact() {
        return Optional.of(ForceEnsembleResponse.newBuilder().addDropped("hv9:2181"));
    }

    private Channel agent(String name, Optional<ForceEnsembleResponse.Builder> plan) throws IOException {
        int own = channels.size();
        EnsembleServiceServer.Forcing forcing = context -> {
            if (plan.isEmpty()) {
                return CompletableFuture.failedFuture(new RequestException(
                        RequestError.of(ErrorKind.NO_COORDINATOR, "not forced", name + " has no server")));
            } else if (!context.getDryRun()) {
                forced.add(name);
            }
            return CompletableFuture.completedFuture(plan.get().setNode(name).build());
        };
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new EnsembleServiceServer(
                        forcing,
                        () -> channels.stream()
                                .filter(channel -> channels.indexOf(channel) != own)
                                .map(Channel.class::cast)
                                .toList()))
                .build()
                .start();
        servers.add(server);
        channels.add(
                Grpc.newChannelBuilderForAddress("127.0.0.1", server.getPort(), InsecureChannelCredentials.create())
                        .build());
        return channels.get(own);
    }

    private static ForceEnsembleResponse force(Channel agent, boolean isDryRun) {
        return EnsembleServiceGrpc.newBlockingStub(agent)
                .forceEnsemble(ForceEnsembleRequest.newBuilder()
                        .setContext(RequestContext.newBuilder().setDryRun(isDryRun))
                        .build());
    }
}
