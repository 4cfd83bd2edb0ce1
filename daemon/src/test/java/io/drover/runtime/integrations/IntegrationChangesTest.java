package io.drover.runtime.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.drover.api.ClusterAccess;
import io.drover.api.ConfigResponses;
import io.drover.api.access.Authorization;
import io.drover.api.notify.Notification;
import io.drover.codec.RecordCodec;
import io.drover.codec.SettingsCodec;
import io.drover.config.AgentConfig;
import io.drover.config.ConfigFile;
import io.drover.coordination.RecordKey;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.fencing.redfish.FakeRedfish;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.NodeHome;
import io.drover.model.node.NodeRecordBuilder;
import io.drover.model.node.ProbeStatus;
import io.drover.model.problem.RequestException;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.Integrations;
import io.drover.proto.v1.ClusterSettingsRecord;
import io.drover.proto.v1.IntegrationRecord;
import io.drover.proto.v1.Provenance;
import io.drover.proto.v1.SetIntegrationRequest;
import io.drover.proto.v1.SetIntegrationResponse;
import io.drover.runtime.process.Closing;
import io.drover.runtime.process.Workers;
import io.drover.tls.AccessRole;
import io.drover.tls.NodeTls;
import io.drover.tls.SelfSigned;
import io.drover.tls.TestPki;
import io.drover.tls.TlsFolder;
import io.drover.tls.TlsKeys;
import io.drover.tls.TlsMode;
import io.drover.transport.AgentCredentials;
import io.drover.transport.Channels;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agents that call each other over TLS, a BMC and a webhook on loopback, and the coordinator's real decisions. */
@Tag("integration")
class IntegrationChangesTest {
    private static final String MARKER = "S3cretMarker";

    private final ClusterModel cluster = ClusterModel.of(3).ticks(2);
    private final Closing closing = new Closing();
    private final Map<NodeId, String> addresses = new ConcurrentHashMap<>();
    private final List<String> posts = new CopyOnWriteArrayList<>();
    private volatile String serialNumber = "S1";
    private Instant now = Instant.EPOCH;

    @TempDir
    private Path root;

    private TestPki pki;
    private Member hv1;
    private Member hv2;
    private String hook;

    private final class Member {
        final Map<String, OpenIntegration> used = new TreeMap<>();
        final IntegrationFiles files;
        final IntegrationPeers peers;
        final IntegrationChanges changes;
        final Server server;

        Member(String name) throws IOException {
            TlsFolder keys = pki.issue(name, AccessRole.AGENT);
            NodeTls tls = new NodeTls(keys, TlsKeys.ofNode(keys, InstantSource.system()), TlsMode.REQUIRE);
            AgentConfig config =
                    ConfigFile.read(Files.writeString(root.resolve(name + ".yaml"), """
                {cluster: test, node: NAME, dataDirectory: NAME, grpc: "127.0.0.1:0", tls: {directory: NAME-tls},
                 zookeeper: {connect: "127.0.0.1:1"}, hypervisor: {type: qemu, directory: guests}}
                """.replace("NAME", name)));
            ClusterAccess access = access(
                    config.node(), closing.add(name, new Channels(AgentCredentials.ofChannels(Optional.of(tls)))));
            files = IntegrationFiles.of(config);
            peers = new IntegrationPeers(access, files.keys(), name, () -> serialNumber);
            changes = new IntegrationChanges(
                    config,
                    access,
                    new IntegrationChecks(files, peers, IntegrationChangesTest::message),
                    closing.add(name, new Workers(name)));
            server = NettyServerBuilder.forAddress(loopback(), AgentCredentials.ofServer(Optional.of(tls)))
                    .addService(peers)
                    .intercept(new Authorization(tls))
                    .build()
                    .start();
            closing.<AutoCloseable>add(name, server::shutdownNow);
            addresses.put(config.node(), "127.0.0.1:" + server.getPort());
            cluster.put(NodeRecordBuilder.builder(cluster.node(name))
                    .home(new NodeHome(name, new TreeSet<>(), ""))
                    .build());
        }

        IntegrationFollower newFollower() {
            used.clear();
            return new IntegrationFollower(
                    files,
                    peers,
                    open -> {
                        String title = open.reader().integration().title();
                        used.put(title, open);
                        return () -> used.remove(title);
                    },
                    () -> now);
        }
    }

    private static Notification message() {
        return new Notification("test", new NodeId("hv1"), Instant.EPOCH, List.of(), List.of());
    }

    private static InetSocketAddress loopback() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    private ClusterAccess access(NodeId self, Channels channels) {
        return (ClusterAccess) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ClusterAccess.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "withView" -> CompletableFuture.completedFuture(cluster.view());
                    case "submit" ->
                        cluster.ask((Request) arguments[0]) instanceof Verdict.Refused refused
                                ? CompletableFuture.failedFuture(new RequestException(refused.problem()))
                                : CompletableFuture.completedFuture(
                                        new ClusterAccess.Submitted(Optional.empty(), Plan.EMPTY, List.of()));
                    case "agent" ->
                        Optional.ofNullable(addresses.get((NodeId) arguments[0]))
                                .map(channels::to);
                    case "peers" ->
                        addresses.keySet().stream()
                                .filter(node -> !node.equals(self))
                                .collect(Collectors.toMap(node -> node, node -> channels.to(addresses.get(node))));
                    default -> throw new AssertionError(method);
                });
    }

    @BeforeEach
    void start() throws IOException {
        cluster.hosts()
                .values()
                .forEach(host -> host.probes(new ProbeStatus("tls:" + TlsMode.REQUIRE, HealthLevel.HEALTHY, "", now)));
        cluster.tick();
        pki = new TestPki(root);
        hv1 = new Member("hv1");
        hv2 = new Member("hv2");
        HttpServer receiver = HttpServer.create(loopback(), 0);
        receiver.createContext("/hook", exchange -> {
            posts.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        closing.<AutoCloseable>add("receiver", () -> receiver.stop(0));
        hook = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/hook/" + MARKER;
    }

    @AfterEach
    void stop() {
        closing.close();
    }

    private SetIntegrationResponse send(SetIntegrationRequest.Builder request) {
        return hv1.changes
                .set(Requests.ADMIN, request.build())
                .toCompletableFuture()
                .join();
    }

    private SetIntegrationResponse set(
            String type, String name, Map<String, String> values, Map<String, String> secrets) {
        return send(SetIntegrationRequest.newBuilder()
                .setType(type)
                .setName(name)
                .putAllValues(values)
                .putAllSecrets(secrets));
    }

    private SetIntegrationResponse addWebhook() {
        return set("webhook", "chat", Map.of("card", "false"), Map.of("url", hook, "token", MARKER));
    }

    private void assertRefused(String why, Runnable request) {
        Integrations before = cluster.settings().integrations();
        assertThatThrownBy(request::run)
                .cause()
                .isInstanceOfSatisfying(
                        RequestException.class,
                        refusal -> assertThat(refusal.problem().toString())
                                .contains(why)
                                .doesNotContain(MARKER));
        assertThat(cluster.settings().integrations()).isEqualTo(before);
    }

    @Test
    void secretsReachOnlyTheirReceiver() throws IOException {
        SetIntegrationResponse answer = addWebhook();
        hv2.newFollower().settingsAre(cluster.settings());
        hv2.used.get("webhook chat").sender().deliver(message());

        assertThat(posts).hasSize(2).containsOnly("/hook/" + MARKER + " Bearer " + MARKER);
        ClusterSettingsRecord stored = SettingsCodec.toProto(
                cluster.settings(), Provenance.newBuilder().setSchema(1).build());
        byte[] rewritten = RecordCodec.encode(
                RecordKey.CONFIG, cluster.settings(), stored.getProvenance(), Optional.of(stored.toByteArray()));
        assertThat(RecordCodec.decode(RecordKey.CONFIG, rewritten, 1)).isEqualTo(cluster.settings());
        assertThat(List.of(answer, stored, cluster.told(), ConfigResponses.of(cluster.view()))
                        .toString())
                .doesNotContain(
                        MARKER,
                        Files.readString(root.resolve("hv2-tls/secret-keys")).strip());
        try (Stream<Path> files = Files.walk(root)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain(MARKER));
        }
    }

    @Test
    void onlyANewReceiverNeedsTheSecretsAgain() {
        addWebhook();

        assertRefused("the token again", () -> set("webhook", "chat", Map.of(), Map.of("url", hook + "/other")));
        assertRefused(
                "the url again",
                () -> set("webhook", "chat", Map.of("Proxy", URI.create(hook).getAuthority()), Map.of()));
        set("webhook", "CHAT", Map.of("severity", "critical"), Map.of());

        assertThat(posts).hasSize(2).containsOnly(posts.get(0));
    }

    @Test
    void mistakesAndFailedTestsStoreNothing() {
        assertRefused("404", () -> set("webhook", "chat", Map.of(), Map.of("url", hook.replace("hook", "none"))));
        assertRefused("not an http", () -> set("webhook", "chat", Map.of(), Map.of("url", MARKER)));
        assertRefused("legal name", () -> set("webhook", "../chat", Map.of(), Map.of("url", hook)));
        assertRefused("server: missing", () -> set("email", "ops", Map.of("to", "a@b"), Map.of()));
        assertRefused("no certificates", () -> set("email", "ops", Map.of("ca", MARKER), Map.of()));
        assertRefused("no role", () -> set("domain", "corp.example", Map.of("viewers", ","), Map.of()));
        for (String key : List.of("password", "passwordFile", "caFile", "program", "type")) {
            assertRefused("not a setting", () -> set("bmc", "hv2", Map.of(key, MARKER), Map.of()));
        }
    }

    @Test
    void secretsNeedEveryNodeSecured() {
        cluster.host("hv3").probes();
        cluster.tick();

        assertRefused("secured cluster", this::addWebhook);
        assertThat(posts).isEmpty();
    }

    @Test
    void aKeyThatWouldDieWithTheCoordinatorIsNotUsed() {
        hv2.server.shutdownNow();

        assertRefused("no other node", this::addWebhook);
    }

    @Test
    void aLateHostGetsTheSecretsAndKeepsThemWithoutTheDatabase() throws IOException {
        addWebhook();
        Member late = new Member("hv3");
        late.newFollower().settingsAre(cluster.settings());
        addresses.clear();

        IntegrationFollower restarted = late.newFollower();
        restarted.poll();
        restarted.settingsAre(ClusterSettings.UNSTORED);
        assertThat(late.used).containsOnlyKeys("webhook chat");

        restarted.settingsAre(
                cluster.settings().withIntegrations(Integrations.NONE).upToDate());
        assertThat(late.used).isEmpty();
    }

    @Test
    void anEvictedHostOpensNoLaterSecret() throws IOException {
        Member evicted = new Member("hv3");
        addWebhook();
        addresses.remove(new NodeId("hv3"));
        set("webhook", "chat", Map.of(), Map.of("token", "later"));

        assertThat(warningOf(evicted)).contains("key to its secrets is missing");
    }

    @Test
    void anEditedBackupSendsNoSecretElsewhere() {
        addWebhook();
        IntegrationRecord saved = ConfigResponses.of(cluster.view()).getIntegrations(0);
        cluster.settings(cluster.settings().withIntegrations(Integrations.NONE));

        send(SetIntegrationRequest.newBuilder()
                .setRestored(
                        saved.toBuilder().putValues("proxy", URI.create(hook).getAuthority())));

        assertThat(warningOf(hv2)).contains("stored for other settings");
    }

    private String warningOf(Member member) {
        IntegrationFollower follower = member.newFollower();
        follower.settingsAre(cluster.settings());
        now = now.plusSeconds(60);
        follower.poll();
        assertThat(member.used).isEmpty();
        return follower.warning().orElseThrow().evidence();
    }

    @Test
    void aBmcMustBeTrustedAndBelongToItsRunningHost() throws Exception {
        SelfSigned certificate = SelfSigned.of(root, "ip:127.0.0.1");
        FakeRedfish bmc = closing.add("BMC", new FakeRedfish(certificate.having(Optional.empty())));
        FakeRedfish.Computer server = bmc.add("1", UUID.randomUUID());
        Map<String, String> values = new HashMap<>(Map.of("url", bmc.url().toString(), "user", "drover"));
        Map<String, String> password = Map.of("password", FakeRedfish.PASSWORD);
        Runnable add = () -> set("bmc", "HV2", values, password);

        assertRefused(certificate.fingerprint(), add);
        assertThat(bmc.requests).isEmpty();
        values.put("fingerprint", certificate.fingerprint());
        assertRefused("HTTP 401", () -> set("bmc", "hv2", values, Map.of("password", MARKER)));
        assertRefused("must be up", () -> set("bmc", "hv3", values, password));
        server.serial = "Default string";
        assertRefused("SerialNumber S1", add);
        serialNumber = server.serial;
        assertRefused("no serial number", add);
        server.serial = "S1";
        serialNumber = server.serial;
        server.powerState = "Off";
        assertRefused("'Off'", add);
        server.powerState = "On";
        add.run();

        assertThat(cluster.node("hv2")
                        .bmcIn(cluster.settings().integrations())
                        .orElseThrow()
                        .values())
                .containsEntry("serial", "S1");
        assertRefused("same serial", () -> set("bmc", "hv1", values, password));
        cluster.put(NodeRecordBuilder.builder(cluster.node("hv2"))
                .fencing(FencingState.FENCING)
                .build());
        assertRefused("not up", add);
    }
}
