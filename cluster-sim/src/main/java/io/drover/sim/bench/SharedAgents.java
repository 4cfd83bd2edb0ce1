package io.drover.sim.bench;

import io.drover.cli.command.Services;
import io.drover.platform.supervision.ProcessMark;
import io.drover.runtime.AgentProcess;
import io.drover.runtime.watchdog.WatchdogProcess;
import io.drover.sim.lab.Waits;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.IntSupplier;

/** Runs many agents and their watchdog processes as threads of one process, because one machine cannot warm up a JVM for each. */
public final class SharedAgents {
    private SharedAgents() {}

    /** Takes the agents' configuration files, and runs until it is killed. */
    public static void main(String[] files) throws IOException {
        // Each agent adopts this process as its watchdog process, and so starts no other. It ends with this JVM.
        Process placeholder = new ProcessBuilder("cat").start();
        for (String file : files) {
            Path config = Path.of(file);
            Services.LocalAgent agent = AgentProcess.describe(config);
            Path folder = Files.createDirectories(WatchdogProcess.folder(agent.dataDirectory()));
            new ProcessMark(folder.resolve("server.pid")).write(placeholder.toHandle());

            start("the agent of " + config, () -> AgentProcess.agent(config));
            Waits.until(
                    "the agent of " + config + " listens",
                    Duration.ofMillis(50),
                    Duration.ofMinutes(2),
                    () -> listens(URI.create("//" + agent.address())));
            start("the guard of " + config, () -> AgentProcess.watchdog(config));
        }
    }

    private static void start(String name, IntSupplier service) {
        Runnable untilItFails = () -> {
            throw new IllegalStateException(name + " has ended with code " + service.getAsInt());
        };
        new Thread(untilItFails, name).start();
    }

    private static boolean listens(URI address) {
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }
}
