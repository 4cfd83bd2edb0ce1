package io.drover.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.api.access.TlsProbe;
import io.drover.model.node.HealthLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCertificatesTest {
    private static final CertificateSubject NODE = new CertificateSubject("node1", AccessRole.AGENT, "test");

    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private TlsFolder folder;
    private NodeCertificates certificates;
    private CertifiedKey first;

    @BeforeEach
    void create(@TempDir Path root) throws IOException {
        folder = new TlsFolder(root);
        folder.install(CertificateAuthority.create("test", AuthorityNames.LOCAL, now));
        certificates = open(NODE);
        first = certificates.keys().identity();
    }

    private NodeCertificates open(CertificateSubject subject) throws IOException {
        return new NodeCertificates(folder, subject, List.of("hv1"), () -> now);
    }

    private CertifiedKey after(int days) throws IOException {
        now = now.plus(Duration.ofDays(days));
        certificates.refresh();
        return certificates.keys().identity();
    }

    @Test
    void nodeAndAdministratorAreRenewedMonthsAhead() throws IOException {
        assertThat(after(240)).isEqualTo(first);
        assertThat(after(10).expires())
                .isEqualTo(now.plus(Duration.ofDays(365)))
                .isEqualTo(CertifiedKey.read(folder.administrator()).expires());
    }

    @Test
    void hostReturnsAfterYearsAndAfterAWrongClock() throws IOException {
        now = now.plus(Duration.ofDays(1000));
        certificates = open(NODE);
        assertThat(certificates.keys().identity().expires()).isAfter(now);

        assertThat(after(-900).certificate().getNotBefore().toInstant()).isBefore(now);
    }

    @Test
    void newAddressIsCertifiedOnce() throws Exception {
        certificates = new NodeCertificates(folder, NODE, List.of("localhost", "::1", "outside.invalid"), () -> now);
        CertifiedKey renewed = certificates.keys().identity();

        assertThat(renewed.certificate().getSubjectAlternativeNames())
                .extracting(name -> (Object) name.get(1))
                .containsExactly("localhost", "0:0:0:0:0:0:0:1");
        assertThat(after(1)).isEqualTo(renewed);
    }

    @Test
    void revokedNodeDoesNotReadmitItself() throws IOException {
        certificates.merge(
                List.of(CertificateLedger.Line.of(first.certificate(), NODE).revoked()));

        assertThat(after(300)).isEqualTo(first);
    }

    @Test
    void certificateOfAnotherPkiIsLeftAloneAndWarnsAMonthAhead() throws IOException {
        Files.delete(folder.authority());
        NodeTls tls = new NodeTls(folder, certificates.keys(), TlsMode.REQUIRE);

        assertThat(after(330)).isEqualTo(first);
        assertThat(TlsProbe.of(tls, Optional.empty(), now).level()).isEqualTo(HealthLevel.HEALTHY);
        assertThat(after(10)).isEqualTo(first);
        assertThat(TlsProbe.of(tls, Optional.empty(), now).level()).isEqualTo(HealthLevel.WARNING);
        assertThatThrownBy(() -> open(new CertificateSubject("node2", AccessRole.AGENT, "test")))
                .hasMessageContaining("expected: CN=node2,OU=agent,O=test");
    }

    @Test
    void renewalThatCannotBeLoadedIsNotRepeated() throws IOException {
        String trusted = Files.readString(folder.trusted());
        Files.writeString(folder.trusted(), "damaged");
        assertThatThrownBy(() -> after(300)).hasMessageContaining("ca.pem");
        String digest = certificates.keys().ledger().digest();

        assertThatThrownBy(() -> after(1)).hasMessageContaining("ca.pem");
        Files.writeString(folder.trusted(), trusted);

        assertThat(after(1)).isNotEqualTo(first);
        assertThat(certificates.keys().ledger().digest()).isSameAs(digest);
    }

    @Test
    void renewalReplacesADamagedCertificate() throws IOException {
        Files.writeString(folder.identity(), "damaged");

        assertThat(after(300)).isNotEqualTo(first);
    }

    private NodeCertificates other(String name, Path root) throws IOException {
        TlsFolder its = new TlsFolder(Files.createTempDirectory(root, name));
        its.install(certificates.authority());
        return new NodeCertificates(
                its, new CertificateSubject(name, AccessRole.AGENT, "test"), List.of(name), () -> now);
    }

    private static X509Certificate[] chainOf(NodeCertificates node) {
        return node.keys().identity().chain().toArray(X509Certificate[]::new);
    }

    @Test
    void certificateThatIsIssuedWhileTheClockIsAheadIsValidForOthers(@TempDir Path root) throws Exception {
        Instant right = now;
        now = now.plus(Duration.ofDays(300));
        X509Certificate[] ahead = chainOf(other("node2", root));
        now = right;

        assertThatCode(() -> certificates.keys().trustManager(AccessRole.AGENT).checkClientTrusted(ahead, "EC"))
                .doesNotThrowAnyException();
    }

    @Test
    void expiredAgentPassesOnlyForLeasesAndAnExpiredPersonNever() throws Exception {
        X509Certificate[] agent = chainOf(certificates);
        X509Certificate[] person =
                CertifiedKey.read(folder.administrator()).chain().toArray(X509Certificate[]::new);
        Files.delete(folder.authority());
        now = now.plus(Duration.ofDays(400));

        TlsKeys keys = open(NODE).keys();

        keys.trustManagerForCallers().checkClientTrusted(agent, "EC");
        assertThatThrownBy(() -> keys.trustManager(AccessRole.AGENT).checkClientTrusted(agent, "EC"))
                .hasMessageContaining("expired");
        assertThatThrownBy(() -> keys.identify(person[0])).hasMessageContaining("expired");
    }

    @Test
    void agentOfAnotherAuthorityDoesNotPassForLeases() {
        CertifiedKey foreign = CertificateAuthority.create("test", AuthorityNames.LOCAL, now)
                .issue(NODE, List.of("hv1"), now, Duration.ofDays(1));

        assertThatThrownBy(() -> certificates
                        .keys()
                        .trustManagerForCallers()
                        .checkClientTrusted(foreign.chain().toArray(X509Certificate[]::new), "EC"))
                .isInstanceOf(CertificateException.class);
    }

    @Test
    void nodeThatWasRevokedWhileOffStaysOutUntilItsNameIsGivenAgain(@TempDir Path root) throws Exception {
        NodeCertificates scrapped = other("node2", root);
        certificates.merge(scrapped.keys().ledger().lines().values().stream()
                .map(CertificateLedger.Line::revoked)
                .toList());
        after(900);
        scrapped.refresh();

        assertThatThrownBy(() -> certificates.keys().identifyAtAnyDate(chainOf(scrapped)[0]))
                .hasMessageContaining("node2 is revoked");

        certificates.merge(
                certificates.keys().ledger().readmitting("node2").stream().toList());

        assertThat(certificates
                        .keys()
                        .identify(chainOf(other("node2", root))[0])
                        .name())
                .isEqualTo("node2");
    }
}
