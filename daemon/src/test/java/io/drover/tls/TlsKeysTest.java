package io.drover.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsKeysTest {
    @TempDir
    private Path root;

    private TestPki pki;
    private TlsFolder folder;
    private TlsKeys node;

    @BeforeEach
    void load() throws IOException {
        pki = new TestPki(root);
        folder = pki.issue("node1", AccessRole.AGENT);
        node = TlsKeys.ofNode(folder, InstantSource.system());
    }

    @Test
    void renewedCertificateIsUsedAfterAReload() throws IOException {
        CertifiedKey before = node.identity();
        assertThat(node.reload()).isFalse();

        pki.issue("node1", AccessRole.AGENT);

        assertThat(node.reload()).isTrue();
        assertThat(node.identity().certificate()).isNotEqualTo(before.certificate());
    }

    @Test
    void unusableReplacementIsNamedAndTheOldKeysStay() throws IOException {
        CertifiedKey before = node.identity();
        CertifiedKey other = pki.keys("node2", AccessRole.AGENT).identity();
        CertifiedKey foreign = new TestPki(root.resolve("foreign"))
                .keys("node1", AccessRole.AGENT)
                .identity();
        CertifiedKey expired = pki.authority()
                .issue(node.subject(), List.of(), Instant.now().minus(Duration.ofDays(2)), Duration.ofDays(1));
        Map<String, String> mistakes = Map.of(
                other.toPem(),
                "is for CN=node2",
                foreign.toPem(),
                "cannot verify",
                expired.toPem(),
                "expired",
                Pem.format(before.chain()),
                "0 usable keys",
                Pem.format(other.key()) + Pem.format(before.chain()),
                "does not belong");
        for (Map.Entry<String, String> mistake : mistakes.entrySet()) {
            Files.writeString(folder.identity(), mistake.getKey());

            assertThatThrownBy(node::reload).hasMessageContaining("node.pem").hasMessageContaining(mistake.getValue());
            assertThat(node.identity()).isEqualTo(before);
        }
    }

    @Test
    void peerIsRefusedOnceRevokedOrExpiredOrFromAnotherCluster() throws Exception {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
        TlsKeys judge = TlsKeys.ofNode(folder, now::get);
        TlsKeys peer = pki.keys("ops, night", AccessRole.OPERATOR);
        assertThat(judge.identify(peer.identity().certificate()))
                .isEqualTo(new CertificateSubject("ops, night", AccessRole.OPERATOR, TestPki.CLUSTER));

        TestPki.revoke(peer, folder);
        judge.reloadLedger();
        assertThatThrownBy(() -> judge.identify(peer.identity().certificate())).hasMessageContaining("revoked");

        CertifiedKey neighbour = pki.authority()
                .issue(
                        new CertificateSubject("node1", AccessRole.AGENT, "other"),
                        List.of(),
                        now.get(),
                        Duration.ofDays(1));
        assertThatThrownBy(() -> judge.identify(neighbour.certificate())).hasMessageContaining("cluster other");

        now.set(now.get().plus(Duration.ofDays(366)));
        assertThatThrownBy(() -> judge.identify(node.identity().certificate())).hasMessageContaining("expired");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void credentialsSurviveWindowsEditors(String charset) throws IOException {
        String text = "\uFEFFBag Attributes\n" + node.identity().toPem();
        Path file =
                Files.writeString(root.resolve("edited.pem"), text.replace("\n", " \r\n"), Charset.forName(charset));

        assertThat(TlsKeys.ofClient(file, InstantSource.system()).identity()).isEqualTo(node.identity());
    }

    @Test
    void damagedCredentialsAreRefusedByNameOrKeepTheirHolder() throws IOException {
        Random random = new Random(1);
        Path file = root.resolve("damaged.pem");
        for (int i = 0; i < 200; i++) {
            StringBuilder text = new StringBuilder(node.identity().toPem());
            int at = random.nextInt(text.length());
            Files.writeString(file, text.replace(at, at + random.nextInt(3), Character.toString(random.nextInt(128))));
            try {
                assertThat(TlsKeys.ofClient(file, InstantSource.system()).subject())
                        .isEqualTo(node.subject());
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("damaged.pem");
            }
        }
    }

    @Test
    void ledgersMergeToTheSameInAnyOrderAndKeepEveryRevocation() {
        Random random = new Random(2);
        List<CertificateLedger.Line> lines = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            lines.add(new CertificateLedger.Line(
                    Integer.toHexString(random.nextInt(40)),
                    random.nextInt(4) == 0,
                    Instant.ofEpochSecond(random.nextInt(3)),
                    "viewer",
                    "night shift"));
        }
        CertificateLedger merged = CertificateLedger.EMPTY.with(lines);
        Collections.shuffle(lines, random);

        assertThat(CertificateLedger.EMPTY.with(lines)).isEqualTo(CertificateLedger.parse(merged.format()));
        assertThat(lines)
                .filteredOn(CertificateLedger.Line::isRevoked)
                .allMatch(line -> merged.lines().get(line.serial()).isRevoked());
        assertThat(merged.pruned(Instant.EPOCH.plus(Duration.ofDays(89)))).isEqualTo(merged);
        assertThat(merged.pruned(Instant.EPOCH.plus(Duration.ofDays(91))).lines())
                .isEmpty();
    }
}
