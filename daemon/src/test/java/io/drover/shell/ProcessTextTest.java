package io.drover.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.cli.Drover;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessTextTest {
    @Test
    void argumentsFollowTheJarOrTheMainClass() {
        assertThat(ProcessText.programArguments(
                        List.of("java.exe", "-Xss512k", "-jar", "a b.jar", "web*", "-jar", "x")))
                .contains(List.of("web*", "-jar", "x"));
        assertThat(ProcessText.programArguments(List.of("java.exe", "-cp", "a.jar", Drover.class.getName(), "guard")))
                .contains(List.of("guard"));
    }

    @Test
    void commandLineOfTheServiceHasNone() {
        assertThat(ProcessText.programArguments(List.of("prunsrv.exe", "//RS//drover-agent")))
                .isEmpty();
    }
}
