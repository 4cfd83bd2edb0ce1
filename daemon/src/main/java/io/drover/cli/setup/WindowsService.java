package io.drover.cli.setup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The definition of the agent's service on Windows. Apache Commons Daemon (procrun) loads the JVM into its own process.
 * A watchdog process needs no service: the agent starts it, and it outlives the agent.
 *
 * <p>Procrun only creates the service. Its command for an update would leave the service on the earlier package's
 * program, so {@link ServiceRegistration} stores the rest, in the same way for a new service and an existing one.
 *
 * @param jar the program, in the folder {@code lib} of an unpacked package
 * @param flags the JVM's flags, separated by spaces
 * @param dataFolder the working folder, which gets the folder {@code logs}
 */
public record WindowsService(Path jar, Path javaHome, String flags, Path config, Path dataFolder, boolean isWitness) {
    public static final String NAME = "drover-agent";

    /** The agent reports its exit code when it stops. Windows counts that as a failure only after this command. */
    public static final List<String> RESTART_AFTER_EXIT = List.of("sc.exe", "failureflag", NAME, "1");

    /** The same as in the systemd unit. */
    private static final int STOP_SECONDS = 90;

    /** Milliseconds until the restart after the first, the second and any later failure. */
    private static final String RESTARTS = "restart/2000/restart/2000/restart/10000";

    /**
     * A value that procrun reads from the registry when the service starts.
     *
     * @param key the key below the service's parameters, or empty for that key itself
     * @param value a string, an integer, or a list of strings
     */
    public record ProcrunValue(String key, String name, Object value) {}

    public Path procrun() {
        return jar.resolveSibling("../bin/prunsrv.exe").normalize();
    }

    public Path jvm() {
        return javaHome.resolve("bin/server/jvm.dll");
    }

    public Path logs() {
        return dataFolder.resolve("logs");
    }

    /** Returns the command line with which Windows starts the service. */
    public String commandLine() {
        return "\"" + procrun() + "\" //RS//" + NAME;
    }

    /** Returns the commands that create the service if it is missing, describe it, and have it restarted. */
    public List<List<String>> commands(boolean exists) {
        List<List<String>> commands = new ArrayList<>();
        if (!exists) {
            // With a delayed start, the network and Hyper-V start first.
            commands.add(
                    List.of(procrun().toString(), "//IS//" + NAME, "--DisplayName=Drover agent", "--Startup=delayed"));
        }
        String description = isWitness
                ? "Acts as the witness of a two-host Drover cluster."
                : "Provides high availability for the virtual machines of this host.";
        commands.add(List.of("sc.exe", "description", NAME, description));
        commands.add(List.of("sc.exe", "failure", NAME, "reset=", "3600", "actions=", RESTARTS));
        return commands;
    }

    /**
     * Returns what procrun needs to run the agent.
     *
     * @throws IllegalArgumentException if Java would split the program's path
     */
    public List<ProcrunValue> values() {
        if (jar.toString().contains(";")) {
            throw new IllegalArgumentException("'" + jar + "' contains ;, which Java treats as a separator");
        }
        // Without -Xrs, the JVM would exit when the administrator signs out.
        List<String> options = new ArrayList<>(List.of("-Xrs"));
        options.addAll(List.of(flags.replace("{service}", "agent").split(" ", -1)));
        options.add("-Ddrover.jvm.flags=" + flags);
        return List.of(
                new ProcrunValue("", "Environment", List.of("DROVER_LOG_FILE=" + logs().resolve("agent.log"))),
                new ProcrunValue("Java", "JavaHome", javaHome.toString()),
                new ProcrunValue("Java", "Jvm", jvm().toString()),
                new ProcrunValue("Java", "Options", options),
                new ProcrunValue("Java", "Classpath", jar.toString()),
                new ProcrunValue("Start", "Mode", "jvm"),
                new ProcrunValue("Start", "Class", "io.drover.cli.Drover"),
                new ProcrunValue(
                        "Start", "Params", List.of(isWitness ? "witness" : "agent", "--config", config.toString())),
                new ProcrunValue("Start", "WorkingPath", dataFolder.toString()),
                // Procrun calls exit(0) for this class, which triggers the agent's normal shutdown.
                new ProcrunValue("Stop", "Mode", "jvm"),
                new ProcrunValue("Stop", "Class", "java.lang.System"),
                new ProcrunValue("Stop", "Method", "exit"),
                new ProcrunValue("Stop", "Timeout", STOP_SECONDS),
                new ProcrunValue("Log", "Path", logs().toString()),
                new ProcrunValue("Log", "Prefix", "drover-service"),
                new ProcrunValue("Log", "StdOutput", "auto"),
                new ProcrunValue("Log", "StdError", "auto"));
    }
}
