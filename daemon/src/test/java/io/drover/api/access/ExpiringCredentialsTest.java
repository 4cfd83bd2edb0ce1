package io.drover.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.problem.Fault;
import io.drover.tls.AccessRole;
import io.drover.tls.CertificateLedger;
import io.drover.tls.CertificateLedger.Line;
import io.drover.tls.CertificateSubject;
import io.drover.tls.CertifiedKey;
import io.drover.tls.NodeCertificates;
import io.drover.tls.TestPki;
import io.drover.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExpiringCredentialsTest {

    private static final CertificateSubject UPS = new CertificateSubject("ups", AccessRole.OPERATOR, TestPki.CLUSTER);

    private Instant now = Instant.now();
    private TlsFolder folder;
    private NodeCertificates node;
    private ExpiringCredentials credentials;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        folder = new TlsFolder(root);
        folder.install(new TestPki(root).authority());
        node = new NodeCertificates(
                folder,
                new CertificateSubject("node1", AccessRole.AGENT, TestPki.CLUSTER),
                List.of("localhost"),
                () -> now);
        credentials = new ExpiringCredentials(node, () -> now);
    }

    private List<String> after(int days) {
        now = now.plus(Duration.ofDays(days));
        return credentials.problems().stream().map(Fault::text).toList();
    }

    private void use(CertifiedKey key) throws Exception {
        var _ = node.keys().identify(key.certificate());
        credentials.recordUse();
    }

    @Test
    void credentialsThatWaitForAPowerCutAreReportedFromAMonthAheadUntilAWeekAfter() throws Exception {
        String serial =
                CertificateLedger.serialOf(node.issue(UPS, Duration.ofDays(365)).certificate());

        assertThat(after(334)).isEmpty();
        assertThat(after(2)).singleElement().asString().contains("ups", serial, "expire at");
        assertThat(after(35)).singleElement().asString().contains("expired at");
        assertThat(after(2)).isEmpty();
    }

    @Test
    void renewedCredentialsAreReportedOnlyIfTheyAreStillUsed() throws Exception {
        CertifiedKey old = node.issue(UPS, Duration.ofDays(2));
        use(old);
        use(node.issue(UPS, Duration.ofDays(365)));
        assertThat(after(0)).isEmpty();

        use(old);
        assertThat(after(0)).hasSize(1);
        assertThat(node.keys().ledger().lockOutsOf("ups")).isEmpty();

        node.merge(List.of(Line.of(old.certificate(), UPS).revoked()));
        assertThat(after(0)).isEmpty();
    }

    @Test
    void copyOfAHostsAdministratorIsReportedOnceItIsUsed() throws Exception {
        CertifiedKey copy = CertifiedKey.read(folder.administrator());
        assertThat(after(340)).isEmpty();

        use(copy);

        assertThat(after(0)).singleElement().asString().contains("admin@node1");
    }

    @Test
    void credentialsFromElsewhereAreKnownFromTheirFirstUse() throws Exception {
        for (String name : List.of("ups", "two\nlines")) {
            use(node.authority()
                    .issue(
                            new CertificateSubject(name, AccessRole.VIEWER, TestPki.CLUSTER),
                            List.of(),
                            now,
                            Duration.ofDays(100)));
        }

        assertThat(after(80)).singleElement().asString().contains("ups");
    }
}
