package io.drover.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.cert.CertificateParsingException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthorityNamesTest {
    private final CertificateAuthority authority = CertificateAuthority.create(
            "test", new AuthorityNames(List.of("hv.corp.example", "10.0.1.7/24")), Instant.now());

    @ParameterizedTest
    @CsvSource({
        "hv1.hv.corp.example, true",
        "HV1.HV.corp.example, true",
        "10.0.1.200, true",
        "localhost, true",
        "mail.corp.example, false",
        "nothv.corp.example, false",
        "10.0.2.1, false"
    })
    void anAuthorityVouchesOnlyForItsNames(String host, boolean isCovered) {
        assertThat(AuthorityNames.covers(authority.root().certificate(), host)).isEqualTo(isCovered);
    }

    /** A verifier would refuse the whole certificate for one name that is outside. */
    @Test
    void aNodeOutsideStillGetsACertificateThatHolds() throws CertificateParsingException {
        CertifiedKey node = authority.issue(
                new CertificateSubject("far", AccessRole.AGENT, "test"),
                List.of("far.example", "localhost"),
                Instant.now(),
                CertificateAuthority.LIFETIME);

        assertThat(node.certificate().getSubjectAlternativeNames())
                .extracting(name -> name.get(1).toString())
                .containsExactly("localhost");
    }
}
