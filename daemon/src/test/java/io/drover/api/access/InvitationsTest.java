package io.drover.api.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.model.NodeId;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.CreateJoinTokenRequest;
import io.drover.proto.v1.JoinRequest;
import io.drover.proto.v1.JoinResponse;
import io.drover.proto.v1.ServerOffer;
import io.drover.proto.v1.ZooKeeperServer;
import io.drover.tls.AccessRole;
import io.drover.tls.JoinToken;
import io.drover.tls.TestPki;
import io.drover.tls.TlsFolder;
import io.drover.tls.TlsKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InvitationsTest {
    private final SortedMap<Integer, ServerAddress> servers = new TreeMap<>();
    private Instant now = Instant.now();
    private final Map<Integer, ServerOffer> offers = new TreeMap<>();
    private final List<Integer> retired = new ArrayList<>();
    private final EnsembleAccess ensemble = new EnsembleAccess() {
        @Override
        public Servers read() {
            return new Servers(servers, "the members", offers);
        }

        @Override
        public void retire(int id) {
            retired.add(id);
        }
    };
    private final Invitations invitations = new Invitations("hv1:7443", "zk:2181", ensemble, () -> now);
    private TlsFolder folder;
    private TlsKeys keys;

    @BeforeEach
    void load(@TempDir Path root) throws IOException {
        folder = new TestPki(root).issue("hv1", AccessRole.AGENT);
        keys = TlsKeys.ofNode(folder, InstantSource.system());
    }

    private JoinRequest invite(String host, String replaces) {
        String token = invitations
                .create(
                        new NodeId(host),
                        CreateJoinTokenRequest.newBuilder()
                                .setReplaces(replaces)
                                .build(),
                        keys,
                        keys.identity().certificate())
                .getToken();
        return JoinRequest.newBuilder()
                .setSecret(JoinToken.parse(" " + token + "\r\n").orElseThrow().secret())
                .setServer(ZooKeeperServer.newBuilder().setHost(host).setClientPort(2181))
                .build();
    }

    private JoinResponse.Builder redeem(JoinRequest request) {
        return invitations.redeem(request);
    }

    private void ensembleOf(int size) {
        for (int id = 1; id <= size; id++) {
            servers.put(id, new ServerAddress("hv" + id, 2888, 3888, 2181));
        }
    }

    @Test
    void returningNodeGetsNoNewPlaceAndNeedsItsOwnToken() {
        ensembleOf(3);
        JoinRequest.Builder request = invite("hv2", "").toBuilder().clearServer();

        assertThatThrownBy(() -> redeem(request.setReturningNode("hv3").build()))
                .hasMessageContaining("it is for hv2");
        assertThat(redeem(request.setReturningNode("hv2").build()).getServersList())
                .isEmpty();
        assertRefused(request.build());
    }

    @Test
    void tokenWorksOnceAndForAnHour() {
        JoinRequest superseded = invite("hv2", "");
        JoinRequest used = invite("hv2", "");
        JoinRequest late = invite("hv3", "");

        assertThat(redeem(used).getNode()).isEqualTo("hv2");
        assertRefused(used);
        assertRefused(superseded);
        assertRefused(JoinRequest.getDefaultInstance());
        now = now.plus(Duration.ofMinutes(61));
        assertRefused(late);
    }

    @Test
    void restrictedTokenEndsWithTheCredentialsOfItsAuthor() {
        JoinRequest other = invite("hv2", "");
        String token = invitations
                .create(
                        new NodeId("hv3"),
                        CreateJoinTokenRequest.getDefaultInstance(),
                        keys,
                        keys.identity().certificate())
                .getToken();

        invitations.restrict(token, () -> false);

        assertRefused(other.toBuilder()
                .setSecret(JoinToken.parse(token).orElseThrow().secret())
                .build());
        assertThat(redeem(other).getNode()).isEqualTo("hv2");
    }

    private void assertRefused(JoinRequest request) {
        assertThatThrownBy(() -> redeem(request)).hasMessageContaining("the token is not valid");
    }

    @Test
    void newHostAddsItsServerToThePresentOnes() {
        ensembleOf(2);

        JoinResponse.Builder place = redeem(invite("hv3", ""));

        assertThat(place.getServersList())
                .extracting(ZooKeeperServer::getId)
                .containsExactly(1, 2, place.getServerId());
    }

    @Test
    void externalOrFullEnsembleGetsNoMoreServers() {
        assertThat(redeem(invite("hv2", "")).getConnect()).isEqualTo("zk:2181");
        ensembleOf(5);
        assertThat(redeem(invite("hv6", "")).getConnect()).isEqualTo("hv1:2181,hv2:2181,hv3:2181,hv4:2181,hv5:2181");
    }

    @Test
    void reinstalledHostKeepsItsServerAndAReplacedOneIsLeftOut() {
        ensembleOf(3);

        assertThat(redeem(invite("hv3", "")).getServerId()).isEqualTo(3);
        assertThat(redeem(invite("hv4", "HV2")).getServersList())
                .extracting(ZooKeeperServer::getHost)
                .containsExactly("hv1", "hv3", "hv4");
        assertThatThrownBy(() -> invite("hv4", "hv9")).hasMessageContaining("0 ZooKeeper servers");
    }

    @Test
    void managedEnsembleTakesHostsIntoReserveAndRetiresAReplacedServer() {
        ensembleOf(5);
        ServerOffer managed = ServerOffer.newBuilder()
                .setReplaceAfter(Times.toProto(Duration.ofMinutes(3)))
                .build();
        offers.put(1, managed);

        JoinResponse.Builder place = redeem(invite("hv6", ""));
        assertThat(place.getReplaceAfter()).isEqualTo(managed.getReplaceAfter());
        assertThat(place.getMembers()).isEqualTo("the members");

        redeem(invite("hv3", "hv3"));
        redeem(invite("hv7", "hv2"));
        assertThat(retired).containsExactly(2);

        IntStream.rangeClosed(2, 16).forEach(id -> offers.put(id, managed));
        assertThat(redeem(invite("hv17", "")).getServerId()).isZero();
    }

    @Test
    void aTokenFallsWithTheCertificateThatAskedForIt() throws IOException {
        JoinRequest request = invite("hv2", "");
        TestPki.revoke(keys, folder);
        keys.reloadLedger();

        assertThatThrownBy(() -> redeem(request)).hasMessageContaining("the token is not valid");
    }
}
