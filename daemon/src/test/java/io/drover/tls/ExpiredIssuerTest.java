package io.drover.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.access.TlsProbe;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two nodes of the user's own PKI, each with its own issuing CA. */
class ExpiredIssuerTest {

    private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");

    @TempDir
    private Path folder;

    private Instant now = START;

    private static CertifiedKey certify(String name, int days, Optional<CertifiedKey> issuer) throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        X500Principal subject = new X500Principal(name);
        X509Certificate signed = new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                issuer.map(each -> each.certificate().getSubjectX500Principal())
                                        .orElse(subject),
                                BigInteger.ONE,
                                Date.from(START),
                                Date.from(START.plus(Duration.ofDays(days))),
                                subject,
                                pair.getPublic())
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(!name.contains("OU=")))
                        .build(new JcaContentSignerBuilder("SHA256withECDSA")
                                .build(issuer.map(CertifiedKey::key).orElse(pair.getPrivate()))));
        return new CertifiedKey(
                pair.getPrivate(),
                Stream.concat(Stream.of(signed), issuer.map(CertifiedKey::certificate).stream())
                        .toList());
    }

    private NodeTls start(String name, CertifiedKey root, int issuerDays, int ownDays) throws Exception {
        TlsFolder tls = new TlsFolder(Files.createDirectory(folder.resolve(name)));
        CertifiedKey issuing = certify("CN=Issuing " + name, issuerDays, Optional.of(root));
        Files.writeString(tls.trusted(), Pem.format(root.chain()));
        Files.writeString(
                tls.identity(),
                certify("CN=" + name + ",OU=agent,O=test", ownDays, Optional.of(issuing))
                        .toPem());
        return new NodeTls(tls, TlsKeys.ofNode(tls, () -> now), TlsMode.REQUIRE);
    }

    @ParameterizedTest
    @CsvSource({
        "10, 300, 300, CA CN=Root, true",
        "300, 10, 300, CA CN=Issuing node1, false",
        "300, 300, 10, its certificate, false",
        "12, 10, 11, CA CN=Issuing node1, false"
    })
    void nodeStartsAndRenewsItsLeaseWhateverHasExpired(
            int rootDays, int issuerDays, int ownDays, String named, boolean mayCall) throws Exception {
        CertifiedKey root = certify("CN=Root", rootDays, Optional.empty());
        now = START.plus(Duration.ofDays(20));
        NodeTls node = start("node1", root, issuerDays, ownDays);
        TlsKeys voter = start("node2", root, 300, 300).keys();
        X509Certificate[] chain = node.keys().identity().chain().toArray(X509Certificate[]::new);

        voter.trustManagerForCallers().checkClientTrusted(chain, "EC");
        voter.trustManagerForLeases().checkServerTrusted(chain, "UNKNOWN");

        assertThat(voter.identifyAtAnyDate(chain[0]).name()).isEqualTo("node1");
        assertThat(voter.isStillValid(chain[0])).isEqualTo(mayCall);
        assertThat(TlsProbe.of(node, Optional.empty(), START).evidence()).contains(named + " expires at 2020-01-11");
    }

    @Test
    void expiredNodeStillLearnsOfANewRoot() throws Exception {
        CertifiedKey root = certify("CN=Root", 300, Optional.empty());
        CertifiedKey next = certify("CN=Next", 300, Optional.empty());
        NodeTls node = start("node1", root, 10, 10);
        now = START.plus(Duration.ofDays(20));

        Files.writeString(node.folder().trusted(), Pem.format(List.of(root.certificate(), next.certificate())));

        assertThat(node.keys().reload()).isTrue();
        assertThat(node.keys().trusted()).hasSize(2);
    }
}
