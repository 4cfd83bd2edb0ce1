package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.drover.config.AgentConfig;
import io.drover.config.ConfigFile;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.proto.v1.AccessServiceGrpc;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.JoinRequest;
import io.drover.proto.v1.LeaseServiceGrpc;
import io.drover.proto.v1.RenewRequest;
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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The CA is replaced while one host is down, and the coordinator is killed halfway. */
@WithClusters
class ReplacedCaLabTest {

    private static final String ABSENT = "node3";
    private static final Duration LEASE = Duration.ofSeconds(40);

    private Clusters clusters;
    private HypervCluster cluster;

    /** The node that is never restarted, so that its connections, links and tokens last. */
    private AgentConfig steady;

    /** An agent's keys from the old CA, which no ledger lists. They trust both CAs, so any refusal is the cluster's. */
    private NodeTls old;

    @Test
    @Timeout(900)
    void vmsKeepRunningAndTheOldKeyOpensNothing(Clusters clusters) throws Exception {
        this.clusters = clusters;
        cluster = clusters.hyperv(0, LEASE, "--tls");
        cluster.add("vm1", "node1", "");
        cluster.add("vm2", "node2", "");
        cluster.run("vm set vm1 protection=highly-available --yes");
        cluster.run("vm set vm2 protection=highly-available --yes");
        cluster.run("certs issue ups --role operator --for 2d --out "
                + clusters.folder().resolve("ups.pem"));
        cluster.awaitStatus("credentials of ups");
        cluster.awaitAllUp();
        cluster.crash(ABSENT);
        cluster.until(() -> cluster.run("node confirm-dead " + ABSENT + " --reason test --force --yes"));
        cluster.until(() -> assertThat(cluster.run("certs replace-ca --dry-run"))
                .contains("ups (operator) stop working", ABSENT + " is down"));
        List<String> stateChanges = stateChanges();
        String coordinator = json("status").required("coordinator").asText();
        steady = ConfigFile.read(cluster.configOf(coordinator.equals("node1") ? "node2" : "node1"));

        cluster.run("certs replace-ca --trust-only --yes");
        old = keysOfOldAuthority();
        Map<String, Callable<Boolean>> open = connect();
        HttpClient browser = browser();
        String cookie = logIn(link()).orElseThrow();
        open.put("login", () -> readsStatus(browser, cookie));
        open.forEach((name, works) ->
                cluster.until(() -> assertThat(works.call()).as(name).isTrue()));
        String link = link();
        String token = token();

        replaceAndKill(coordinator);

        assertAllFail(open);
        assertAllFail(connect());
        assertThat(ClosedClusterLabTest.answer(
                        old.keys().context(AccessRole.AGENT).getSocketFactory(),
                        steady.zookeeper().embedded().orElseThrow().address().electionPort()))
                .startsWith("refused");
        assertThat(logIn(link)).isEmpty();
        assertThat(join(token)).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(readsStatus(browser, logIn(link()).orElseThrow())).isTrue();
        assertThat(Command.run(
                                clusters.folder(),
                                Map.of(
                                        "DROVER_CREDENTIALS",
                                        clusters.folder().resolve("ups.pem").toString()),
                                List.of("status"))
                        .err())
                .contains("if the cluster's CA was replaced");
        assertZooKeeperRests(List.of("node1", "node2"));
        bringBackTheAbsentHost();
        assertZooKeeperRests(HypervCluster.NODES);
        assertThat(stateChanges()).as(cluster::story).isEqualTo(stateChanges);
        cluster.run("vm migrate vm1 --to " + ABSENT + " --wait");
        cluster.awaitTruth("vm1", "restarts 0 hosts HV1>HV3");
        cluster.awaitTruth("vm2", "restarts 0 hosts HV2");
    }

    /** The command is killed too, once the coordinator shows its new certificate. */
    private void replaceAndKill(String coordinator) throws Exception {
        TlsFolder folder = folderOf(coordinator);
        String before = Files.readString(folder.identity());
        try (Command command = cluster.start("certs", "replace-ca", "--yes")) {
            cluster.until(() -> assertThat(Files.readString(folder.identity()).equals(before))
                    .as(command.errSoFar())
                    .isFalse());
            cluster.killAgent(coordinator);
        }
        assertThat(folder.nextAuthority()).exists();
        cluster.agent(coordinator).onExit().join();
        cluster.startAgent(coordinator);

        assertThat(cluster.run("certs replace-ca --yes --timeout 1m"))
                .contains("done (3 of 3)", "certs issue \"ups\" --role operator", "drover node token " + ABSENT);
        Instant end = Instant.now();
        cluster.until(() -> assertThat(List.of("node1", "node2"))
                .allMatch(node -> cluster.leaseEnd(node).isAfter(end.plus(LEASE))));
    }

    /** The servers check each other's certificates every five seconds. Leases measure out several of those checks. */
    private void assertZooKeeperRests(List<String> nodes) throws Exception {
        cluster.until(
                () -> assertThat(json("status").path("coordinator").asText()).isIn(nodes));
        JsonNode epoch = json("status").required("epoch");
        List<String> disconnections = disconnections(nodes);
        Instant end = Instant.now().plus(TlsKeys.RELOAD_EVERY.multipliedBy(4));

        cluster.until(
                () -> assertThat(nodes).allMatch(node -> cluster.leaseEnd(node).isAfter(end.plus(LEASE))));

        assertThat(disconnections(nodes)).isEqualTo(disconnections);
        assertThat(json("status").required("epoch")).as(cluster::story).isEqualTo(epoch);
    }

    private List<String> disconnections(List<String> nodes) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String node : nodes) {
            lines.addAll(Files.readAllLines(
                    cluster.dataFolder(node).resolve("zookeeper/server.log"), StandardCharsets.ISO_8859_1));
        }
        return lines.stream().filter(line -> line.contains("is disconnected")).toList();
    }

    private void bringBackTheAbsentHost() throws Exception {
        assertThat(json("status").required("toDo").toString())
                .contains("drover node token " + ABSENT, "drover certs rejoin TOKEN")
                .doesNotContain("by itself");
        cluster.revive(ABSENT);
        String address =
                ConfigFile.read(cluster.configOf(ABSENT)).advertisedGrpc().toString();
        cluster.until(
                () -> assertThat(cluster.tryRun("status --agents " + address).err())
                        .contains("cannot verify its certificate"));

        cluster.run("certs rejoin " + token() + " --config " + cluster.configOf(ABSENT));

        cluster.awaitAllUp();
        cluster.awaitStatus("Healthy");
        assertThat(folderOf(ABSENT).trusted())
                .hasSameTextualContentAs(folderOf("node1").trusted());
    }

    private NodeTls keysOfOldAuthority() throws IOException {
        TlsFolder folder = new TlsFolder(Files.createDirectory(clusters.folder().resolve("old")));
        Files.copy(folderOf("node1").trusted(), folder.trusted());
        CertifiedKey identity = new CertificateAuthority(
                        CertifiedKey.read(folderOf(ABSENT).authority()))
                .issue(
                        new CertificateSubject(ABSENT, AccessRole.AGENT, steady.cluster()),
                        List.of("localhost"),
                        Instant.now(),
                        Duration.ofDays(1));
        Files.writeString(folder.identity(), identity.toPem());
        return new NodeTls(folder, TlsKeys.ofNode(folder, InstantSource.system()), TlsMode.REQUIRE);
    }

    /** Returns, for each port, a test of whether it serves the old key. A test keeps its connection. */
    private Map<String, Callable<Boolean>> connect() throws IOException {
        Channel channel = clusters.closeLater(new Channels(old.keys().channelCredentials()))
                .to(steady.advertisedGrpc().toString());
        HttpClient http = HttpClient.newBuilder()
                .sslContext(old.keys().context(AccessRole.AGENT))
                .build();
        ServerAddress server = steady.zookeeper().embedded().orElseThrow().address();
        ZooKeeper zookeeper = clusters.closeLater(new ZooKeeper(
                server.host() + ":" + server.clientPort(), 20_000, event -> {}, new ClientSettings(Optional.of(old))));
        RenewRequest.Builder renewal = RenewRequest.newBuilder()
                .setCluster(steady.cluster())
                .setNode(ABSENT)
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

    private static void assertAllFail(Map<String, Callable<Boolean>> tests) throws Exception {
        for (Map.Entry<String, Callable<Boolean>> test : tests.entrySet()) {
            assertThat(test.getValue().call()).as(test.getKey()).isFalse();
        }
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
        } catch (KeeperException e) {
            return false;
        }
    }

    /** Ignores the token's fingerprint, which only protects the joining host. */
    private Status.Code join(String token) {
        try (Channels channels = new Channels(TlsChannelCredentials.newBuilder()
                .trustManager(old.keys().trustManager(AccessRole.AGENT))
                .build())) {
            JoinToken parsed = JoinToken.parse(token).orElseThrow();
            return codeOf(() -> AccessServiceGrpc.newBlockingStub(channels.to(parsed.address()))
                    .join(JoinRequest.newBuilder()
                            .setSecret(parsed.secret())
                            .setReturningNode(ABSENT)
                            .build()));
        }
    }

    private HttpClient browser() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {old.keys().trustManager(AccessRole.AGENT)}, null);
        return HttpClient.newBuilder().sslContext(context).build();
    }

    /** Returns the cookie. */
    private Optional<String> logIn(String link) throws Exception {
        HttpRequest request = page("/login")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"link\": \"" + URI.create(link).getFragment() + "\"}"))
                .build();
        return browser()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .headers()
                .firstValue("Set-Cookie");
    }

    private HttpRequest.Builder page(String path) {
        return HttpRequest.newBuilder(URI.create("https://" + steady.advertisedHttp() + path));
    }

    private boolean readsStatus(HttpClient client, String cookie) throws InterruptedException {
        try {
            return client.send(
                                    page("/status.json")
                                            .header("Cookie", cookie)
                                            .build(),
                                    HttpResponse.BodyHandlers.discarding())
                            .statusCode()
                    == 200;
        } catch (IOException e) {
            return false;
        }
    }

    private String link() throws IOException {
        return json("page --as anna --agents " + steady.advertisedGrpc())
                .required("url")
                .asText();
    }

    private String token() throws IOException {
        return json("node token " + ABSENT + " --agents " + steady.advertisedGrpc())
                .required("token")
                .asText();
    }

    private JsonNode json(String line) throws IOException {
        return new ObjectMapper().readTree(cluster.tryRun(line + " -o json").out());
    }

    private TlsFolder folderOf(String node) {
        return new TlsFolder(cluster.dataFolder(node).resolve("tls"));
    }

    private List<String> stateChanges() throws Exception {
        return cluster.report("touches").stream()
                .filter(line -> line.contains("RequestStateChange"))
                .toList();
    }
}
