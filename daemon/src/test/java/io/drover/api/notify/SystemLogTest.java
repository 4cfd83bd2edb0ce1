package io.drover.api.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.config.HostPort;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

class SystemLogTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00.123456Z");
    private static final Reason EVENT = Reason.of(Severity.INFO, EventKind.VM, "Büro", "is\nstopped");

    @Test
    void syslogTellsAuditFromOtherEvents() throws IOException {
        try (DatagramSocket server = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(30_000);
            Syslog log = new Syslog(new HostPort("127.0.0.1", server.getLocalPort()), new NodeId("hv1"));
            log.write(NOW, EVENT.by("ann"));
            log.write(
                    NOW,
                    Reason.of(Severity.ERROR, EventKind.NODE, "hv2", "is lost").by(Operation.SELF));

            assertThat(next(server))
                    .isEqualTo("<29>1 2030-01-01T00:00:00.123Z hv1 drover - audit - vm Büro: is stopped actor=ann");
            assertThat(next(server))
                    .startsWith("<27>1 2030-01-01T00:00:00.123Z hv1 drover - event - node hv2: is lost");
        }
    }

    private static String next(DatagramSocket server) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[2048], 2048);
        server.receive(packet);
        return new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the event log works there")
    void windowsEventLogSaysWhereItCannotWork() {
        assertThatThrownBy(() -> new WindowsEventLog().write(NOW, EVENT)).hasMessage("this host does not run Windows");
    }

    @Test
    void logThatHangsBlocksNobodyAndLearnsWhatItMissed() {
        CompletableFuture<Void> recovered = new CompletableFuture<>();
        List<String> written = new CopyOnWriteArrayList<>();
        SystemLog log = (at, reason) -> {
            recovered.join();
            written.add(reason.text());
        };
        try (EventCopier copier = new EventCopier("log", log, () -> NOW)) {
            IntStream.range(0, 1 + EventCopier.QUEUE_MAX + 7).forEach(i -> copier.accept(EVENT));
            recovered.complete(null);

            await().until(() -> written.contains("7 are missing here"));
            assertThat(written).hasSize(EventCopier.QUEUE_MAX + 2);
        }
    }
}
