package io.drover.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** deploy/check-wine installs and runs the service. These are the cases that Wine cannot show. */
class WindowsServiceTest {
    private static WindowsService service(String config) {
        return new WindowsService(
                Path.of("drover/lib/drover-daemon.jar"),
                Path.of("java"),
                "-Xmx512m -XX:SharedArchiveFile={service}.jsa",
                Path.of(config),
                Path.of("data"),
                false);
    }

    @Test
    void existingServiceIsUpdatedAndRestartsAfterFailures() {
        List<List<String>> commands = service("agent.yaml").commands(true);

        assertThat(commands.get(0))
                .contains(
                        "//US//drover-agent",
                        "--JvmOptions=-Xrs;-Xmx512m;-XX:SharedArchiveFile=agent.jsa;"
                                + "-Ddrover.jvm.flags=-Xmx512m -XX:SharedArchiveFile={service}.jsa");
        assertThat(commands.get(1)).startsWith("sc.exe", "failure", "drover-agent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a;b.yaml", "a#b.yaml", "O'Brien.yaml"})
    void pathThatProcrunWouldChangeIsRefused(String config) {
        assertThatThrownBy(() -> service(config).commands(false)).hasMessageContaining(config);
    }
}
