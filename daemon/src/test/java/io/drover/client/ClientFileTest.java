package io.drover.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.shell.Surroundings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientFileTest {
    @TempDir
    private Path home;

    private AgentList read(String text, Charset charset) throws IOException {
        Path file = Files.writeString(home.resolve("client.yaml"), text, charset);
        return AgentList.find(
                Optional.empty(),
                new Surroundings(
                        Map.of(AgentList.FILE_VARIABLE, file.toString()),
                        home,
                        "test",
                        System.out,
                        System.err,
                        Optional::empty,
                        false,
                        false,
                        InstantSource.system(),
                        ZoneOffset.UTC));
    }

    @Test
    void fileFromWindowsPowerShellIsRead() throws IOException {
        assertThat(read("\uFEFFagents: [hv1:7443]\r\n", StandardCharsets.UTF_16LE)
                        .agents())
                .containsExactly(new AgentAddress("hv1", 7443));
    }

    @Test
    void emptyCredentialsAreRefusedWithTheirLine() {
        assertThatThrownBy(() -> read("agents: hv1\ncredentials:\n", StandardCharsets.UTF_8))
                .hasMessageContaining("client.yaml:2:1: credentials: has no value");
    }
}
