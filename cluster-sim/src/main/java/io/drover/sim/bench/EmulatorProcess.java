package io.drover.sim.bench;

import io.drover.sim.lab.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Emulated Hyper-V hosts without agents, in a process of their own. */
final class EmulatorProcess implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** The main class depends on every package, so packages refer to it only by name. */
    private static final String PROGRAM = "io.drover.sim.DroverSim";

    private final Path addresses;
    private final Process process;

    /** Takes further options of {@code drover-sim hyperv-hosts}. */
    EmulatorProcess(Path folder, String... options) throws IOException {
        addresses = folder.resolve("hosts.json");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                PROGRAM,
                "hyperv-hosts",
                "--storage=" + folder.resolve("hosts"),
                "--output=json"));
        command.addAll(List.of(options));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        process = builder.redirectOutput(addresses.toFile())
                .redirectError(folder.resolve("hosts.log").toFile())
                .start();
    }

    /** Waits until the hosts are up, and returns where they are. */
    JsonNode addresses() throws IOException {
        long _ = Waits.until("addresses of emulated hosts", Duration.ofMillis(100), LIMIT, () -> {
            if (!process.isAlive()) {
                throw new IllegalStateException("the emulated hosts have ended, see hosts.log");
            }
            return isWhole();
        });
        return new JsonMapper().readTree(addresses.toFile());
    }

    Duration processorTime() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    private boolean isWhole() {
        try {
            return Files.readString(addresses).stripTrailing().endsWith("}");
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit()
                .completeOnTimeout(process, LIMIT.toSeconds(), TimeUnit.SECONDS)
                .join()
                .destroyForcibly();
    }
}
