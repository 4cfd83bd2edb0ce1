package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import java.util.Locale;
import java.util.Optional;

/** A host's settings as a Replica server, and what it answers a sender. Callers hold the site lock, except as noted. */
public final class ReplicaServer {
    static final long HTTP_PORT = 80;
    static final long HTTPS_PORT = 443;

    /** Where it stores the replicas that callers set up. */
    static final String FOLDER = "D:\\Hyper-V Replica";

    private static final long NOT_AUTHORIZED = 0x80070005L;
    private static final long CANNOT_CONNECT = 0x80072EFDL;
    private static final long WRONG_CERTIFICATE = 0x80092004L;

    /** Whom it accepts. */
    public enum Accepts {
        /** It is not enabled. */
        NONE(0),
        KERBEROS(1),
        CERTIFICATE(2),
        BOTH(3);

        /** The value of AllowedAuthenticationType. */
        final long bits;

        Accepts(long bits) {
            this.bits = bits;
        }
    }

    /** How a primary connects, in WMI's numbers. The thumbprint is that of the sender's certificate. */
    record Connection(long authentication, long port, String thumbprint) {
        static final Connection NONE = new Connection(0, 0, "");

        static Connection of(CimObject settings) {
            return new Connection(
                    settings.number("AuthenticationType"),
                    settings.number("RecoveryServerPortNumber"),
                    settings.text("CertificateThumbPrint"));
        }
    }

    private final EmulatedHost host;
    private Accepts accepts = Accepts.NONE;

    ReplicaServer(EmulatedHost host) {
        this.host = host;
    }

    /** Enables or disables it, as Set-VMReplicationServer does. Thread-safe. */
    public void accept(Accepts senders) {
        synchronized (host.site().lock()) {
            accepts = senders;
        }
    }

    Accepts accepts() {
        return accepts;
    }

    /** Returns the thumbprint of the only certificate whose private key the host has. */
    String thumbprint() {
        return (Switches.id(host.hostName(), "replica").replace("-", "") + "00000000").toUpperCase(Locale.ROOT);
    }

    /** Does what a person does before replicating to this host, and returns how the sender is to connect. */
    Connection admit(EmulatedHost sender) {
        if (accepts == Accepts.NONE) {
            accepts = Accepts.KERBEROS;
        }
        return accepts == Accepts.CERTIFICATE
                ? new Connection(Accepts.CERTIFICATE.bits, HTTPS_PORT, sender.replicaServer.thumbprint())
                : new Connection(Accepts.KERBEROS.bits, HTTP_PORT, "");
    }

    /** Returns why a sender cannot replicate to a server of this name. */
    static Optional<MsvmError> refusal(EmulatedHost sender, String server, Connection connection) {
        boolean hasCertificate = connection.authentication() == Accepts.CERTIFICATE.bits;
        if (hasCertificate && !connection.thumbprint().equalsIgnoreCase(sender.replicaServer.thumbprint())) {
            return error(WRONG_CERTIFICATE, "the certificate " + connection.thumbprint() + " cannot be found");
        }
        Optional<EmulatedHost> target = sender.site()
                .find(server)
                .filter(found -> found.isUp() && found.hasService())
                .filter(found -> (found.replicaServer.accepts.bits & connection.authentication()) != 0)
                .filter(found -> connection.port() == (hasCertificate ? HTTPS_PORT : HTTP_PORT));
        if (target.isEmpty()) {
            return error(CANNOT_CONNECT, "a connection with the Replica server '" + server + "' cannot be made");
        }
        return target.get().has(Misbehaviour.REPLICATION_REFUSED)
                ? error(
                        NOT_AUTHORIZED,
                        "'" + sender.hostName() + "' is not authorized to replicate to '" + server + "'")
                : Optional.empty();
    }

    private static Optional<MsvmError> error(long hresult, String text) {
        return Optional.of(MsvmError.of("", hresult, text));
    }
}
