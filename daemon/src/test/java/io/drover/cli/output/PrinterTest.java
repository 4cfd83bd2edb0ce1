package io.drover.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.StringNode;

class PrinterTest {
    /** Prints to a stream that has a code page, as on Windows. */
    private static String printed(Format format, String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new Printer(new PrintStream(bytes, true, StandardCharsets.ISO_8859_1), format, true)
                .print(() -> new StringNode(text), () -> List.of(text));
        return bytes.toString(StandardCharsets.UTF_8).strip();
    }

    @Test
    void programsGetAsciiJsonAndUtf8Yaml() {
        assertThat(printed(Format.JSON, "Büro\u009b2J")).isEqualTo("\"B\\u00fcro\\u009b2J\"");
        assertThat(printed(Format.YAML, "Büro")).isEqualTo("Büro");
    }

    @Test
    void onlyColoursReachTheTerminal() {
        String red = Colour.RED.paint("Down", true);

        assertThat(printed(Format.TABLE, red + "\u001b[2J\r\u009bA\u202e")).isEqualTo(red + "?[2J ?A?");
    }

    @Test
    void cellStaysInItsRow() {
        assertThat(new Table().column("WHY").row("a\nb").lines(false)).containsExactly("WHY", "a b");
    }
}
