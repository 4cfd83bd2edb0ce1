package io.drover.sim.hyperv;

import io.drover.sim.hyperv.host.WindowsSetup;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.wire.CallQueue;
import io.drover.sim.samba.SambaHost;
import io.drover.sim.samba.SambaServer;
import io.drover.sim.samba.SambaSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.ObjectMapper;

/** Runs emulated Hyper-V hosts until it is terminated. */
@Command(
        name = "hyperv-hosts",
        description = "Starts emulated Hyper-V hosts on the loopback interface, and keeps them up until it is ended.",
        mixinStandardHelpOptions = true)
public final class HypervHostsCommand implements Callable<Integer> {
    private static final long CLOSE_SECONDS_MAX = 10;

    /** The shortest tick interval. It grows with the number of guests, because each tick writes a file. */
    private static final Duration TICK_MIN = Duration.ofMillis(100);

    /** The output format for the addresses. */
    enum Output {
        TEXT,
        JSON
    }

    @CommandLine.Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandLine.Model.CommandSpec spec;

    @Option(names = "--hosts", defaultValue = "2", description = "How many hosts. Default: ${DEFAULT-VALUE}.")
    private int hosts;

    @Option(names = "--vms", defaultValue = "4", description = "How many VMs in all. Default: ${DEFAULT-VALUE}.")
    private int vms;

    @Option(names = "--off", description = "VMs are off at first. Default: they run.")
    private boolean isOff;

    @Option(
            names = "--windows-cluster",
            paramLabel = "ROLES",
            description = "The hosts form a Windows failover cluster with a witness, and so many running roles.")
    private Optional<Integer> roles = Optional.empty();

    @Option(
            names = "--fresh",
            description = "Hosts have Windows' own defaults, and work only once they are set up. Default: they are.")
    private boolean isFresh;

    @Option(
            names = "--port",
            defaultValue = "0",
            description = "Port of the first host; the others follow. Default: any ports.")
    private int port;

    @Option(
            names = "--named",
            description =
                    "Each host has a loopback address of its own, and all have the same port. A Java program finds"
                            + " them by name with -Djdk.net.hosts.file and the printed file 'names'.")
    private boolean isNamed;

    @Option(
            names = "--http",
            description = "HTTP instead of HTTPS. Needs --basic, or --keytab for callers that encrypt their messages.")
    private boolean isHttp;

    @Option(
            names = "--basic",
            description = "Take Basic authentication, user and password 'drover'. Else callers need a certificate.")
    private boolean isBasic;

    @Option(names = "--keytab", paramLabel = "FILE", description = "Take Kerberos tickets for the keys in this file.")
    private Optional<Path> keytab = Optional.empty();

    @Option(
            names = "--storage",
            paramLabel = "DIR",
            description = "Folder for the files of VMs and for certificates. Default: a new one below the system's"
                    + " temporary folder.")
    private Optional<Path> storage = Optional.empty();

    @Option(
            names = "--locale",
            defaultValue = "en-US",
            description = "Language of what hosts say: en-US or ja-JP. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String locale;

    @Option(names = "--extra-properties", description = "Also the properties that came after Windows Server 2019.")
    private boolean hasNewerProperties;

    @Option(
            names = "--speed",
            defaultValue = "1",
            description = "Emulated seconds per real second. Default: ${DEFAULT-VALUE}.")
    private double speed;

    @Option(
            names = "--calls-at-once",
            paramLabel = "N",
            description = "How many calls each host serves at once; the others wait. Default: ${DEFAULT-VALUE}.")
    private int callsAtOnce = CallQueue.USUAL.callsAtOnce();

    @Option(
            names = "--call-ms",
            paramLabel = "N",
            description = "Emulated milliseconds that a host needs for each call. Default: ${DEFAULT-VALUE}.")
    private long callMillis = CallQueue.USUAL.callTime().toMillis();

    @Option(
            names = "--misbehave",
            paramLabel = "NAME[@HOST]",
            description = "A fault to inject, on one host or on all. Repeatable. Names: ${COMPLETION-CANDIDATES}.",
            completionCandidates = Names.class)
    private List<String> misbehaviours = new ArrayList<>();

    @Option(
            names = "--control-port",
            defaultValue = "0",
            description = "Port at which misbehaviours are switched while hosts run. Default: any.")
    private int controlPort;

    @Option(
            names = {"-o", "--output"},
            defaultValue = "text",
            description = "How addresses are written: text or json. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Output output;

    @Option(
            names = "--samba",
            paramLabel = "MODE",
            defaultValue = "${env:DROVER_SIM_SAMBA:-off}",
            description = "Serve the share with a real Samba, which needs root: leases, no-leases or off. Default:"
                    + " DROVER_SIM_SAMBA, or off.")
    private String samba = "off";

    @Option(
            names = "--samba-unprivileged",
            defaultValue = "${env:DROVER_SIM_SAMBA_UNPRIVILEGED:-false}",
            description =
                    "Give agents a Samba account that may not close handles. Default: DROVER_SIM_SAMBA_UNPRIVILEGED,"
                            + " or false.")
    private boolean isUnprivileged;

    @Option(
            names = "--samba-mib",
            paramLabel = "N",
            defaultValue = "${env:DROVER_SIM_SAMBA_MIB:-0}",
            description = "Keep Samba's share in this much memory, so that it can fill up. Default:"
                    + " DROVER_SIM_SAMBA_MIB, or on disk.")
    private int sambaMib;

    @Option(
            names = "--expected-vms",
            paramLabel = "N",
            defaultValue = "${env:DROVER_SIM_EXPECTED_VMS:-0}",
            description = "VMs that will be created later. The more VMs, the less often each guest writes to its disk."
                    + " Default: DROVER_SIM_EXPECTED_VMS, or 0.")
    private long expectedVms;

    /** Names of misbehaviours, for help and completion. */
    static final class Names extends ArrayList<String> {
        private static final long serialVersionUID = 1;

        Names() {
            for (Misbehaviour each : Misbehaviour.values()) {
                add(each.commandName());
            }
        }
    }

    /** Called by picocli. */
    public HypervHostsCommand() {}

    @Override
    public Integer call() throws IOException {
        Path directory = storage.isPresent() ? storage.get() : Files.createTempDirectory("drover-hyperv");
        CountDownLatch end = new CountDownLatch(1);
        CountDownLatch closed = new CountDownLatch(1);
        // A terminating JVM waits for its hooks, and this hook waits until everything is closed.
        Thread hook = new Thread(() -> endInOrder(end, closed), "hyperv-hosts-end");
        try (EmulatedHosts running = EmulatedHosts.start(settings(directory));
                ControlEndpoint control = new ControlEndpoint(running, controlPort)) {
            createOff(running);
            roles.ifPresent(running::formWindowsCluster);
            if (isFresh) {
                running.hostNames().forEach(name -> new WindowsSetup(running.host(name)).makeFresh());
            }
            misbehaviours.forEach(each -> control.switchOn(each));
            print(running, control);
            Runtime.getRuntime().addShutdownHook(hook);
            end.await();
        } catch (IllegalArgumentException e) {
            throw new CommandLine.ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            closed.countDown();
        }
        return 0;
    }

    /** Spreads stopped VMs over the hosts in the same way as running ones. */
    private void createOff(EmulatedHosts running) {
        for (int i = 0; isOff && i < vms; i++) {
            var _ = running.host("HV" + (i % hosts + 1)).create(EmulatedHosts.spec(i + 1));
        }
    }

    private static void endInOrder(CountDownLatch end, CountDownLatch closed) {
        end.countDown();
        try {
            var _ = closed.await(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private EmulatedHostsSettings settings(Path directory) {
        return new EmulatedHostsSettings(
                hosts,
                isOff ? 0 : vms,
                directory,
                port,
                isHttp,
                isBasic ? Optional.of(EmulatedHosts.USER) : Optional.empty(),
                keytab,
                locale,
                hasNewerProperties,
                false,
                speed,
                TICK_MIN.plusMillis(vms + roles.orElse(0) + Math.max(0, expectedVms)),
                sambaSettings(),
                new CallQueue(callsAtOnce, Duration.ofMillis(callMillis)),
                isNamed);
    }

    private Optional<SambaSettings> sambaSettings() {
        SambaSettings server = SambaSettings.DEFAULT.withCapacity((long) sambaMib << 20);
        return switch (samba) {
            case "off" -> Optional.empty();
            case "leases" -> Optional.of(server);
            case "no-leases" -> Optional.of(server.withLeases(false));
            default ->
                throw new IllegalArgumentException("samba: '" + samba + "' (expected: leases, no-leases or off)");
        };
    }

    private static Map<String, Object> describe(SambaServer server) {
        Map<String, String> addresses = new LinkedHashMap<>();
        server.hosts().forEach(host -> addresses.put(host.name().toLowerCase(Locale.ROOT), host.serverAddress()));
        return new TreeMap<>(Map.of(
                "addresses",
                addresses,
                "domain",
                SambaServer.DOMAIN,
                "admin",
                SambaServer.ADMIN,
                "user",
                SambaServer.USER,
                "password",
                SambaServer.PASSWORD));
    }

    /** Writes the password file, and returns each host's {@code hypervisor.smbServers} section. */
    private Map<String, Object> smbServers(SambaServer server, Path passwordFile) throws IOException {
        Files.writeString(passwordFile, SambaServer.PASSWORD);
        Map<String, Object> sections = new LinkedHashMap<>();
        for (SambaHost host : server.hosts()) {
            Map<String, String> login = new LinkedHashMap<>();
            login.put("address", host.serverAddress() + ":445");
            login.put("user", isUnprivileged ? SambaServer.USER : SambaServer.ADMIN);
            login.put("passwordFile", passwordFile.toAbsolutePath().toString());
            sections.put(host.name().toLowerCase(Locale.ROOT), Map.of("fs", login));
        }
        return sections;
    }

    private static Map<String, Map<String, String>> mounts(EmulatedHosts running) {
        Map<String, Map<String, String>> all = new LinkedHashMap<>();
        for (String host : running.hostNames()) {
            Map<String, String> folders = new LinkedHashMap<>();
            running.mounts(host).forEach((prefix, folder) -> folders.put(prefix, folder.toString()));
            all.put(host.toLowerCase(Locale.ROOT), folders);
        }
        return all;
    }

    private void print(EmulatedHosts running, ControlEndpoint control) throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        Map<String, Object> all = new LinkedHashMap<>();
        Map<String, String> addresses = new LinkedHashMap<>();
        running.hostNames()
                .forEach(each -> addresses.put(
                        each.toLowerCase(Locale.ROOT), running.endpoint(each).toString()));
        all.put("hosts", addresses);
        all.put("mounts", mounts(running));
        if (running.samba().isPresent()) {
            all.put("samba", describe(running.samba().get()));
            all.put(
                    "smbServers",
                    smbServers(running.samba().get(), running.storage().resolveSibling("smb-password")));
        }
        all.put("names", running.writeNames().toAbsolutePath().toString());
        all.put("control", control.address().toString());
        all.put("fileServer", running.fileServerEndpoint().toString());
        all.put("storage", running.storage().toAbsolutePath().toString());
        running.trustedPem()
                .ifPresent(each -> all.put("trust", each.toAbsolutePath().toString()));
        running.clientStore()
                .ifPresent(each ->
                        all.put("clientCertificate", each.toAbsolutePath().toString()));
        if (output == Output.JSON) {
            out.println(new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(all));
        } else {
            addresses.forEach((host, address) -> out.println(host + "  " + address));
            all.forEach((name, value) -> {
                if (value instanceof String text) {
                    out.println(name + "  " + text);
                }
            });
        }
        out.flush();
    }
}
