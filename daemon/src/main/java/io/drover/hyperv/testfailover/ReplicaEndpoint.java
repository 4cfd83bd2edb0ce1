package io.drover.hyperv.testfailover;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.host.Capacity;
import io.drover.hyperv.replica.ReplicaConnection;
import io.drover.hyperv.wsman.CimInstance;

/**
 * Where a host accepts replication.
 *
 * @param computer its full name
 * @param kerberosPort 0 if it does not accept Kerberos
 * @param certificatePort 0 if it does not accept certificates
 */
public record ReplicaEndpoint(String computer, int kerberosPort, int certificatePort) {
    /** Reads this host's, and refuses if its Replica server is not enabled. Blocks. */
    static ReplicaEndpoint read(HostCalls calls) {
        CimInstance server = ReplicaConnection.serviceSettings(calls);
        if (!server.bool("RecoveryServerEnabled").orElse(false)) {
            throw TestFailoverFailure.hindered("it is not enabled as a Replica server, which both hosts of a planned"
                    + " failover must be; enable it with Set-VMReplicationServer");
        }
        int allowed = server.uint16("AllowedAuthenticationType").orElse(0);
        return new ReplicaEndpoint(
                new Capacity(calls).fullName(),
                (allowed & ReplicaConnection.KERBEROS) == 0
                        ? 0
                        : server.uint16("HttpPort").orElse(0),
                (allowed & ReplicaConnection.CERTIFICATE) == 0
                        ? 0
                        : server.uint16("HttpsPort").orElse(0));
    }

    /** Leaves out what the sender does not accept itself, because the reversal uses the same authentication. */
    ReplicaEndpoint sharedWith(ReplicaEndpoint sender) {
        return new ReplicaEndpoint(
                computer,
                sender.kerberosPort == 0 ? 0 : kerberosPort,
                sender.certificatePort == 0 ? 0 : certificatePort);
    }

    boolean isClosed() {
        return kerberosPort == 0 && certificatePort == 0;
    }

    /** Returns whether a short or full name is this host's. */
    boolean isNamed(String name) {
        return shortName(name).equalsIgnoreCase(shortName(computer));
    }

    private static String shortName(String name) {
        return name.split("\\.", -1)[0];
    }

    /** Returns it as the argument of {@link ScratchAct#REPLICATE}. */
    String argument() {
        return computer + " " + kerberosPort + " " + certificatePort;
    }

    static ReplicaEndpoint parse(String argument) {
        String[] words = argument.split(" ", -1);
        if (words.length != 3) {
            throw new IllegalArgumentException("Replica server '" + argument + "' (expected: a name and two ports)");
        }
        return new ReplicaEndpoint(words[0], Integer.parseInt(words[1]), Integer.parseInt(words[2]));
    }
}
