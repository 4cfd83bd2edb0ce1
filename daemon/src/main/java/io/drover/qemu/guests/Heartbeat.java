package io.drover.qemu.guests;

import io.drover.model.vm.Vitals;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.qemu.qmp.QmpConnection;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Pings a guest's agent, one step with each poll, and never blocks. A guest is silent if its agent has answered this
 * process, still has its port open, and then misses three pings while its disks are idle. Thread-safe.
 */
final class Heartbeat {
    private static final Logger LOG = LoggerFactory.getLogger(Heartbeat.class);
    private static final byte[] PING = "{\"execute\":\"guest-ping\"}\n".getBytes(StandardCharsets.US_ASCII);
    private static final Duration EVERY = Duration.ofSeconds(10);
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /** How often to look for an agent that may be starting. Others may be waiting for the guest. */
    private static final Duration WHILE_BOOTING = Duration.ofSeconds(2);

    private static final int BOOTING_POLLS = 60;
    private static final int MISSES = 3;

    private final Path socket;
    private @Nullable SocketChannel ping;
    private boolean isAsking;
    private Deadline due = MonotonicClock.SYSTEM.in(Duration.ZERO);
    private Vitals vitals = Vitals.UNKNOWN;
    private int polls;
    private int misses;

    /** The guest's disk requests at the last miss; negative before the first. */
    private long requests = -1;

    Heartbeat(Path socket) {
        this.socket = socket;
    }

    /** Takes the next step for a running guest, and returns what is known. */
    synchronized Vitals poll(QmpConnection qemu) {
        SocketChannel sent = ping;
        boolean isDue = due.isOver();
        if (sent != null && isAnswered(sent)) {
            hangUp();
            vitals = Vitals.BEATING;
            misses = 0;
            requests = -1;
            due = MonotonicClock.SYSTEM.in(EVERY);
        } else if (sent != null && isDue) {
            hangUp();
            ask(qemu, true);
        } else if (sent == null && isDue && !isAsking && vitals == Vitals.UNKNOWN) {
            ask(qemu, false);
        } else if (sent == null && isDue && !isAsking) {
            send();
        }
        return vitals;
    }

    /** Forgets the misses of a guest that does not run now. It has not been silent by its own fault. */
    synchronized void rest() {
        hangUp();
        misses = 0;
        requests = -1;
        vitals = vitals == Vitals.SILENT ? Vitals.BEATING : vitals;
    }

    /** Forgets all of a guest that boots again. */
    synchronized void forget() {
        rest();
        vitals = Vitals.UNKNOWN;
        polls = 0;
        due = MonotonicClock.SYSTEM.in(Duration.ZERO);
    }

    private void ask(QmpConnection qemu, boolean isMissed) {
        isAsking = true;
        CompletableFuture<JsonNode> ports = qemu.send("query-chardev", QmpConnection.arguments());
        CompletableFuture<JsonNode> disks = isMissed
                ? qemu.send("query-blockstats", QmpConnection.arguments())
                : CompletableFuture.completedFuture(MissingNode.getInstance());
        // Not on the connection's thread, which must never wait for this object.
        var _ = CompletableFuture.allOf(ports, disks)
                .whenCompleteAsync(
                        (all, failure) -> {
                            synchronized (this) {
                                isAsking = false;
                                if (failure == null) {
                                    answered(agentPort(ports.join()), disks.join(), isMissed);
                                }
                            }
                        },
                        Thread::startVirtualThread);
    }

    private static JsonNode agentPort(JsonNode ports) {
        for (JsonNode port : ports) {
            if (port.path("label").asString("").equals("agent")) {
                return port;
            }
        }
        return MissingNode.getInstance();
    }

    private void answered(JsonNode port, JsonNode disks, boolean isMissed) {
        // The port serves one caller at a time, and a backup program may be that one.
        boolean isFree = port.path("filename").asString("").startsWith("disconnected:");
        if (!port.path("frontend-open").asBoolean(false) || (isMissed && vitals == Vitals.UNKNOWN)) {
            rest();
            vitals = Vitals.UNKNOWN;
            due = MonotonicClock.SYSTEM.in(polls++ < BOOTING_POLLS ? WHILE_BOOTING : EVERY);
        } else if (!isMissed) {
            send();
        } else if (isFree) {
            missed(disks);
        }
    }

    private void missed(JsonNode disks) {
        long now = requestsIn(disks);
        boolean isIdle = requests < 0 || now == requests;
        requests = now;
        misses = isIdle ? Math.min(MISSES, misses + 1) : 0;
        vitals = misses == MISSES ? Vitals.SILENT : Vitals.BEATING;
    }

    private void send() {
        hangUp();
        due = MonotonicClock.SYSTEM.in(PATIENCE);
        try {
            SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
            ping = channel;
            channel.configureBlocking(false);
            if (channel.connect(UnixDomainSocketAddress.of(socket))) {
                channel.write(ByteBuffer.wrap(PING));
            }
        } catch (IOException e) {
            LOG.debug("{}: no ping was sent: {}", socket, e.getMessage());
            hangUp();
        }
    }

    /** Any byte will do, so nothing that a guest says is parsed. */
    private static boolean isAnswered(SocketChannel sent) {
        try {
            return sent.isConnected() && sent.read(ByteBuffer.allocate(PING.length)) > 0;
        } catch (IOException e) {
            return false;
        }
    }

    private void hangUp() {
        SocketChannel open = ping;
        ping = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            LOG.debug("{}: {}", socket, e.getMessage());
        }
    }

    /** Sums the reads and writes in an answer to query-blockstats. */
    static long requestsIn(JsonNode disks) {
        long sum = 0;
        for (JsonNode disk : disks) {
            sum += disk.at("/stats/rd_operations").asLong(0)
                    + disk.at("/stats/wr_operations").asLong(0);
        }
        return sum;
    }
}
