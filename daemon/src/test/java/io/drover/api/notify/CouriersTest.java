package io.drover.api.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.drover.config.HostPort;
import io.drover.config.NotificationConfig.Email;
import io.drover.config.NotificationConfig.Encryption;
import io.drover.config.NotificationConfig.OAuth;
import io.drover.config.NotificationConfig.Route;
import io.drover.config.NotificationConfig.Target;
import io.drover.config.NotificationConfig.Webhook;
import io.drover.model.NodeId;
import io.drover.model.problem.Cause;
import io.drover.model.problem.LegacyMessages;
import io.drover.tls.AccessRole;
import io.drover.tls.AuthorityNames;
import io.drover.tls.CertificateAuthority;
import io.drover.tls.CertificateSubject;
import io.drover.tls.CertifiedKey;
import io.drover.tls.Pem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Delivers to real servers on loopback. The mail server is aiosmtpd. */
@Tag("integration")
@Execution(ExecutionMode.SAME_THREAD)
@Tag("extended")
class CouriersTest {
    private static final Notification NOTIFICATION = new Notification(
            "prod",
            new NodeId("hv1"),
            Instant.parse("2030-01-01T00:00:00Z"),
            List.of(
                    LegacyMessages.fault("the cluster is disarmed"),
                    LegacyMessages.fault("VM Büro is failed: x\r\nBcc: a@b")),
            List.of(LegacyMessages.fault("node hv2 is down").because(Cause.HOST_DOWN)));
    private static final String TITLE = "[prod] CRITICAL: Büro is down (and 2 more)";

    @TempDir
    private static Path folder;

    private static Process mailServer;
    private static Map<Encryption, Integer> ports;

    private final Map<String, String> secrets = new HashMap<>(Map.of("password", "s3cret"));
    private Optional<Path> caFile = Optional.of(folder.resolve("ca.pem"));
    private String host = "127.0.0.1";
    private Optional<HostPort> proxy = Optional.empty();
    private Optional<OAuth> oauth = Optional.empty();

    @BeforeAll
    static void startMailServer() throws IOException {
        CertificateAuthority authority = CertificateAuthority.create("mail", AuthorityNames.LOCAL, Instant.now());
        CertifiedKey key = authority.issue(
                new CertificateSubject("mail", AccessRole.AGENT, "mail"),
                List.of("127.0.0.1"),
                Instant.now(),
                Duration.ofDays(1));
        Files.writeString(folder.resolve("ca.pem"), Pem.format(authority.root().chain()));
        mailServer = new ProcessBuilder(
                        "/usr/bin/python3",
                        "src/test/resources/notify/mail-server.py",
                        Files.writeString(folder.resolve("key.pem"), key.toPem())
                                .toString(),
                        folder.resolve("inbox").toString())
                .redirectError(folder.resolve("errors").toFile())
                .start();
        String line = mailServer.inputReader().readLine();
        assertThat(line).as(Files.readString(folder.resolve("errors"))).isNotNull();
        List<Integer> said =
                Stream.of(line.split(" ", -1)).map(Integer::valueOf).toList();
        ports = Map.of(Encryption.STARTTLS, said.get(0), Encryption.TLS, said.get(1), Encryption.NONE, said.get(2));
    }

    @AfterAll
    static void stopMailServer() throws InterruptedException {
        mailServer.destroyForcibly().waitFor();
    }

    private void deliver(Route route) throws IOException {
        NotificationSender.to(new Target("t", false, caFile, proxy, route), file -> secrets.get(file.toString()))
                .deliver(NOTIFICATION);
    }

    private List<String> mail(Encryption ours, Encryption theirs, String... to) throws IOException {
        Files.deleteIfExists(folder.resolve("inbox"));
        Optional<String> user = Optional.of("drover").filter(name -> ours != Encryption.NONE);
        HostPort server = new HostPort(host, ports.get(theirs));
        deliver(new Email(
                server, ours, user, user.map(name -> Path.of("password")), oauth, "d@example.org", List.of(to)));
        return Files.readAllLines(folder.resolve("inbox"));
    }

    private void assertMailFails(Encryption ours, Encryption theirs, String why) {
        assertThatThrownBy(() -> mail(ours, theirs, "ops@example.org")).hasMessageContaining(why);
        assertThat(folder.resolve("inbox")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"STARTTLS, login", "TLS, login", "NONE, anonymous"})
    void mailArrives(Encryption encryption, String login) throws IOException {
        assertThat(mail(encryption, encryption, "a@example.org", "b@example.org"))
                .startsWith("a@example.org b@example.org " + login, TITLE, "CRITICAL: Büro is down")
                .containsSubsequence("WARNING: Automatic failover is suspended", "OVER: hv2 is down")
                .noneMatch(line -> line.startsWith("Bcc"));
    }

    @Test
    void mailIsNotSentUnencryptedOrToAnUntrustedServer() {
        assertMailFails(Encryption.STARTTLS, Encryption.NONE, "STARTTLS is required");
        host = "localhost";
        assertMailFails(Encryption.STARTTLS, Encryption.STARTTLS, "localhost found");
        assertMailFails(Encryption.TLS, Encryption.TLS, "localhost found");
        host = "127.0.0.1";
        caFile = Optional.empty();
        assertMailFails(Encryption.STARTTLS, Encryption.STARTTLS, "name its authority in caFile");
    }

    @Test
    void wrongPasswordIsToldInTheServersWords() {
        secrets.put("password", "wrong");
        assertMailFails(Encryption.STARTTLS, Encryption.STARTTLS, "535");
    }

    @Test
    void oneBadRecipientIsNamedAndDoesNotCostTheOthersTheirMail() throws IOException {
        assertThatThrownBy(() -> mail(Encryption.NONE, Encryption.NONE, "nobody@example.org", "a@example.org"))
                .isInstanceOfSatisfying(
                        RecipientsRefused.class, e -> assertThat(e.refused).containsExactly("nobody@example.org"))
                .hasMessageContainingAll("refuses nobody@example.org: ", "550 no such user");
        assertThat(Files.readAllLines(folder.resolve("inbox"))).startsWith("a@example.org anonymous");
        assertThatThrownBy(() -> mail(Encryption.NONE, Encryption.NONE, "nobody@example.org"))
                .hasMessageContaining("550 no such user");
    }

    @Test
    void webhookGetsJsonAndItsFailuresRevealNoSecret() throws IOException {
        List<String> got = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/hook/s3cret", exchange -> {
            got.add(exchange.getRequestHeaders().getFirst("Authorization"));
            got.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(got.size() > 2 ? 503 : 204, -1);
            exchange.close();
        });
        server.start();
        Webhook webhook =
                new Webhook(Optional.empty(), Optional.of(Path.of("url")), Optional.of(Path.of("password")), true);
        secrets.put("url", "http://127.0.0.1:" + server.getAddress().getPort() + "/hook/s3cret");
        try {
            deliver(webhook);
            assertThatThrownBy(() -> deliver(webhook)).hasMessage("127.0.0.1 answers with HTTP status 503");
        } finally {
            server.stop(0);
        }
        secrets.put("url", "not a s3cret url");
        assertThatThrownBy(() -> deliver(webhook))
                .hasMessageContaining("is not an http")
                .hasMessageNotContaining("s3cret");

        assertThat(got.get(0)).isEqualTo("Bearer s3cret");
        JsonNode json = new ObjectMapper().readTree(got.get(1));
        assertThat(json.get("title").asString()).isEqualTo(TITLE);
        assertThat(json.path("type").asString()).isEqualTo("message");
        assertThat(json.at("/attachments/0/content/type").asString()).isEqualTo("AdaptiveCard");
        assertThat(json.at("/attachments/0/content/body/7/inlines/0/text").asString())
                .isEqualTo("OVER: hv2 is down");
        assertThat(json.at("/begun/0/subject").asString()).isEqualTo("Büro");
        assertThat(json.get("over"))
                .hasToString("[{\"kind\":\"node_down\",\"subject\":\"hv2\",\"severity\":\"critical\","
                        + "\"text\":\"node hv2 is down\"}]");
    }

    @Test
    void webhookChecksItsServersCertificate() {
        URI url = URI.create("https://127.0.0.1:" + ports.get(Encryption.TLS));
        caFile = Optional.empty();

        assertThatThrownBy(() -> deliver(new Webhook(Optional.of(url), Optional.empty(), Optional.empty(), true)))
                .hasMessageContaining("name its authority in caFile");
    }

    @Test
    void webhookAndTokenGoThroughTheProxyAndMailLogsInWithThatToken() throws IOException {
        List<String> got = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String sent = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            got.add(exchange.getRequestURI() + " " + sent);
            byte[] answer = (sent.endsWith("client_secret=s3cret")
                            ? "{\"access_token\": \"t0ken\"}"
                            : "{\"error_description\": \"The secret is wrong.\"}")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        proxy = Optional.of(new HostPort("127.0.0.1", server.getAddress().getPort()));
        oauth = Optional.of(new OAuth(URI.create("http://login.invalid/token"), "app", "mail"));
        try {
            deliver(new Webhook(
                    Optional.of(URI.create("http://chat.invalid/hook")), Optional.empty(), Optional.empty(), false));
            assertThat(got.get(0)).startsWith("http://chat.invalid/hook {").doesNotContain("attachments", "\"type\"");

            assertThat(mail(Encryption.STARTTLS, Encryption.STARTTLS, "a@example.org"))
                    .startsWith("a@example.org login");
            secrets.put("password", "old");
            assertMailFails(Encryption.STARTTLS, Encryption.STARTTLS, "The secret is wrong.");
        } finally {
            server.stop(0);
        }
    }
}
