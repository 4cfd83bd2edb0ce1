package io.drover.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.model.event.Reason;
import io.drover.model.problem.RequestException;
import io.drover.tls.AccessRole;
import io.drover.tls.AuthorityNames;
import io.drover.tls.CertificateAuthority;
import io.drover.tls.CertificateSubject;
import io.drover.tls.CertifiedKey;
import io.drover.tls.PageCertificate;
import io.drover.tls.Pem;
import io.drover.tls.ServerTrust;
import io.drover.tls.TestPki;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class EntranceTest {
    @TempDir
    private Path folder;

    private TestPki pki;
    private ClosedPage page;
    private HttpClient browser;

    @BeforeEach
    void start() throws Exception {
        pki = new TestPki(folder);
        page = new ClosedPage(pki, Optional.empty(), new FakePages());
        browser = trusting(pki.authority());
    }

    @AfterEach
    void stop() {
        page.close();
    }

    private HttpClient trusting(CertificateAuthority authority) throws IOException {
        Path file = Files.writeString(
                Files.createTempFile(folder, "trusted", ".pem"),
                Pem.format(authority.root().chain()));
        return HttpClient.newBuilder()
                .sslContext(new ServerTrust(Optional.of(file)).context())
                .build();
    }

    private HttpRequest.Builder at(String path) {
        return HttpRequest.newBuilder(URI.create("https://localhost:" + page.server.port() + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return browser.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> follow(String link) throws Exception {
        return send(at("/login").POST(HttpRequest.BodyPublishers.ofString("{\"link\": \"" + link + "\"}")));
    }

    private String link(String role) {
        return page.link(AccessRole.ADMINISTRATOR, "bob", role);
    }

    private String logIn(String role) throws Exception {
        String cookie = follow(link(role)).headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(cookie).contains("; Secure", "; HttpOnly", "; SameSite=");
        return cookie.substring(0, cookie.indexOf(';'));
    }

    private int statusWith(String cookie) throws Exception {
        return send(at("/status.json").header("Cookie", cookie)).statusCode();
    }

    @Test
    void aStrangerLearnsHowToGetInAndNothingElse() throws Exception {
        HttpResponse<String> first = send(at("/"));

        assertThat(first.statusCode()).isEqualTo(401);
        assertThat(first.body()).contains("drover web-ui", "<form hidden>").doesNotContain("node1");
        for (String path : List.of(
                "/status.json", "/metrics", "/live", "/healthz", "/page.js", "/api/v1/openapi.json", "/nothing")) {
            assertThat(send(at(path)).statusCode()).as(path).isEqualTo(401);
        }
    }

    @Test
    void aLinkWorksOnceAndNotForLong() throws Exception {
        String used = link("viewer");
        String late = link("viewer");

        assertThat(follow(used).statusCode()).isEqualTo(200);
        assertThat(follow(used).statusCode()).isEqualTo(403);
        page.elapsed = Duration.ofMinutes(6);
        assertThat(follow(late).statusCode()).isEqualTo(403);
        assertThat(page.events)
                .singleElement()
                .extracting(Reason::text)
                .asString()
                .startsWith("bob logs in to the web UI as viewer");
    }

    @Test
    void aLoginEndsByItselfOrOnRequest() throws Exception {
        String leaving = logIn("viewer");
        String staying = logIn("viewer");

        send(at("/logout").header("Cookie", leaving).POST(HttpRequest.BodyPublishers.noBody()));

        assertThat(statusWith(leaving)).isEqualTo(401);
        assertThat(statusWith(staying)).isEqualTo(200);
        page.elapsed = ClosedPage.LOGIN_LIFETIME;
        assertThat(statusWith(staying)).isEqualTo(401);
    }

    @Test
    void theLedgerHoldsNothingThatLogsIn() throws Exception {
        String cookie = logIn("administrator");

        String ledger = page.certificates.keys().ledger().format();

        assertThat(ledger).contains("bob").doesNotContain(cookie.substring(cookie.indexOf('=') + 1));
    }

    @Test
    void anotherSiteGetsNothingWithSomebodysLogin() throws Exception {
        String cookie = logIn("administrator");

        assertThat(send(at("/status.json").header("Cookie", cookie).header("Origin", "https://other.example"))
                        .statusCode())
                .isEqualTo(403);
        assertThat(send(at("/status.json").header("Cookie", cookie).header("Sec-Fetch-Site", "same-site"))
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void guessingIsSlowedDown() throws Exception {
        List<Integer> answers = new ArrayList<>();
        for (int i = 0; i < 25; i++) {
            answers.add(follow("guess" + i).statusCode());
        }

        assertThat(answers).startsWith(403).endsWith(429);
        page.elapsed = Duration.ofMinutes(1);
        assertThat(follow(link("viewer")).statusCode()).isEqualTo(200);
    }

    @Test
    void nobodyGetsALinkAboveTheirRoleOrInAnotherName() {
        assertThatThrownBy(() -> page.link(AccessRole.OPERATOR, "", "administrator"))
                .isInstanceOf(RequestException.class);
        assertThatThrownBy(() -> page.link(AccessRole.OPERATOR, "bob", "viewer"))
                .isInstanceOf(RequestException.class);
        assertThatThrownBy(() -> link("agent")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void withTheOrganisationsCertificateNobodyHasToTrustTheCluster() throws Exception {
        CertificateAuthority organisation = CertificateAuthority.create("corp", AuthorityNames.LOCAL, Instant.now());
        CertifiedKey key = organisation.issue(
                new CertificateSubject("page", AccessRole.AGENT, "corp"),
                List.of("localhost"),
                Instant.now(),
                CertificateAuthority.LIFETIME);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("page", key.key(), "secret".toCharArray(), key.chain().toArray(X509Certificate[]::new));
        try (OutputStream out = Files.newOutputStream(folder.resolve("page.pfx"))) {
            store.store(out, "secret".toCharArray());
        }
        // As Windows PowerShell's > writes it.
        Path password = Files.writeString(folder.resolve("password"), "\ufeffsecret\r\n", StandardCharsets.UTF_16LE);
        page.close();
        page = new ClosedPage(
                pki,
                Optional.of(new PageCertificate(folder.resolve("page.pfx"), Optional.empty(), Optional.of(password))),
                new FakePages());
        browser = trusting(organisation);

        assertThat(statusWith(logIn("viewer"))).isEqualTo(200);
    }
}
