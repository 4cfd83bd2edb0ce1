package io.drover.cli.setup;

import io.drover.client.AgentAddress;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Starts a node's agent through the script beside the launcher, which knows the system's service manager. */
public final class AgentStarter {
    private static final int CONNECT_MILLIS = 2000;

    private AgentStarter() {}

    /** Returns whether something listens at an agent's {@code host:port}. */
    public static boolean isRunning(String address) {
        AgentAddress agent = AgentAddress.parse(address, "the configuration");
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(agent.host(), agent.port()), CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns what the script started, or empty if this installation has no such script.
     *
     * @throws CommandException if the script fails
     */
    public static Optional<String> start(Path config) throws IOException {
        Optional<Path> script = Optional.ofNullable(System.getProperty("drover.command"))
                .map(launcher -> Path.of(launcher).resolveSibling("drover-start"))
                .filter(Files::isExecutable);
        if (script.isEmpty()) {
            return Optional.empty();
        }
        Process process = new ProcessBuilder(script.get().toString(), config.toString())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = process.inputReader().readAllAsString().strip();
        if (process.onExit().join().exitValue() != 0) {
            throw CommandException.of(
                    ExitCode.FAILED,
                    "the node is set up, but its agent did not start",
                    output,
                    "fix the cause, then run this command again");
        }
        return Optional.of(output);
    }
}
