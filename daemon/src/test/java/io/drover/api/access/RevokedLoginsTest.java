package io.drover.api.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.proto.v1.EndLoginsRequest;
import io.drover.proto.v1.EndLoginsResponse;
import io.drover.proto.v1.ExchangeLedgerRequest;
import io.drover.proto.v1.RevokeCertificateRequest;
import io.drover.proto.v1.RevokeCertificateResponse;
import io.drover.tls.AccessRole;
import io.drover.tls.CertificateLedger;
import io.drover.tls.CertificateLedger.Line;
import io.drover.tls.CertificateSubject;
import io.drover.tls.CertifiedKey;
import io.drover.tls.NodeCertificates;
import io.drover.tls.TestPki;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two hosts, which learn of each other's revocations only when the test lets them. */
class RevokedLoginsTest {
    private static final Duration LOGIN_LIFETIME = Duration.ofHours(8);

    @TempDir
    private Path folder;

    private TestPki pki;
    private Host one;
    private Host two;
    private volatile Duration elapsed = Duration.ZERO;

    private final class Host {
        final NodeCertificates certificates;
        final Logins logins;
        final LedgerExchange exchange;
        final AccessServer server;

        Host(String name) throws IOException {
            certificates = new NodeCertificates(
                    pki.issue(name, AccessRole.AGENT),
                    new CertificateSubject(name, AccessRole.AGENT, TestPki.CLUSTER),
                    List.of("localhost"),
                    InstantSource.system());
            logins = new Logins(
                    certificates,
                    Optional.empty(),
                    LOGIN_LIFETIME,
                    () -> Instant.now().plus(elapsed),
                    event -> {});
            exchange = new LedgerExchange(certificates, logins, Optional::empty);
            LoginLinks links = new LoginLinks(logins, "localhost:7480", true);
            server = new AccessServer(certificates, exchange, null, logins, links, null, node -> false, event -> {});
        }

        String link(CertifiedKey asking, String name) {
            return TestLinks.secret(logins, asking.certificate(), AccessRole.ADMINISTRATOR, name, "operator");
        }

        String logIn(String link) throws IOException {
            return logins.byLink(link, "127.0.0.1");
        }

        List<String> revoke(String certificate) {
            RevokeCertificateRequest request = RevokeCertificateRequest.newBuilder()
                    .setCertificate(certificate)
                    .setForce(true)
                    .build();
            CompletableFuture<RevokeCertificateResponse> answer = new CompletableFuture<>();
            server.revokeCertificate(request, into(answer));
            return answer.join().getEffectsList();
        }

        void logOut(String name) {
            CompletableFuture<EndLoginsResponse> answer = new CompletableFuture<>();
            server.endLogins(EndLoginsRequest.newBuilder().setName(name).build(), into(answer));
            assertThat(answer).isCompleted();
        }

        void hears(Host other) throws IOException {
            var _ = exchange.answer(ExchangeLedgerRequest.newBuilder()
                    .setLedger(other.certificates.keys().ledger().format())
                    .build());
        }
    }

    private static <T> StreamObserver<T> into(CompletableFuture<T> answer) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T value) {
                answer.complete(value);
            }

            @Override
            public void onError(Throwable failure) {
                answer.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        };
    }

    @BeforeEach
    void makeHosts() throws IOException {
        pki = new TestPki(folder);
        one = new Host("node1");
        two = new Host("node2");
    }

    /** No ledger lists it, as with one's own PKI. */
    private CertifiedKey foreign(String name, Duration lifetime) {
        CertificateSubject subject = new CertificateSubject(name, AccessRole.ADMINISTRATOR, TestPki.CLUSTER);
        return pki.authority().issue(subject, List.of(), Instant.now(), lifetime);
    }

    private CertifiedKey issued(String name) throws IOException {
        CertifiedKey key = foreign(name, Duration.ofDays(1));
        CertificateSubject subject = new CertificateSubject(name, AccessRole.ADMINISTRATOR, TestPki.CLUSTER);
        one.certificates.merge(List.of(Line.of(key.certificate(), subject)));
        return key;
    }

    @ParameterizedTest
    @CsvSource({"anna, anna", "anna, bob", "root, anna", "root, Anna"})
    void aRevocationEndsWhatItsHolderAskedForAndWhatBearsHerName(String asking, String name) throws IOException {
        Map<String, CertifiedKey> keys = Map.of("anna", issued("anna"), "root", issued("root"));
        String link = two.link(keys.get(asking), name);
        String login = two.logIn(two.link(keys.get(asking), name));
        String ofAnother = two.logIn(two.link(keys.get("root"), "carl"));

        var _ = one.revoke("anna");
        two.hears(one);
        one.hears(two);

        assertThatThrownBy(() -> two.logIn(link)).hasMessageContaining("you are not logged in");
        assertThat(two.logins.find(login)).isEmpty();
        assertThat(two.logins.find(ofAnother)).isPresent();
        assertThat(one.logins.all()).extracting(Line::name).containsExactly("carl");
    }

    @Test
    void aSerialNumberOfOnesOwnPkiEndsItsLoginsOnAHostThatHasRestarted() throws IOException {
        CertifiedKey anna = foreign("anna", Duration.ofDays(1));
        String login = two.logIn(two.link(anna, "anna"));
        one.hears(two);
        Host restarted = new Host("node2");
        assertThat(restarted.logins.find(login)).isPresent();

        assertThat(one.revoke(CertificateLedger.serialOf(anna.certificate())))
                .contains("anna is logged out of the web UI");
        restarted.hears(one);

        assertThat(restarted.logins.find(login)).isEmpty();
    }

    @Test
    void aLoginEndsWithItsCertificate() throws IOException {
        String login = one.logIn(one.link(foreign("anna", Duration.ofHours(1)), "anna"));
        elapsed = Duration.ofMinutes(59);
        assertThat(one.logins.find(login)).isPresent();

        elapsed = Duration.ofMinutes(61);
        assertThat(one.logins.find(login)).isEmpty();
    }

    @Test
    void aNewCertificateOfARevokedHolderLogsIn() throws IOException {
        var _ = issued("anna");
        assertThat(one.revoke("anna")).hasSize(1);

        assertThat(one.logins.find(one.logIn(one.link(issued("anna"), "anna")))).isPresent();
    }

    @Test
    void anAdministratorsLogoutEndsTheLinksOnOtherHostsAndOnesOwnDoesNot() throws IOException {
        CertifiedKey root = issued("root");
        String first = two.link(root, "bob");
        String second = two.link(root, "bob");
        one.logins.end(one.logIn(one.link(root, "bob")));
        two.hears(one);
        assertThat(two.logins.find(two.logIn(first))).isPresent();

        one.hears(two);
        one.logOut("bob");
        two.hears(one);

        assertThatThrownBy(() -> two.logIn(second)).hasMessageContaining("you are not logged in");
    }

    @Test
    void aLoginOfAnEarlierVersionLasts() throws IOException {
        // The first 20 bytes of the SHA-256 of "abc".
        String line = "ba7816bf8f01cfea414140de5dae2223b00361a3 valid 2999-01-01T00:00:00Z login:viewer anna";
        one.certificates.merge(CertificateLedger.parse(line).lines().values());

        assertThat(one.logins.find("abc")).contains(new Person("anna", AccessRole.VIEWER));
    }

    @Test
    void aLogoutWithdrawsTheLinksOfSomebodyWhoIsNotLoggedIn() throws IOException {
        CertifiedKey root = issued("root");
        String here = one.link(root, "carl");
        String there = two.link(root, "carl");

        one.logOut("Carl");
        two.hears(one);

        assertThatThrownBy(() -> one.logIn(here)).hasMessageContaining("you are not logged in");
        assertThatThrownBy(() -> two.logIn(there)).hasMessageContaining("you are not logged in");
        assertThat(two.logins.find(two.logIn(two.link(root, "carl")))).isPresent();
    }
}
