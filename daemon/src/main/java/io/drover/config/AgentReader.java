package io.drover.config;

import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.model.NodeId;
import io.drover.model.report.LocalFolder;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.SettingDefinition;
import io.drover.model.text.NameMatch;
import io.drover.model.text.SizeText;
import io.drover.tls.TlsFolder;
import io.drover.tls.TlsMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the file's keys into {@link AgentConfig}: the top level and the hypervisor. */
final class AgentReader {
    static final HostPort DEFAULT_GRPC = new HostPort("0.0.0.0", 7443);
    static final HostPort DEFAULT_GRPC_WITHOUT_TLS = new HostPort("127.0.0.1", 7443);
    static final HostPort DEFAULT_HTTP = new HostPort("127.0.0.1", 7480);
    static final String DEFAULT_BINARY = "qemu-system-x86_64";
    static final int DEFAULT_CPUS = 4;
    static final Path DEFAULT_WATCHDOG = Path.of("/dev/watchdog");

    private static final ValueKind<Duration> WATCHDOG_TIMEOUT =
            ValueKind.duration(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private static final int CPUS_MAX = 4096;
    private static final long HYPERVISOR_MEMORY_LEAST = 1 << 20;

    private static final Set<String> KEYS_OF_TYPES = Stream.concat(
                    Stream.of(
                            "binary",
                            "directory",
                            "accelerator",
                            "migrationHost",
                            "memory",
                            "cpus",
                            "localFolder",
                            "moveTargets"),
                    HypervReader.KEYS.stream())
            .collect(Collectors.toUnmodifiableSet());

    private static final ValueKind<String> ROLE = ValueKind.oneOf("node", "witness");

    /** Keys that apply only to nodes that run VMs or may become the coordinator. */
    private static final List<String> KEYS_OF_HOSTS = List.of("hypervisor", "memoryReserve", "fencing", "watchdog");

    private final Section root;
    private final Path folder;
    private final Supplier<Optional<String>> hostName;

    private Optional<LocalFolder> localFolder = Optional.empty();
    private Optional<List<String>> moveTargets = Optional.empty();

    AgentReader(Section root, Path folder, Supplier<Optional<String>> hostName) {
        this.root = root;
        this.folder = folder;
        this.hostName = hostName;
    }

    /** Reads the whole file. The result is valid only if no problem was reported. */
    AgentConfig read() {
        String cluster = root.required("cluster", ValueKind.NAME_TEXT);
        NodeId node = root.required("node", ValueKind.NODE);
        Path dataDirectory = root.required("dataDirectory", ValueKind.path(folder));
        HostPort grpc =
                root.optional("grpc", ValueKind.HOST_PORT, root.has("tls") ? DEFAULT_GRPC : DEFAULT_GRPC_WITHOUT_TLS);
        HostPort advertisedGrpc = advertised("advertisedGrpc", grpc);
        HostPort http = root.optional("http", ValueKind.HOST_PORT, DEFAULT_HTTP);
        HostPort advertisedHttp = advertised("advertisedHttp", http);
        ZooKeeperConfig zookeeper = new ZooKeeperReader(root.requiredSection("zookeeper")).read();
        if (root.has("tls") || root.has("grpc")) {
            checkAnnounced(advertisedGrpc, zookeeper);
        } else {
            checkAlone(advertisedGrpc, zookeeper);
        }
        Optional<String> role = root.optional("role", ROLE);
        boolean isWitness = role.equals(Optional.of("witness"));
        Host host = host(role, advertisedGrpc.host());
        checkSpelling(node, host.fencing);
        List<ProbeConfig> probes = new ProbeReader(
                        root,
                        folder,
                        host.hypervisor,
                        isWitness,
                        host.fencing.controllerOf(node).isPresent() || (root.has("tls") && !isWitness))
                .read(dataDirectory);
        Optional<TlsConfig> tls = root.section("tls").map(section -> tls(section, dataDirectory));
        PageConfig page = root.section("page").map(new PageReader(folder)::read).orElse(PageConfig.DEFAULTS);
        if (root.has("page") && tls.isEmpty()) {
            root.reject(
                    "page", "an unauthenticated node has neither logins nor a certificate", "the section tls as well");
        }
        Optional<NotificationConfig> notifications =
                root.section("notifications").map(section -> new NotificationReader(folder).read(section));
        boolean isHyperv = host.hypervisor instanceof HypervisorConfig.Hyperv;
        ClusterSettings initialSettings = root.section("initialSettings")
                .map(section -> initialSettings(section, isHyperv))
                .orElseGet(() -> ClusterSettings.initial(isHyperv, Map.of()));
        Optional<List<String>> leaseAddresses = leaseAddresses(grpc, tls);
        Optional<RollingUpdateConfig> maintenance = root.section("maintenance").map(RollingUpdateConfig::read);
        root.finish();
        return new AgentConfig(
                cluster,
                node,
                dataDirectory,
                grpc,
                advertisedGrpc,
                http,
                advertisedHttp,
                zookeeper,
                host.hypervisor,
                host.memoryReserve,
                probes,
                host.fencing,
                host.hardwareWatchdog,
                tls,
                page,
                notifications,
                initialSettings,
                leaseAddresses,
                localFolder,
                moveTargets,
                maintenance);
    }

    private static ClusterSettings initialSettings(Section section, boolean isHyperv) {
        Map<String, String> texts = new TreeMap<>();
        for (SettingDefinition setting : ClusterSettings.SETTINGS.all()) {
            String key = section.has(setting.term()) ? setting.term() : setting.name();
            section.optional(key, ValueKind.of(setting)).ifPresent(text -> texts.put(setting.name(), text));
        }
        section.finish();
        try {
            return ClusterSettings.initial(isHyperv, texts);
        } catch (IllegalArgumentException e) {
            section.reject(String.valueOf(e.getMessage()), "settings that fit each other");
            return ClusterSettings.DEFAULTS;
        }
    }

    /** An agent that takes callers without a certificate is not opened to networks that its file does not name. */
    private Optional<List<String>> leaseAddresses(HostPort grpc, Optional<TlsConfig> tls) {
        if (root.has("leaseAddresses")) {
            return Optional.of(root.list("leaseAddresses", ValueKind.IP_ADDRESS));
        }
        boolean isClosed = tls.filter(own -> !own.mode().acceptsPlain()).isPresent();
        boolean mayUseAll =
                AgentConfig.WILDCARDS.contains(grpc.host()) || (isClosed && !OwnName.isLoopback(grpc.host()));
        return mayUseAll ? Optional.empty() : Optional.of(List.of());
    }

    /** The settings that concern the VMs on this host and on others. */
    private record Host(
            HypervisorConfig hypervisor,
            long memoryReserve,
            FencingConfig fencing,
            Optional<HardwareWatchdogConfig> hardwareWatchdog) {}

    private Host host(Optional<String> role, String advertisedHost) {
        if (root.has("role") && !role.equals(Optional.of("node"))) {
            return withoutVms(role);
        }
        HypervisorConfig hypervisor = hypervisor(root.requiredSection("hypervisor"), advertisedHost);
        long reserve = root.optional("memoryReserve", ValueKind.size(0), AgentConfig.DEFAULT_MEMORY_RESERVE);
        checkReserve(reserve, hypervisor);
        FencingConfig fencing =
                root.section("fencing").map(new FencingReader(folder)::read).orElse(FencingReader.NONE);
        return new Host(hypervisor, reserve, fencing, root.section("watchdog").map(this::hardwareWatchdog));
    }

    /** Power is never switched on a guess, so a device belongs only to the node with exactly its name. */
    private void checkSpelling(NodeId node, FencingConfig fencing) {
        NameMatch.ofNode(
                        node.value(),
                        fencing.nodes().keySet().stream().map(NodeId::value).toList())
                .filter(name -> !name.equals(node.value()))
                .ifPresent(name -> root.warn(
                        "fencing",
                        "'" + name + "' is not this node, '" + node
                                + "'; devices are used only for nodes that are spelled as in their own files"));
    }

    /** Rejects a file copied from a host instead of ignoring half of it. */
    private Host withoutVms(Optional<String> role) {
        for (String key : KEYS_OF_HOSTS) {
            // If the role is unknown, so are its valid keys.
            if (root.has(key) && role.isPresent()) {
                root.reject(key, "a witness runs no VMs and uses no fencing devices", "no such key, or role: node");
            }
        }
        return new Host(new HypervisorConfig.Absent(), 0, FencingReader.NONE, Optional.empty());
    }

    private TlsConfig tls(Section section, Path dataDirectory) {
        Path directory = section.optional("directory", ValueKind.path(folder), dataDirectory.resolve("tls"));
        String mode = section.optional("mode", ValueKind.oneOf("require", "prefer", "allow"), "require");
        section.finish();
        return new TlsConfig(new TlsFolder(directory), TlsMode.valueOf(mode.toUpperCase(Locale.ROOT)));
    }

    private HardwareWatchdogConfig hardwareWatchdog(Section section) {
        HardwareWatchdogConfig hardwareWatchdog = new HardwareWatchdogConfig(
                section.optional("device", ValueKind.path(folder), DEFAULT_WATCHDOG),
                section.required("timeout", WATCHDOG_TIMEOUT));
        section.finish();
        return hardwareWatchdog;
    }

    /** Replaces a wildcard, which others cannot connect to, with the machine's name. */
    private HostPort advertised(String key, HostPort listening) {
        Optional<HostPort> given = root.optional(key, ValueKind.HOST_PORT);
        if (given.isPresent()) {
            if (AgentConfig.WILDCARDS.contains(given.get().host())) {
                root.reject(key, "'" + given.get() + "' is a wildcard", "an address that the other nodes can reach");
            }
            return given.get();
        }
        if (!AgentConfig.WILDCARDS.contains(listening.host())) {
            return listening;
        }
        Optional<String> name = hostName.get();
        if (name.isEmpty()) {
            root.reject(
                    key, "missing, and the machine's own name cannot be determined", ValueKind.HOST_PORT.expected());
        }
        return new HostPort(name.orElse("localhost"), listening.port());
    }

    /** On loopback, a node with peers would lose its lease, and its ZooKeeper server would still be open to anybody. */
    private void checkAlone(HostPort advertisedGrpc, ZooKeeperConfig zookeeper) {
        Stream.concat(
                        Stream.of(advertisedGrpc.toString()),
                        Stream.of(zookeeper.connect().split(",", -1)))
                .map(address -> address.strip().replaceAll(":\\d+$|[\\[\\]]", ""))
                .filter(host -> !host.isEmpty() && !AgentConfig.WILDCARDS.contains(host) && !OwnName.isLoopback(host))
                .findFirst()
                .ifPresent(host -> root.reject(
                        "tls",
                        "missing, so this node would listen only on loopback, but its cluster uses " + host,
                        "the section tls, as in SECURITY.md; or the line 'grpc: " + DEFAULT_GRPC
                                + "', with which anybody who can reach this node controls the cluster"));
    }

    /** Agents on a single machine may advertise its loopback address. */
    private void checkAnnounced(HostPort advertisedGrpc, ZooKeeperConfig zookeeper) {
        long machines = zookeeper
                .embedded()
                .map(embedded -> embedded.servers().values().stream()
                        .map(ServerAddress::host)
                        .filter(host -> !OwnName.isLoopback(host))
                        .distinct()
                        .count())
                .orElse(0L);
        if (machines > 1 && OwnName.isLoopback(advertisedGrpc.host())) {
            root.reject(
                    "advertisedGrpc",
                    "'" + advertisedGrpc + "' would make every other node connect to itself",
                    "an address that the other nodes can reach");
        }
    }

    private HypervisorConfig hypervisor(Section section, String advertisedHost) {
        Optional<String> type = section.choice("type", ValueKind.oneOf("qemu", "simulated", "hyperv"), KEYS_OF_TYPES);
        if (type.isEmpty()) {
            section.finish();
            return new HypervisorConfig.Simulated(folder, HYPERVISOR_MEMORY_LEAST, DEFAULT_CPUS);
        }
        HypervisorConfig hypervisor = switch (type.get()) {
            case "simulated" -> simulated(section);
            case "hyperv" ->
                new HypervReader(section, folder, () -> hostName.get().map(own -> fullName(own, advertisedHost)))
                        .read();
            case "qemu" -> qemu(section, advertisedHost);
            default -> throw new AssertionError("unhandled type " + type.get());
        };
        localFolder =
                section.optional("localFolder", ValueKind.TEXT).flatMap(path -> localFolder(section, path, type.get()));
        moveTargets = moveTargets(section, type.get().equals("hyperv"));
        section.finish();
        return hypervisor;
    }

    private static Optional<List<String>> moveTargets(Section section, boolean isWindows) {
        ValueKind<String> folder = new ValueKind<>("an absolute path on the host", "", text -> {
            if (!text.matches(isWindows ? "([A-Za-z]:\\\\|\\\\\\\\[^\\\\]+\\\\[^\\\\]).*" : "/.*")) {
                throw new IllegalArgumentException(
                        "'" + text + "' is not like " + (isWindows ? "D:\\VMs or \\\\server\\share" : "/srv/vms"));
            }
            return text;
        });
        // Whoever writes the key wants a limit, so it does not count as absent without a value.
        section.rejectIfEmpty("moveTargets", "a list of folders, or [] for none");
        List<String> folders = section.oneOrMore("moveTargets", folder);
        return section.has("moveTargets") ? Optional.of(folders) : Optional.empty();
    }

    private static Optional<LocalFolder> localFolder(Section section, String path, String type) {
        boolean isWindows = type.equals("hyperv");
        try {
            LocalFolder folder = new LocalFolder(path, 0);
            if (path.startsWith("/") != isWindows) {
                return Optional.of(folder);
            }
        } catch (IllegalArgumentException e) {
            // It is reported below, in the words of this file.
        }
        section.reject(
                "localFolder",
                "'" + path + "'",
                "a plain, absolute path on the host's own disks, such as " + (isWindows ? "D:\\VMs" : "/srv/vms"));
        return Optional.empty();
    }

    private HypervisorConfig qemu(Section section, String advertisedHost) {
        return new HypervisorConfig.Qemu(
                section.optional("binary", ValueKind.PROGRAM, DEFAULT_BINARY),
                section.required("directory", ValueKind.path(folder)),
                section.optional("accelerator", ValueKind.oneOf("auto", "tcg", "kvm"), "tcg"),
                section.optional("migrationHost", ValueKind.TEXT, advertisedHost),
                section.optional("memory", ValueKind.size(HYPERVISOR_MEMORY_LEAST)));
    }

    private HypervisorConfig simulated(Section section) {
        return new HypervisorConfig.Simulated(
                section.required("directory", ValueKind.path(folder)),
                section.required("memory", ValueKind.size(HYPERVISOR_MEMORY_LEAST)),
                section.optional("cpus", ValueKind.integer(1, CPUS_MAX), DEFAULT_CPUS));
    }

    private void checkReserve(long reserve, HypervisorConfig hypervisor) {
        Optional<Long> memory = Optional.empty();
        if (hypervisor instanceof HypervisorConfig.Simulated simulated) {
            memory = Optional.of(simulated.memory());
        } else if (hypervisor instanceof HypervisorConfig.Qemu qemu) {
            memory = qemu.memory();
        }
        // A missing size is replaced by the minimum, and has already been reported.
        memory.filter(bytes -> bytes > HYPERVISOR_MEMORY_LEAST && reserve >= bytes)
                .ifPresent(bytes -> root.reject(
                        "memoryReserve",
                        SizeText.format(reserve) + " leaves nothing for VMs",
                        "less than hypervisor.memory, " + SizeText.format(bytes)));
    }

    /** Windows tells Java its name without the domain, whereas WinRM's certificate may have only the full name. */
    private static String fullName(String own, String advertised) {
        return advertised.regionMatches(true, 0, own + ".", 0, own.length() + 1) ? advertised : own;
    }
}
