package io.drover.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.drover.api.http.Pages.Condition;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestException;
import io.drover.platform.messages.RemedyText;
import io.drover.tls.AccessRole;
import io.drover.tls.CertificateLedger;
import io.drover.tls.TestPki;
import io.drover.tls.TlsKeys;
import io.drover.zookeeper.ensemble.TestPorts;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class PageServerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final FakePages pages = new FakePages();
    private PageServer server;

    @BeforeEach
    void start() {
        server = PageServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), pages, () -> 0);
    }

    @Test
    void closedServerAnswersOnlyCertificatesThatAreStillValid(@TempDir Path folder) throws Exception {
        TestPki pki = new TestPki(folder);
        TlsKeys viewer = pki.keys("monitoring", AccessRole.VIEWER);
        try (ClosedPage closed = new ClosedPage(pki, Optional.empty(), pages)) {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("https://localhost:" + closed.server.port() + "/metrics"))
                    .timeout(TIMEOUT)
                    .build();
            HttpClient known = HttpClient.newBuilder()
                    .sslContext(viewer.context(AccessRole.AGENT))
                    .build();
            HttpResponse.BodyHandler<String> text = HttpResponse.BodyHandlers.ofString();

            assertThat(known.send(request, text).body()).isEqualTo(pages.metrics());

            closed.certificates.merge(
                    List.of(CertificateLedger.Line.of(viewer.identity().certificate(), viewer.subject())
                            .revoked()));
            assertThat(known.send(request, text).statusCode())
                    .as("on the open connection")
                    .isEqualTo(403);
            assertThat(HttpClient.newBuilder()
                            .sslContext(viewer.context(AccessRole.AGENT))
                            .build()
                            .send(request, text)
                            .body())
                    .contains("the certificate of monitoring is revoked");
        }
    }

    @AfterEach
    void stop() {
        pages.release.countDown();
        server.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    /             | text/html; charset=utf-8                  | <title>Drover</title>
                    /page.js      | text/javascript; charset=utf-8            | lit-html.js
                    /page.css     | text/css; charset=utf-8                   | body
                    /metrics      | text/plain; version=0.0.4; charset=utf-8  | drover_epoch 1
                    /status.json  | application/json                          | {"cluster":"größe"}
                    /status.json?a=b | application/json                       | {"cluster":"größe"}
                    /healthz      | text/plain; charset=utf-8                 | turning
                    /readyz       | text/plain; charset=utf-8                 | joined
                    """)
    void pageIsServedWithItsType(String path, String type, String content) throws Exception {
        HttpResponse<String> answer = get(path);

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Type")).contains(type);
        assertThat(answer.body()).contains(content);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/metrics", "/healthz", "/nothing"})
    void everyAnswerForbidsWhatAPageOfOursNeverNeeds(String path) throws Exception {
        var headers = get(path).headers();

        assertThat(headers.firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'", "frame-ancestors 'none'", "require-trusted-types-for 'script'")
                .doesNotContain("unsafe");
        assertThat(headers.firstValue("X-Content-Type-Options")).contains("nosniff");
        assertThat(headers.firstValue("Cache-Control")).contains("no-store");
    }

    @Test
    void parametersOfPagesArePassedOnAndMalformedOnesNamed() throws Exception {
        assertThat(get("/operations.json?pageSize=5&pageToken=a.b").body())
                .isEqualTo("operations " + new Query(5, "a.b", 0));
        assertThat(get("/events.json?limit=7").body()).isEqualTo("events " + new Query(0, "", 7));
        HttpResponse<String> refused = get("/status.json?pageSize=-1");
        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("pageSize is not valid");
    }

    @Test
    void pageLoadsNothingFromElsewhereAndHasNoScriptInItsText() throws Exception {
        String html = get("/").body();

        assertThat(html)
                .doesNotContain("http:")
                .doesNotContain("https:")
                .doesNotContain("<script>")
                .doesNotContainPattern("\\son[a-z]+=");
    }

    @Test
    void everyModuleThatThePageImportsIsServed() throws Exception {
        // The imports of types stand in comments, and end without a semicolon.
        Pattern imports = Pattern.compile("from \"\\.(/[\\w.-]+)\";");
        for (String path : PageFiles.assets().keySet()) {
            HttpResponse<String> file = get(path);
            assertThat(file.statusCode()).as(path).isEqualTo(200);
            assertThat(imports.matcher(file.body()).results().map(found -> found.group(1)))
                    .isSubsetOf(PageFiles.assets().keySet());
        }
    }

    @Test
    void conditionThatDoesNotHoldIsUnavailableWithItsReason() throws Exception {
        pages.alive = new Condition(false, "the event loop has not responded for 7 s (limit 5 s)");
        pages.ready = new Condition(false, "not connected to ZooKeeper");

        assertThat(get("/healthz")).satisfies(answer -> {
            assertThat(answer.statusCode()).isEqualTo(503);
            assertThat(answer.body()).isEqualTo("the event loop has not responded for 7 s (limit 5 s)\n");
        });
        assertThat(get("/readyz").statusCode()).isEqualTo(503);
    }

    @Test
    void headHasTheHeadersOfGetAndNoBody() throws Exception {
        HttpResponse<String> head = send(request("/metrics").method("HEAD", BodyPublishers.noBody()));

        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(head.headers().firstValue("Content-Length"))
                .isEqualTo(get("/metrics").headers().firstValue("Content-Length"));
        assertThat(head.body()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PUT", "DELETE", "PATCH", "OPTIONS"})
    void otherMethodIsRefusedWithWhatIsAllowed(String method) throws Exception {
        HttpResponse<String> answer = send(request("/metrics").method(method, BodyPublishers.ofString("x")));

        assertThat(answer.statusCode()).isEqualTo(405);
        assertThat(answer.headers().firstValue("Allow")).contains("GET, HEAD");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/nothing",
                "/metrics/",
                "//metrics",
                "/../etc/passwd",
                "/%2e%2e/etc/passwd",
                "/page.html",
                "/PageServer.class",
                "/page.js/..%2f..%2fmodel"
            })
    void pathThatIsNoPageIsNotFound(String path) throws Exception {
        assertThat(rawStatus("GET " + path + " HTTP/1.1")).isEqualTo("HTTP/1.1 404 Not Found");
    }

    @Test
    void pageThatFailsIsAnErrorWithoutItsInsides() throws Exception {
        pages.failure = "secret insides";

        HttpResponse<String> answer = get("/status.json");

        assertThat(answer.statusCode()).isEqualTo(500);
        assertThat(answer.body()).doesNotContain("secret").doesNotContain("Exception");
    }

    @Test
    void slowPagesNeverKeepTheHealthCheckWaiting() throws Exception {
        pages.blocking = true;
        List<CompletableFuture<HttpResponse<String>>> slow = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            slow.add(client.sendAsync(request("/status.json").build(), BodyHandlers.ofString()));
        }
        await().atMost(TIMEOUT).until(() -> pages.waiting.get() == Routes.SLOW_PAGES_MAX);

        assertThat(get("/healthz").statusCode()).isEqualTo(200);

        await().atMost(TIMEOUT)
                .until(() ->
                        slow.stream().filter(CompletableFuture::isDone).count() == slow.size() - Routes.SLOW_PAGES_MAX);
        pages.release.countDown();
        assertThat(slow.stream().map(CompletableFuture::join).map(HttpResponse::statusCode))
                .containsOnly(200, 503)
                .filteredOn(status -> status == 200)
                .hasSize(Routes.SLOW_PAGES_MAX);
    }

    @Test
    void clientsThatDoNotReadTheirAnswersNeverKeepTheHealthCheckWaiting() throws Exception {
        pages.status = "x".repeat(32 << 20);
        List<Socket> idle = new ArrayList<>();
        try {
            List<String> begun = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
                idle.add(socket);
                socket.setSoTimeout((int) TIMEOUT.toMillis());
                socket.getOutputStream()
                        .write("GET /status.json HTTP/1.1\r\nHost: localhost\r\n\r\n"
                                .getBytes(StandardCharsets.US_ASCII));
                begun.add(new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII));
            }
            assertThat(begun)
                    .containsOnly("HTTP/1.1 200", "HTTP/1.1 503")
                    .filteredOn("HTTP/1.1 200"::equals)
                    .hasSize(Router.LONG_ANSWERS_MAX);

            assertThat(get("/healthz").statusCode()).isEqualTo(200);
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    @Test
    void callerOverItsRateIsRefusedExceptForHealthChecks() throws Exception {
        for (int i = 0; i < Router.BURST; i++) {
            assertThat(rawStatus("GET /metrics HTTP/1.1")).contains("200");
        }

        HttpResponse<String> refused = get("/metrics");
        assertThat(refused.statusCode()).isEqualTo(429);
        assertThat(refused.headers().firstValue("Retry-After")).contains("1");
        assertThat(get("/healthz").statusCode()).isEqualTo(200);
    }

    @Test
    void busyPortIsAProblemThatNamesTheKey() {
        InetSocketAddress busy = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());

        RequestException failure =
                catchThrowableOfType(RequestException.class, () -> PageServer.start(busy, Optional.empty(), pages));

        assertThat(failure.problem().kind()).isEqualTo(ErrorKind.FAILED);
        assertThat(failure.problem().what()).contains(":" + server.port());
        assertThat(RemedyText.of(failure.problem().remedies()).get(0)).contains("http");
    }

    @Test
    void portIsFreeAgainAfterTheEnd() {
        int port = TestPorts.of(1)[0];
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        PageServer.start(address, Optional.empty(), pages).close();

        // A process that another test is just starting holds a copy of the listening socket for a moment.
        await().ignoreException(RequestException.class).untilAsserted(() -> {
            try (PageServer next = PageServer.start(address, Optional.empty(), pages)) {
                assertThat(next.port()).isEqualTo(port);
            }
        });
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send(request(path).GET());
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                .timeout(TIMEOUT);
    }

    /** Sends a path as it is: the client above would tidy it up. */
    private String rawStatus(String requestLine) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream()
                    .write((requestLine + "\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return answer.lines().findFirst().orElse("");
        }
    }
}
