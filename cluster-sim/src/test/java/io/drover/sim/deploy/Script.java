package io.drover.sim.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs the project's scripts as a person would, from the top of a checkout. */
final class Script {
    static final Path CHECKOUT = Path.of("..");

    private Script() {}

    /** Runs a command line, and fails with its output unless it exits with 0. */
    static void passes(Path checkout, String line) throws IOException, InterruptedException {
        // A file, because a pipe would stay open as long as any process that the script has left.
        Path log = Files.createTempFile("drover-script", ".log");
        Process process = new ProcessBuilder("bash", "-o", "pipefail", "-c", line)
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            process.getOutputStream().close();
            int code = process.waitFor();
            assertThat(code)
                    .as("%s, which said:%n%s", line, Files.readString(log))
                    .isZero();
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
            Files.delete(log);
        }
    }
}
