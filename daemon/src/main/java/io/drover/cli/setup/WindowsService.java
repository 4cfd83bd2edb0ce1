package io.drover.cli.setup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The agent's service on Windows, as the commands that define it. Apache Commons Daemon (procrun) loads the JVM into its
 * own process. A guard needs no service: the agent starts it, and it outlives the agent.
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

    public Path procrun() {
        return jar.resolveSibling("../bin/prunsrv.exe").normalize();
    }

    public Path jvm() {
        return javaHome.resolve("bin/server/jvm.dll");
    }

    public Path logs() {
        return dataFolder.resolve("logs");
    }

    /**
     * Returns the commands that install or update the service, in order.
     *
     * @throws IllegalArgumentException if a path has a character that procrun takes for a separator or a quote
     */
    public List<List<String>> commands(boolean exists) {
        return List.of(definition(exists), List.of("sc.exe", "failure", NAME, "reset=", "3600", "actions=", RESTARTS));
    }

    private List<String> definition(boolean exists) {
        // Without -Xrs, the JVM would exit when the administrator signs out.
        List<String> options = new ArrayList<>(List.of("-Xrs"));
        options.addAll(List.of(flags.replace("{service}", "agent").split(" ", -1)));
        options.add("-Ddrover.jvm.flags=" + flags);
        return List.of(
                procrun().toString(),
                (exists ? "//US//" : "//IS//") + NAME,
                "--Install=" + procrun(),
                "--DisplayName=Drover agent",
                isWitness
                        ? "--Description=Acts as the witness of a two-host Drover cluster."
                        : "--Description=Provides high availability for the virtual machines of this host.",
                // The network and Hyper-V start first.
                "--Startup=delayed",
                // Procrun adds these on install but not on update. The agent waits for vmms and WinRM itself.
                "--DependsOn=Tcpip;Afd",
                "--JavaHome=" + javaHome,
                "--Jvm=" + jvm(),
                "--JvmOptions=" + list(options),
                "--Classpath=" + list(List.of(jar.toString())),
                "--StartMode=jvm",
                "--StartClass=io.drover.cli.Drover",
                "--StartParams=" + list(List.of(isWitness ? "witness" : "agent", "--config", config.toString())),
                "--StartPath=" + dataFolder,
                // Procrun calls exit(0) for this class, which triggers the agent's normal shutdown.
                "--StopMode=jvm",
                "--StopClass=java.lang.System",
                "--StopMethod=exit",
                "--StopTimeout=" + STOP_SECONDS,
                "--Environment=" + list(List.of("DROVER_LOG_FILE=" + logs().resolve("agent.log"))),
                "--LogPath=" + logs(),
                "--LogPrefix=drover-service",
                "--StdOutput=auto",
                "--StdError=auto");
    }

    private static String list(List<String> items) {
        for (String item : items) {
            if (item.contains(";") || item.contains("#")) {
                throw new IllegalArgumentException(
                        "'" + item + "' contains ; or #, which the service treats as separators");
            } else if (item.contains("'")) {
                // Procrun has no way to escape it.
                throw new IllegalArgumentException(item + " contains an apostrophe, which the service would drop");
            }
        }
        return String.join(";", items);
    }
}
