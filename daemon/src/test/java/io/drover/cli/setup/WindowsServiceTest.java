package io.drover.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.cli.setup.WindowsService.ProcrunValue;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** deploy/check-wine installs and runs the service. These are the cases that Wine cannot show. */
class WindowsServiceTest {
    private static WindowsService service(String folder) {
        return new WindowsService(
                Path.of(folder, "lib/drover-daemon.jar"),
                Path.of("java"),
                "-Xmx512m -XX:SharedArchiveFile={service}.jsa",
                Path.of("agent.yaml"),
                Path.of("data"),
                false);
    }

    @Test
    void agentGetsItsOwnClassArchiveAndPassesThePatternOn() {
        assertThat(service("drover").values())
                .contains(new ProcrunValue(
                        "Java",
                        "Options",
                        List.of(
                                "-Xrs",
                                "-Xmx512m",
                                "-XX:SharedArchiveFile=agent.jsa",
                                "-Ddrover.jvm.flags=-Xmx512m -XX:SharedArchiveFile={service}.jsa")));
    }

    @Test
    void folderThatJavaWouldSplitIsRefused() {
        assertThatThrownBy(() -> service("a;b").values()).hasMessageContaining("a;b");
    }
}
