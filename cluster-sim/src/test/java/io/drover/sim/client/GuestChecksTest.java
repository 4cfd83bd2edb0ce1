package io.drover.sim.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class GuestChecksTest {
    @Test
    void isCleanIfEveryCheckPassed() throws IOException {
        GuestChecks checks = askGuestThatSays("memory: ok\nkernel: ok\nend\n");

        assertThat(checks.passed()).containsExactly("memory", "kernel");
        assertThat(checks.isClean()).isTrue();
    }

    @Test
    void quotesTheDamage() throws IOException {
        GuestChecks checks = askGuestThatSays("memory: ok\nkernel: segfault in: ok\nend\n");

        assertThat(checks.damage()).containsExactly("kernel: segfault in: ok");
        assertThat(checks.isClean()).isFalse();
    }

    @Test
    void anEmptyReportIsNotClean() throws IOException {
        assertThat(askGuestThatSays("end\n").isClean()).isFalse();
    }

    @Test
    void refusesAReportThatBreaksOff() {
        assertThatIOException()
                .isThrownBy(() -> askGuestThatSays("memory: ok\n"))
                .withMessageContaining("closed the connection");
    }

    private static GuestChecks askGuestThatSays(String report) throws IOException {
        try (ServerSocket guest = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            new Thread(new FutureTask<>(() -> {
                        try (Socket caller = guest.accept()) {
                            caller.getOutputStream().write(report.getBytes(US_ASCII));
                        }
                        return report;
                    }))
                    .start();
            return GuestChecks.ask(
                    new InetSocketAddress(guest.getInetAddress(), guest.getLocalPort()), Duration.ofSeconds(60));
        }
    }
}
