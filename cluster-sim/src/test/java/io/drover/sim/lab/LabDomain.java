package io.drover.sim.lab;

import io.drover.hyperv.wsman.Kdc;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;

/** A real KDC with the accounts of a {@link HypervCluster}. */
record LabDomain(Kdc kdc) {
    static LabDomain start(Clusters clusters, Duration ticketLifetime) throws IOException, InterruptedException {
        Kdc kdc = Kdc.start(Files.createDirectory(clusters.folder().resolve("kdc")));
        clusters.closeLater(kdc::stop);
        kdc.add("drover");
        kdc.add("HTTP/localhost");
        LabDomain domain = new LabDomain(kdc);
        domain.issueTicketsFor(ticketLifetime);
        return domain;
    }

    void issueTicketsFor(Duration lifetime) throws IOException, InterruptedException {
        kdc.kadmin("modprinc -maxlife " + lifetime.toSeconds() + "seconds drover");
    }

    /** Writes the keytab, and returns the variables with which a cluster uses Kerberos and WinRM over HTTPS. */
    Map<String, String> environment() throws IOException, InterruptedException {
        kdc.keytab("drover", "keytab");
        return Map.of(
                "DROVER_SIM_KEYTAB",
                kdc.keytab("HTTP/localhost", "keytab").toString(),
                "JAVA_TOOL_OPTIONS",
                "-Djava.security.krb5.conf='" + kdc.krb5ConfWithDefaultTimeouts() + "'");
    }
}
