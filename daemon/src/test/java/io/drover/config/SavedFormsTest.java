package io.drover.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One configuration, as editors, shells and people save and type it. */
class SavedFormsTest {
    private static final String USUAL = """
            # Büro
            cluster: office
            node: hv1
            dataDirectory: data
            grpc: 192.0.2.1:7443
            zookeeper:
              connect: 192.0.2.1:2181
            hypervisor:
              type: qemu # für Tests
              directory: guests
              memory: 64GiB
            """;
    private static final Charset ANSI = Charset.forName("windows-1252");

    @TempDir
    private Path folder;

    private final List<String> warnings = new ArrayList<>();

    private AgentConfig read(String text, Charset charset) throws IOException {
        return ConfigFile.readWithWarnings(
                Files.write(folder.resolve("a.yaml"), text.getBytes(charset)), warnings::add);
    }

    private AgentConfig read(String text) throws IOException {
        return read(text, StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void unicodeIsReadWithAMarkAndWithAnyLineEnds(String encoding) throws IOException {
        String text = USUAL + "  migrationHost: büro\n";
        for (String form : List.of(text, text.replace("\n", "\r\n"), text.replace("\n", "\r"))) {
            assertThat(read("\ufeff" + form, Charset.forName(encoding))).isEqualTo(read(text));
        }
    }

    @Test
    void aCodePageIsRefusedByName() {
        assertThatThrownBy(() -> read(USUAL, ANSI)).hasMessageContainingAll("a.yaml", "ANSI code page", "UTF-8");
    }

    @Test
    void aNonBreakingSpaceIsRefusedByName() {
        assertThatThrownBy(() -> read(USUAL.replace("node: ", "node:\u00a0")))
                .hasMessageContainingAll("a.yaml:3:6:", "non-breaking space");
    }

    @Test
    void keysAndWordsAreReadInAnyCase() throws IOException {
        String typed = USUAL.replace("dataDirectory", "data-directory")
                .replace("type: qemu", "Type: QEMU")
                .replace("64GiB", "64 g");

        assertThat(read(typed)).isEqualTo(read(USUAL));
        assertThat(warnings).isEmpty();
    }

    @Test
    void keyInTwoSpellingsIsRefused() {
        assertThatThrownBy(() -> read(USUAL + "Node: hv2\n")).hasMessageContaining(":12:1: Node: repeats 'node'");
    }

    @Test
    void sizeWithTwoMeaningsKeepsItsOwnAndWarns() throws IOException {
        assertThat(read(USUAL + "memoryReserve: 4GB\n").memoryReserve()).isEqualTo(4_000_000_000L);
        assertThat(warnings)
                .singleElement()
                .asString()
                .endsWith("a.yaml:12:16: memoryReserve: '4GB' counts as 4000000000 bytes here, which is 3.7GiB;"
                        + " for powers of 1024 write 4GiB");
    }

    @Test
    void fencingDeviceUnderAnotherSpellingOfTheNodeWarns() throws IOException {
        read(USUAL + "fencing: {nodes: {HV1: [{type: fenceagent, program: '" + folder.resolve("fence") + "'}]}}\n");

        assertThat(warnings).singleElement().asString().contains("'HV1' is not this node, 'hv1'");
    }
}
