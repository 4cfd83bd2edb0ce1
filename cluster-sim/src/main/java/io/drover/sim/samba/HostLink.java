package io.drover.sim.samba;

import io.drover.sim.os.Shell;
import java.util.function.BinaryOperator;

/** The veth pair between a host and the server. Names and addresses match {@code server.sh}. Not thread-safe. */
final class HostLink {
    private static final String UNASSIGNED_MAC = "02:00:00:00:de:ad";

    private final SambaServer server;
    private final int subnet;
    private final int number;
    private boolean isDropping;

    HostLink(SambaServer server, int subnet, int number) {
        this.server = server;
        this.subnet = subnet;
        this.number = number;
    }

    String hostAddress() {
        return "10.232." + subnet + "." + (4 * number - 2);
    }

    String serverAddress() {
        return "10.232." + subnet + "." + (4 * number - 3);
    }

    /** Misaddresses all frames. Taking the link down instead would report errors to both ends. */
    void setDropping(boolean isOn) {
        if (isOn != isDropping) {
            atBothEnds((device, peer) -> isOn
                    ? "ip neigh replace " + peer + " dev " + device + " nud permanent lladdr " + UNASSIGNED_MAC
                    : "ip neigh delete " + peer + " dev " + device);
            isDropping = isOn;
        }
    }

    void setRate(long bytesPerSecond) {
        // A long queue delays packets rather than dropping them, which keeps the rate steady.
        String queue = bytesPerSecond == 0 ? "pfifo" : "tbf rate " + bytesPerSecond + "bps burst 16kb limit 4mb";
        atBothEnds((device, peer) -> "tc qdisc replace dev " + device + " root " + queue);
    }

    /** Aborts the server's connections to this host, which closes their handles. */
    void resetConnections() {
        server.run("ss", "--kill", "--tcp", "--numeric", "dst", hostAddress());
    }

    private void atBothEnds(BinaryOperator<String> command) {
        Shell.run(command.apply("dsmb" + subnet + "h" + number, serverAddress()).split(" ", -1));
        server.run(command.apply("host" + number, hostAddress()).split(" ", -1));
    }
}
