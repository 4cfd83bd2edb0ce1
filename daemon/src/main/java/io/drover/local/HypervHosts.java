package io.drover.local;

import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs emulated Hyper-V hosts in a separate {@code drover-sim hyperv-hosts} process. */
final class HypervHosts {
    static final String USER = "drover";

    /** Also the emulator's name in the cluster's process list. */
    static final String NAME = "hyperv-hosts";

    /** Names a keytab with the keys of {@link #USER} and {@code HTTP/localhost}, to use HTTPS and Kerberos. */
    static final String KEYTAB_VARIABLE = "DROVER_SIM_KEYTAB";

    private static final String PROGRAM_PROPERTY = "drover.command";
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_EVERY = Duration.ofMillis(100);

    /** An emulated host, with the sections of these names for its agent's configuration. Each may be missing. */
    record Host(String address, JsonNode mounts, JsonNode smbServers, Optional<KerberosFiles> kerberos) {
        @Override
        public String toString() {
            return address;
        }
    }

    /** The files that an agent needs to log in with Kerberos, and with a certificate while it has no ticket. */
    record KerberosFiles(Path keytab, String trustedCertificates, String keyStore) {}

    private HypervHosts() {}

    /** Starts the emulator; its addresses go to a file. */
    static Process start(Path directory, LocalCluster.Wish wish, Optional<Path> keytab, Optional<String> searchPath)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(
                program(searchPath).toString(),
                NAME,
                "--hosts",
                Integer.toString(wish.nodes()),
                "--vms",
                Integer.toString(wish.guests()),
                // The cluster starts them, as it does the guests of other hypervisors.
                "--off",
                "--storage",
                directory.resolve(NAME).toString(),
                "-o",
                "json"));
        command.addAll(keytab.map(file -> List.of("--keytab", file.toString())).orElse(List.of("--http", "--basic")));
        wish.roles().ifPresent(roles -> command.addAll(List.of("--windows-cluster", Integer.toString(roles))));
        wish.locale().ifPresent(language -> command.addAll(List.of("--locale", language)));
        Process process = new ProcessBuilder(command)
                .redirectOutput(addressFile(directory).toFile())
                .redirectError(directory.resolve(NAME + ".log").toFile())
                .start();
        process.getOutputStream().close();
        return process;
    }

    /** Looks for drover-sim next to this program's launcher, then on the PATH. */
    private static Path program(Optional<String> searchPath) {
        Optional<Path> named = Optional.ofNullable(System.getProperty(PROGRAM_PROPERTY))
                .map(command -> Path.of(command).resolveSibling("drover-sim"));
        return Stream.concat(
                        named.stream(),
                        searchPath.stream()
                                .flatMap(path -> Stream.of(path.split(File.pathSeparator, -1)))
                                .filter(folder -> !folder.isEmpty())
                                .map(folder -> Path.of(folder, "drover-sim")))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> CommandException.of(
                        ExitCode.USAGE,
                        "the program drover-sim, which emulates Hyper-V hosts, was not found",
                        "nothing was started",
                        "install drover-sim into the folder of this program, or put its folder on the PATH"));
    }

    private static Path addressFile(Path directory) {
        return directory.resolve(NAME + ".json");
    }

    /** Waits for the emulator to report its hosts' addresses. */
    static Map<String, Host> addresses(Path directory, Process process, Optional<Path> keytab) throws IOException {
        Deadline end = MonotonicClock.SYSTEM.in(START_TIMEOUT);
        while (!end.isOver() && process.isAlive() && MonotonicClock.SYSTEM.sleep(POLL_EVERY)) {
            String text = Files.readString(addressFile(directory));
            // Only the outermost brace is not indented, so the emulator has written all of it.
            if (text.stripTrailing().endsWith("\n}")) {
                return read(new ObjectMapper().readTree(text), keytab);
            }
        }
        throw CommandException.of(
                ExitCode.FAILED,
                "the emulated Hyper-V hosts did not start",
                process.isAlive()
                        ? "the emulator was not ready after " + START_TIMEOUT.toSeconds() + " s"
                        : "the emulator exited",
                "read its log: " + directory.resolve(NAME + ".log"));
    }

    private static Map<String, Host> read(JsonNode told, Optional<Path> keytab) {
        Optional<KerberosFiles> kerberos = keytab.map(file -> new KerberosFiles(
                file,
                told.path("trust").asString(""),
                told.path("clientCertificate").asString("")));
        Map<String, Host> hosts = new LinkedHashMap<>();
        told.path("hosts")
                .properties()
                .forEach(host -> hosts.put(
                        host.getKey(),
                        new Host(
                                host.getValue().asString(""),
                                told.path("mounts").path(host.getKey()),
                                told.path("smbServers").path(host.getKey()),
                                kerberos)));
        return hosts;
    }
}
