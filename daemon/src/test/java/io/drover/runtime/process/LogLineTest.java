package io.drover.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import org.junit.jupiter.api.Test;

class LogLineTest {
    @Test
    void foreignTextForgesNoLineEvenInAStackTrace() {
        String forged = "x\n2030-01-01T00:00:00.000+00:00 INFO  Agent \u001b[2J\u2028y";
        LoggingEvent event = new LoggingEvent(
                "",
                new LoggerContext().getLogger("Agent"),
                Level.WARN,
                forged,
                new IllegalStateException(forged),
                null);

        String text = new LogLine(false).doLayout(event);

        assertThat(text).doesNotContain("\u001b", "\u2028");
        assertThat(text.lines()).filteredOn(line -> line.matches("\\d{4}-.*")).hasSize(1);
    }
}
