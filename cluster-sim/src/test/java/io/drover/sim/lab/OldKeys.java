package io.drover.sim.lab;

import io.drover.config.AgentConfig;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.proto.v1.AccessServiceGrpc;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.JoinRequest;
import io.drover.proto.v1.LeaseServiceGrpc;
import io.drover.proto.v1.RenewRequest;
import io.drover.runtime.process.Closing;
import io.drover.tls.AccessRole;
import io.drover.tls.CertificateAuthority;
import io.drover.tls.CertificateSubject;
import io.drover.tls.CertifiedKey;
import io.drover.tls.JoinToken;
import io.drover.tls.NodeTls;
import io.drover.tls.TlsFolder;
import io.drover.tls.TlsKeys;
import io.drover.tls.TlsMode;
import io.drover.transport.Channels;
import io.drover.zookeeper.ClientSettings;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * An agent's keys from the CA that is being replaced, which no ledger lists, and the ways into one node with them. They
 * trust both CAs, so any refusal is the cluster's.
 */
final class OldKeys implements AutoCloseable {
    private final Closing connections = new Closing();
    private final AgentConfig target;
    private final String holder;
    private final NodeTls tls;

    /**
     * Needs a cluster that trusts both CAs.
     *
     * @param holder a node that has missed the new CA
     * @param target the node at which the keys are tried
     */
    OldKeys(SecuredCluster secured, String holder, String target) throws IOException {
        this.holder = holder;
        this.target = secured.config(target);
        TlsFolder folder = new TlsFolder(Files.createDirectory(secured.file("old-keys")));
        Files.copy(secured.keysOf(target).trusted(), folder.trusted());
        CertifiedKey identity = new CertificateAuthority(
                        CertifiedKey.read(secured.keysOf(holder).authority()))
                .issue(
                        new CertificateSubject(holder, AccessRole.AGENT, this.target.cluster()),
                        List.of("localhost"),
                        Instant.now(),
                        Duration.ofDays(1));
        Files.writeString(folder.identity(), identity.toPem());
        tls = new NodeTls(folder, TlsKeys.ofNode(folder, InstantSource.system()), TlsMode.REQUIRE);
    }

    /** Returns, for each port, a test of whether it serves these keys. A test keeps its connection. */
    Map<String, Callable<Boolean>> connect() throws IOException {
        Channel channel = connections
                .add("gRPC", new Channels(tls.keys().channelCredentials()))
                .to(target.advertisedGrpc().toString());
        HttpClient http = HttpClient.newBuilder()
                .sslContext(tls.keys().context(AccessRole.AGENT))
                .build();
        ZooKeeper zookeeper = connections.add(
                "ZooKeeper",
                new ZooKeeper(
                        server().host() + ":" + server().clientPort(),
                        20_000,
                        _ -> {},
                        new ClientSettings(Optional.of(tls))));
        RenewRequest.Builder renewal = RenewRequest.newBuilder()
                .setCluster(target.cluster())
                .setNode(holder)
                .setIncarnation(1);
        renewal.getDurationBuilder().setSeconds(1);
        return new TreeMap<>(Map.<String, Callable<Boolean>>of(
                "gRPC",
                        () -> codeOf(() -> ClusterServiceGrpc.newBlockingStub(channel)
                                        .getStatus(GetStatusRequest.getDefaultInstance()))
                                == Status.Code.OK,
                "lease",
                        () -> codeOf(() -> LeaseServiceGrpc.newBlockingStub(channel)
                                        .renew(renewal.build()))
                                == Status.Code.OK,
                "HTTP", () -> readsStatus(http, ""),
                "ZooKeeper", () -> readsRecords(zookeeper)));
    }

    String answerOfElectionPort() throws IOException {
        return ZooKeeperPort.answer(tls.keys().context(AccessRole.AGENT).getSocketFactory(), server().electionPort());
    }

    private ServerAddress server() {
        return target.zookeeper().embedded().orElseThrow().address();
    }

    private static Status.Code codeOf(Supplier<?> call) {
        try {
            var _ = call.get();
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    private static boolean readsRecords(ZooKeeper client) throws InterruptedException {
        try {
            return client.exists("/drover", false) != null;
        } catch (KeeperException _) {
            return false;
        }
    }

    /** Ignores the token's fingerprint, which only protects the joining host. */
    Status.Code join(String token) {
        try (Channels channels = new Channels(TlsChannelCredentials.newBuilder()
                .trustManager(tls.keys().trustManager(AccessRole.AGENT))
                .build())) {
            JoinToken parsed = JoinToken.parse(token).orElseThrow();
            return codeOf(() -> AccessServiceGrpc.newBlockingStub(channels.to(parsed.address()))
                    .join(JoinRequest.newBuilder()
                            .setSecret(parsed.secret())
                            .setReturningNode(holder)
                            .build()));
        }
    }

    /** Logs in by a link, without a certificate. If that succeeds, returns a test of whether the login still works. */
    Optional<Callable<Boolean>> logIn(String link) throws GeneralSecurityException, IOException, InterruptedException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {tls.keys().trustManager(AccessRole.AGENT)}, null);
        HttpClient browser = HttpClient.newBuilder().sslContext(context).build();
        HttpRequest request = page("/login")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"link\": \"" + URI.create(link).getFragment() + "\"}"))
                .build();
        return browser.send(request, HttpResponse.BodyHandlers.discarding())
                .headers()
                .firstValue("Set-Cookie")
                .map(cookie -> () -> readsStatus(browser, cookie));
    }

    private HttpRequest.Builder page(String path) {
        return HttpRequest.newBuilder(URI.create("https://" + target.advertisedHttp() + path));
    }

    private boolean readsStatus(HttpClient client, String cookie) throws InterruptedException {
        HttpRequest request = page("/status.json").header("Cookie", cookie).build();
        try {
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() {
        connections.close();
    }
}
