package io.drover.hyperv.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class HostInspectionTest {
    private static final Instant END = Instant.parse("2027-03-31T12:00:00Z");

    @Test
    void theEndOfWinRmsCertificateIsAWarningFromThirtyDaysBefore() {
        assertThat(HostInspection.ofCertificate(END, Instant.parse("2027-03-01T11:00:00Z")))
                .isEmpty();
        assertThat(HostInspection.ofCertificate(END, Instant.parse("2027-03-01T13:00:00Z")))
                .get()
                .asString()
                .contains("WARNING", "expires on 2027-03-31", "Install-Drover.ps1");
    }
}
