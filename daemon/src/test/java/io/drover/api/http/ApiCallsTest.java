package io.drover.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.ProblemTrailer;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.proto.v1.AccessServiceGrpc;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.CreateJoinTokenRequest;
import io.drover.proto.v1.CreateJoinTokenResponse;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.GetBackupRequest;
import io.drover.proto.v1.GetBackupResponse;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.StartVmRequest;
import io.drover.proto.v1.StartVmResponse;
import io.drover.proto.v1.WatchOperationRequest;
import io.drover.proto.v1.WatchOperationResponse;
import io.drover.tls.AccessRole;
import io.drover.tls.TestPki;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Tag("integration")
class ApiCallsTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final List<DrainNodeRequest> drains = new CopyOnWriteArrayList<>();
    private final FakePages pages = new FakePages();
    private HttpClient client = HttpClient.newHttpClient();
    private Server agent;
    private ManagedChannel channel;
    private PageServer server;
    private String origin;

    @BeforeEach
    void start() throws IOException {
        String name = InProcessServerBuilder.generateName();
        agent = InProcessServerBuilder.forName(name)
                .addService(new Service())
                .addService(new Tokens())
                .build()
                .start();
        channel = InProcessChannelBuilder.forName(name).build();
        pages.agent = channel;
        server = PageServer.start(ANY_PORT, Optional.empty(), pages);
        origin = "http://127.0.0.1:" + server.port();
    }

    @AfterEach
    void stop() {
        server.close();
        channel.shutdownNow();
        agent.shutdownNow();
    }

    @Test
    void aCallCarriesItsRealSender() throws Exception {
        HttpResponse<String> answer = post(
                "DrainNode",
                "{\"node\": \"hv1\", \"deadline\": 90, \"context\": {\"actor\": \"boss\"}}",
                "Idempotency-Key",
                "k1",
                "Origin",
                origin);

        assertThat(json(answer).at("/operation/id").asString()).isEqualTo("op1");
        assertThat(drains).singleElement().satisfies(drain -> {
            assertThat(drain.getDeadline().getSeconds()).isEqualTo(90);
            assertThat(drain.getContext().getActor()).isEqualTo("127.0.0.1");
        });
    }

    @Test
    void aLargeAnswerIsSentWhileItIsConverted() throws Exception {
        HttpResponse<String> answer = post("GetBackup", "{}");

        assertThat(answer.headers().firstValue("Transfer-Encoding")).contains("chunked");
        assertThat(json(answer).path("text").asString()).hasSize(1 << 20);
    }

    @Test
    void anAnswerThatTheCallerHasIsNotSentAgain() throws Exception {
        String tag = post("GetBackup", "{}").headers().firstValue("ETag").orElseThrow();

        HttpResponse<String> again = post("GetBackup", "{}", "If-None-Match", tag);

        assertThat(again.statusCode()).isEqualTo(304);
        assertThat(again.body()).isEmpty();
        assertThat(post("GetBackup", "{}", "If-None-Match", "\"other\"").statusCode())
                .isEqualTo(200);
    }

    @Test
    void aKeyStandsForOneRequest() throws Exception {
        for (String nodeAndKey : List.of("hv1 k1", "hv1 k1", "hv2 k1", "hv1 k2")) {
            String[] parts = nodeAndKey.split(" ", 2);
            assertThat(post("DrainNode", "{\"node\": \"" + parts[0] + "\"}", "Idempotency-Key", parts[1])
                            .statusCode())
                    .isEqualTo(200);
        }

        List<String> ids =
                drains.stream().map(drain -> drain.getContext().getRequestId()).toList();
        assertThat(ids.get(0)).isEqualTo(ids.get(1));
        assertThat(ids.subList(1, 4)).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "USAGE, 400, Usage",
        "REFUSED, 409, Refused",
        "NO_COORDINATOR, 503, NoCoordinator",
        "FAILED, 500, Failed"
    })
    void aRefusalKeepsItsKindAndRemedies(String kind, int status, String word) throws Exception {
        HttpResponse<String> answer = post("StartVm", "{\"vm\": \"" + kind + "\"}");

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(json(answer).path("kind").asString()).isEqualTo(word);
        assertThat(json(answer).at("/remedies/0").asString()).isEqualTo("mend it");
    }

    @ParameterizedTest
    @CsvSource({
        "Origin, http://elsewhere.example, 403",
        "Origin, null, 403",
        "X-Forwarded-For, 192.0.2.1, 403",
        "Content-Type, text/plain, 415"
    })
    void anotherSiteOrAProxyChangesNothing(String header, String value, int status) throws Exception {
        assertThat(post("DrainNode", "{}", header, value).statusCode()).isEqualTo(status);
        assertThat(drains).isEmpty();
    }

    @Test
    void aSiteThatPointsItsNameAtThisHostChangesNothing() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            String request = """
                    POST /api/v1/DrainNode HTTP/1.1
                    Host: elsewhere.example
                    Origin: http://elsewhere.example
                    Content-Type: application/json
                    Connection: close

                    """;
            socket.getOutputStream().write(request.replace("\n", "\r\n").getBytes(StandardCharsets.US_ASCII));

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 403")
                    .contains("at localhost");
        }
    }

    @Test
    void aWrongOrOversizedRequestNeverReachesTheCluster() throws Exception {
        assertThat(json(post("DrainNode", "{\"nod\": 1}")).path("why").asString())
                .startsWith("there is no field nod");
        assertThat(post("DrainNode", " ".repeat((1 << 20) + 1)).statusCode()).isEqualTo(413);
        assertThat(post("Drain", "{}").statusCode()).isEqualTo(404);
        assertThat(drains).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"VIEWER", "OPERATOR", "ADMINISTRATOR"})
    void eachRoleMayCallWhatItMayCallOverGrpc(AccessRole role, @TempDir Path folder) throws Exception {
        TestPki pki = new TestPki(folder);
        server.close();
        server = new ClosedPage(pki, Optional.empty(), pages).server;
        origin = "https://localhost:" + server.port();
        client = HttpClient.newBuilder()
                .sslContext(pki.keys("night-shift", role).context(AccessRole.AGENT))
                .build();

        for (ApiMethod method : ApiMethod.all()) {
            assertThat(post(method.name(), "{\"unknown\": 1}").statusCode())
                    .as(method.name())
                    .isEqualTo(role.includes(method.role()) ? 400 : 403);
        }
        post("DrainNode", "{}");
        assertThat(drains)
                .extracting(drain -> drain.getContext().getActor())
                .isEqualTo(role == AccessRole.VIEWER ? List.of() : List.of("night-shift"));
    }

    @Test
    void aPortWithoutTlsOffersNoJoinToken() throws Exception {
        assertThat(post("CreateJoinToken", "{}").statusCode()).isEqualTo(404);
    }

    @Test
    void aJoinTokenEndsWithTheLoginThatAskedForIt(@TempDir Path folder) throws Exception {
        TestPki pki = new TestPki(folder);
        server.close();
        ClosedPage page = new ClosedPage(pki, Optional.empty(), pages);
        server = page.server;
        origin = "https://localhost:" + server.port();
        client = HttpClient.newBuilder()
                .sslContext(pki.keys("kiosk", AccessRole.VIEWER).context(AccessRole.AGENT))
                .build();
        String login = page.logins.byLink(page.link(AccessRole.ADMINISTRATOR, "anna", "administrator"), "localhost");

        post("CreateJoinToken", "{}", "Cookie", "__Host-drover=" + login);

        assertThat(page.tokens.get("token").getAsBoolean()).isTrue();
        page.logins.end(login);
        assertThat(page.tokens.get("token").getAsBoolean()).isFalse();
    }

    @Test
    void aStreamComesAsEventsAndSaysThatItIsComplete() throws Exception {
        assertThat(post("WatchOperation", "{\"id\": \"op1\"}").body())
                .containsSubsequence("event: message\ndata: {\"operation\":{", "\"id\":\"op1\"", "event: end\n");
    }

    @Test
    void theDocumentDescribesEveryMethodAndEveryReference() throws Exception {
        JsonNode document = json(client.send(
                HttpRequest.newBuilder(URI.create(origin + "/api/v1/openapi.json"))
                        .build(),
                BodyHandlers.ofString()));

        assertThat(document.path("paths"))
                .hasSameSizeAs(ClusterServiceGrpc.getServiceDescriptor().getMethods());
        assertThat(document.findValuesAsString("$ref"))
                .allMatch(reference -> document.at(reference.substring(1)).has("properties"));
        assertThat(document.at("/components/schemas/DrainNodeRequest/properties/deadline/type")
                        .asString())
                .isEqualTo("number");
    }

    private HttpResponse<String> post(String method, String body, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(origin + "/api/v1/" + method))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body));
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static JsonNode json(HttpResponse<String> answer) throws IOException {
        return new ObjectMapper().readTree(answer.body());
    }

    private static final class Tokens extends AccessServiceGrpc.AccessServiceImplBase {
        @Override
        public void createJoinToken(CreateJoinTokenRequest request, StreamObserver<CreateJoinTokenResponse> out) {
            out.onNext(CreateJoinTokenResponse.newBuilder().setToken("token").build());
            out.onCompleted();
        }
    }

    private final class Service extends ClusterServiceGrpc.ClusterServiceImplBase {
        @Override
        public void getBackup(GetBackupRequest request, StreamObserver<GetBackupResponse> out) {
            out.onNext(
                    GetBackupResponse.newBuilder().setText("x".repeat(1 << 20)).build());
            out.onCompleted();
        }

        @Override
        public void drainNode(DrainNodeRequest request, StreamObserver<DrainNodeResponse> out) {
            drains.add(request);
            out.onNext(DrainNodeResponse.newBuilder()
                    .setOperation(OperationRecord.newBuilder().setId("op1"))
                    .build());
            out.onCompleted();
        }

        @Override
        public void startVm(StartVmRequest request, StreamObserver<StartVmResponse> out) {
            out.onError(ProblemTrailer.toStatus(
                    RequestError.of(ErrorKind.valueOf(request.getVm()), "no", "because", "mend it")));
        }

        @Override
        public void watchOperation(WatchOperationRequest request, StreamObserver<WatchOperationResponse> out) {
            out.onNext(WatchOperationResponse.newBuilder()
                    .setOperation(OperationRecord.newBuilder().setId(request.getId()))
                    .build());
            out.onCompleted();
        }
    }
}
