package io.drover.sim.lab;

import io.drover.fencing.redfish.FakeRedfish;
import io.drover.tls.AccessRole;
import io.drover.tls.TestPki;
import io.drover.tls.TlsKeys;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.UUID;

/** The BMC of an emulated host, which checks its password and can cut the host's power. Thread-safe. */
final class Bmc implements AutoCloseable {
    private final FakeRedfish service;
    private final String fingerprint;
    private volatile boolean hasCutPower;

    Bmc(TestPki pki, HypervCluster cluster, String node) throws IOException, GeneralSecurityException {
        TlsKeys keys = pki.keys("bmc-" + node, AccessRole.AGENT);
        byte[] certificate = keys.identity().certificate().getEncoded();
        fingerprint =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate));
        service = new FakeRedfish(keys.context(AccessRole.AGENT));
        FakeRedfish.Computer server = service.add("1", UUID.randomUUID());
        server.serial = "EMULATED-" + HypervCluster.hostOf(node);
        server.onPowerOff = () -> cutPower(cluster, node);
    }

    private void cutPower(HypervCluster cluster, String node) {
        try {
            cluster.crash(node);
            hasCutPower = true;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("the power of " + node + " was not cut", e);
        }
    }

    String url() {
        return service.url().toString();
    }

    String fingerprint() {
        return fingerprint;
    }

    int requests() {
        return service.requests.size();
    }

    boolean hasCutPower() {
        return hasCutPower;
    }

    @Override
    public void close() {
        service.close();
    }
}
