package io.drover.api.notify;

import io.drover.config.HostPort;
import io.drover.model.NodeId;
import io.drover.model.event.Reason;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Sends events by UDP in the form of RFC 5424, with the facility daemon and the message ID {@code audit} or {@code
 * event}. Logback's appender has only the older form, and gives up for good if the name does not resolve at boot.
 */
record Syslog(HostPort server, NodeId self) implements SystemLog {
    private static final int DAEMON = 3 << 3;

    @Override
    public void write(Instant at, Reason reason) throws IOException {
        boolean isAudit = SystemLog.isAudit(reason);
        int severity = switch (reason.severity()) {
            case ERROR -> 3;
            case WARNING -> 4;
            case INFO -> isAudit ? 5 : 6;
        };
        byte[] message = ("<" + (DAEMON + severity) + ">1 " + at.truncatedTo(ChronoUnit.MILLIS) + " " + self
                        + " drover - " + (isAudit ? "audit" : "event") + " - " + SystemLog.line(reason))
                .getBytes(StandardCharsets.UTF_8);
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.send(
                    new DatagramPacket(message, message.length, InetAddress.getByName(server.host()), server.port()));
        }
    }
}
