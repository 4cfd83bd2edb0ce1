package io.drover.hyperv.replica;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.ReplicationCodes;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimType;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How this host connects to a Replica server. Methods that take {@link HostCalls} block, and throw {@link HypervisorException}.
 *
 * @param server its name, as its certificate or Kerberos knows it
 * @param thumbprint that of this host's certificate; empty for Kerberos
 */
public record ReplicaConnection(String server, int port, String thumbprint, boolean bypassesProxy) {
    /** The values of AuthenticationType, and the bits of AllowedAuthenticationType. */
    public static final int KERBEROS = 1;

    public static final int CERTIFICATE = 2;

    /** The settings of a relationship that a caller may give. The others are read-only or unused. */
    private static final Map<String, CimType> WRITABLE = new HashMap<>();

    static {
        writable(CimType.STRING, "InstanceID IncludedDisks ReplicationProvider AdditionalSettings");
        writable(CimType.BOOLEAN, "CompressionEnabled ReplicateHostKvpItems AutoResynchronizeEnabled");
        writable(CimType.UINT16, "ApplicationConsistentSnapshotInterval RecoveryHistory ReplicationInterval");
        writable(CimType.DATETIME, "AutoResynchronizeIntervalStart AutoResynchronizeIntervalEnd");
    }

    private static void writable(CimType type, String names) {
        for (String name : names.split(" ", -1)) {
            WRITABLE.put(name, type);
        }
    }

    /**
     * Returns the way from a replica back to its primary's host. That host's own port cannot be read from here, so it is taken
     * to be the same. The replica's settings name the primary's certificate, whose key this host lacks.
     */
    static ReplicaConnection backFrom(HostCalls calls, String what, CimInstance settings) {
        String server = settings.text("PrimaryConnectionPoint").orElse("");
        int authentication = settings.uint16("AuthenticationType").orElse(0);
        int port = settings.uint16("RecoveryServerPortNumber").orElse(0);
        if (server.isEmpty() || port == 0 || (authentication != KERBEROS && authentication != CERTIFICATE)) {
            throw ReplicationCall.refused(what, "the replica does not say how its primary connects");
        }
        String thumbprint = authentication == CERTIFICATE
                ? serviceSettings(calls).text("CertificateThumbPrint").orElse("")
                : "";
        if (authentication == CERTIFICATE && thumbprint.isEmpty()) {
            throw new HypervisorException(
                    Kind.REFUSED,
                    what + ": this host has no certificate for Hyper-V Replica",
                    "choose one with Set-VMReplicationServer -CertificateThumbprint");
        }
        return new ReplicaConnection(
                server, port, thumbprint, settings.bool("BypassProxyServer").orElse(false));
    }

    /** Returns this host's Msvm_ReplicationServiceSettingData. */
    public static CimInstance serviceSettings(HostCalls calls) {
        String what = "the settings of the Replica server";
        return calls.list(what, CimQuery.all(HostCalls.type("Msvm_ReplicationServiceSettingData"))).stream()
                .findFirst()
                .orElseThrow(() -> ReplicationCall.again("cannot read " + what, "Hyper-V does not list them"));
    }

    /** Returns the row of this class for a VM's first relationship. Hyper-V has one also for a VM that is not replicated. */
    public static CimInstance firstOf(HostCalls calls, String className, String guid) {
        return calls.settings(className, guid).stream()
                .filter(row -> !ReplicationCodes.isOfExtension(row))
                .findFirst()
                .orElseThrow(
                        () -> ReplicationCall.again("cannot read a VM's replication", "Hyper-V lists no " + className));
    }

    private int authentication() {
        return thumbprint.isEmpty() ? KERBEROS : CERTIFICATE;
    }

    /** Returns a relationship's settings, as the host has reported them, with this connection in them. */
    public InstanceText.Builder into(CimInstance settings) {
        return InstanceText.of(settings, name -> Optional.ofNullable(WRITABLE.get(name)), "IncludedDisks"::equals)
                .string("RecoveryConnectionPoint", server)
                .uint16("RecoveryServerPortNumber", port)
                .uint16("AuthenticationType", authentication())
                .string("CertificateThumbPrint", thumbprint)
                .bool("BypassProxyServer", bypassesProxy);
    }

    /** Tests the connection, and fails with the kind {@code REFUSED} if the server cannot be reached or refuses this host. */
    public void test(HostCalls calls) {
        String what = "cannot replicate to " + server;
        CimInvocation.Builder call = ReplicationCall.of("TestReplicationConnection")
                .text("RecoveryConnectionPoint", server)
                .number("RecoveryServerPortNumber", port)
                .number("AuthenticationType", authentication());
        if (!thumbprint.isEmpty()) {
            call.text("CertificateThumbPrint", thumbprint);
        }
        ReplicationCall.refusal(calls, what, call.bool("BypassProxyServer", bypassesProxy))
                .ifPresent(why -> {
                    throw new HypervisorException(Kind.REFUSED, what + ": " + why, remedy());
                });
    }

    String remedy() {
        return "on " + server + ", enable the Replica server for "
                + (thumbprint.isEmpty() ? "Kerberos" : "certificates") + " on port " + port
                + " (Set-VMReplicationServer), authorize this host, and open that port in the firewall";
    }
}
