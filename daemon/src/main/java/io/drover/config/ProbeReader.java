package io.drover.config;

import io.drover.config.ProbeConfig.Check;
import io.drover.config.ProbeConfig.Mode;
import io.drover.model.TimeOrder;
import io.drover.model.node.HostAspect;
import io.drover.model.text.DurationText;
import io.drover.model.text.Words;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads {@code builtInProbes} and {@code probes}. A configured probe replaces a built-in one of the same name; without a
 * type it changes only what it names. docs/monitoring.md lists the built-in ones.
 */
final class ProbeReader {
    static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);
    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);
    // More than half of the window must fail, so a check that fails every other time has no effect.
    static final int DEFAULT_FAILURES = 3;
    static final int DEFAULT_WINDOW = 4;
    static final Duration DEFAULT_HOLD_OFF = Duration.ofSeconds(30);
    static final double DEFAULT_MEMORY_WARNING = 0.05;
    static final double DEFAULT_MEMORY_CRITICAL = 0.02;
    static final double DEFAULT_DISK_WARNING = 0.10;
    static final double DEFAULT_DISK_CRITICAL = 0.05;

    /** Host settings are changed by hand, so a single check every few minutes is enough. */
    static final Duration SETTINGS_INTERVAL = Duration.ofMinutes(5);

    static final Duration SETTINGS_TIMEOUT = Duration.ofMinutes(1);
    static final Duration SWITCHES_INTERVAL = Duration.ofSeconds(30);
    static final Duration SWITCHES_TIMEOUT = Duration.ofSeconds(20);
    static final Duration BRIDGES_INTERVAL = Duration.ofSeconds(5);
    static final Duration RECORDS_INTERVAL = Duration.ofMinutes(2);

    /** Further folders need explicitly configured probes. */
    static final int FOLDERS_MAX = 8;

    /** Each probe may hold one thread while its check hangs. */
    static final int PROBES_MAX = 40;

    private static final int WINDOW_MAX = 100;
    private static final ValueKind<Duration> INTERVAL = ValueKind.duration(Duration.ofMillis(100), Duration.ofHours(1));
    private static final ValueKind<Duration> TIMEOUT = ValueKind.duration(Duration.ofMillis(50), Duration.ofHours(1));
    private static final ValueKind<Duration> HOLD_OFF = ValueKind.duration(Duration.ZERO, Duration.ofDays(1));

    private static final ValueKind<String> TYPE = ValueKind.oneOf(
            "command",
            "disk",
            "disks",
            "guests",
            "hardware",
            "hypervisor",
            "memory",
            "pressure",
            "redfish",
            "settings",
            "switches");
    private static final ValueKind<String> MODE = ValueKind.oneOf("act", "report", "off");
    private static final ValueKind<String> WORST = ValueKind.oneOf("critical", "warning");
    private static final Set<String> KEYS_OF_TYPES = Set.of("command", "path", "warningBelow", "criticalBelow");

    private final Section root;
    private final Path folder;
    private final HypervisorConfig hypervisor;
    private final boolean isWitness;
    private final boolean hasController;

    /** @param hasController whether the node has a Redfish service, or may get one from the cluster's settings */
    ProbeReader(Section root, Path folder, HypervisorConfig hypervisor, boolean isWitness, boolean hasController) {
        this.root = root;
        this.folder = folder;
        this.hypervisor = hypervisor;
        this.isWitness = isWitness;
        this.hasController = hasController;
    }

    List<ProbeConfig> read(Path dataDirectory) {
        Map<String, ProbeConfig> builtIn = new LinkedHashMap<>();
        builtIn(dataDirectory).forEach(probe -> builtIn.put(probe.name(), probe));
        Map<String, ProbeConfig> probes = new LinkedHashMap<>();
        if (root.optional("builtInProbes", ValueKind.TRUTH, true)) {
            probes.putAll(builtIn);
        }
        Set<String> named = new HashSet<>();
        for (Section section : root.sections("probes")) {
            Optional<String> mode = section.optional("mode", MODE);
            ProbeConfig probe = probe(section, mode, builtIn);
            if (section.has("name") && !named.add(probe.name())) {
                section.reject("name", "'" + probe.name() + "' is the name of an earlier probe", "a name of its own");
            }
            probes.put(probe.name(), probe);
            if (mode.equals(Optional.of("off"))) {
                probes.remove(probe.name());
            }
        }
        if (probes.size() > PROBES_MAX) {
            root.reject("probes", probes.size() + " probes", "at most " + PROBES_MAX + ", the built-in ones included");
        }
        return List.copyOf(probes.values());
    }

    private List<ProbeConfig> builtIn(Path dataDirectory) {
        List<ProbeConfig> probes = new ArrayList<>();
        if (!isWitness) {
            probes.add(Rhythm.USUAL.of("hypervisor", new Check.HypervisorAnswers()));
        }
        probes.add(Rhythm.USUAL.of("memory", new Check.FreeMemory(DEFAULT_MEMORY_WARNING, DEFAULT_MEMORY_CRITICAL)));
        probes.add(Rhythm.USUAL.of("disk", new Check.Disk(dataDirectory, DEFAULT_DISK_WARNING, DEFAULT_DISK_CRITICAL)));
        for (HostAspect aspect : aspects()) {
            Check check = new Check.Host(aspect);
            probes.add(rhythm(check).of(Words.of(aspect), check));
        }
        if (hypervisor instanceof HypervisorConfig.Hyperv hyperv) {
            probes.addAll(folders(hyperv.folders()));
        }
        return probes;
    }

    /** Returns the aspects that this host can be asked about. */
    private Set<HostAspect> aspects() {
        Set<HostAspect> aspects = EnumSet.noneOf(HostAspect.class);
        if (hypervisor instanceof HypervisorConfig.Hyperv) {
            aspects.addAll(List.of(
                    HostAspect.SETTINGS,
                    HostAspect.SWITCHES,
                    HostAspect.GUESTS,
                    HostAspect.HARDWARE,
                    HostAspect.DISKS));
        } else if (hypervisor instanceof HypervisorConfig.Qemu) {
            aspects.addAll(List.of(HostAspect.SWITCHES, HostAspect.HARDWARE, HostAspect.DISKS, HostAspect.PRESSURE));
        }
        if (hasController) {
            aspects.add(HostAspect.REDFISH);
        }
        return aspects;
    }

    /**
     * Builds probes for the host's VM folders, skipping paths that are invalid on the agent's OS. They only warn,
     * because the agent's account may lack rights that the host's has, which is no reason to move VMs.
     */
    private static List<ProbeConfig> folders(List<String> names) {
        List<ProbeConfig> probes = new ArrayList<>();
        for (String each : names) {
            Optional<Path> path = own(each);
            if (path.isPresent() && probes.size() < FOLDERS_MAX) {
                Check check = new Check.Disk(path.get(), DEFAULT_DISK_WARNING, DEFAULT_DISK_CRITICAL);
                probes.add(Rhythm.REPORTING.of("folder-" + (probes.size() + 1), check));
            }
        }
        return probes;
    }

    private static Optional<Path> own(String folder) {
        try {
            return Optional.of(Path.of(folder)).filter(Path::isAbsolute);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** How often a probe checks, how quickly its verdict changes, and whether that moves VMs. */
    private record Rhythm(Duration interval, Duration timeout, int failures, int window, Duration holdOff, Mode mode) {
        static final Rhythm USUAL = every(DEFAULT_INTERVAL, DEFAULT_TIMEOUT, Mode.ACT);
        static final Rhythm REPORTING = every(DEFAULT_INTERVAL, DEFAULT_TIMEOUT, Mode.REPORT);

        static Rhythm every(Duration interval, Duration timeout, Mode mode) {
            return new Rhythm(interval, timeout, DEFAULT_FAILURES, DEFAULT_WINDOW, DEFAULT_HOLD_OFF, mode);
        }

        /** For a check that reads a record, which a second look would only repeat. */
        static Rhythm once(Duration interval, Duration timeout, Mode mode) {
            return new Rhythm(interval, timeout, 1, 1, Duration.ZERO, mode);
        }

        static Rhythm like(ProbeConfig probe) {
            return new Rhythm(
                    probe.interval(), probe.timeout(), probe.failures(), probe.window(), probe.holdOff(), probe.mode());
        }

        ProbeConfig of(String name, Check check) {
            return new ProbeConfig(name, check, interval, timeout, failures, window, holdOff, mode);
        }
    }

    private Rhythm rhythm(Check check) {
        if (!(check instanceof Check.Host host)) {
            return Rhythm.USUAL;
        }
        return switch (host.aspect()) {
            case SETTINGS -> Rhythm.once(SETTINGS_INTERVAL, SETTINGS_TIMEOUT, Mode.REPORT);
            case SWITCHES ->
                hypervisor instanceof HypervisorConfig.Qemu
                        ? Rhythm.every(BRIDGES_INTERVAL, BRIDGES_INTERVAL, Mode.ACT)
                        : Rhythm.every(SWITCHES_INTERVAL, SWITCHES_TIMEOUT, Mode.ACT);
            case GUESTS, PRESSURE -> Rhythm.REPORTING;
            case DISKS -> Rhythm.once(RECORDS_INTERVAL, RECORDS_INTERVAL, Mode.REPORT);
            case HARDWARE -> Rhythm.once(RECORDS_INTERVAL, RECORDS_INTERVAL, Mode.AS_CLUSTER);
            // Controllers miss a request now and then, and restart by themselves.
            case REDFISH -> new Rhythm(RECORDS_INTERVAL, RECORDS_INTERVAL, 2, 2, Duration.ZERO, Mode.AS_CLUSTER);
        };
    }

    private ProbeConfig probe(Section section, Optional<String> mode, Map<String, ProbeConfig> builtIn) {
        String name = section.required("name", ValueKind.NAME_TEXT);
        Optional<ProbeConfig> changed = Optional.ofNullable(builtIn.get(name)).filter(probe -> !section.has("type"));
        Check check = changed.map(ProbeConfig::check).orElseGet(() -> check(section));
        Rhythm usual = changed.map(Rhythm::like).orElseGet(() -> rhythm(check));
        Optional<Boolean> mayBeCritical = section.optional("worst", WORST).map("critical"::equals);
        Mode chosen = mode.map("act"::equals)
                .or(() -> mayBeCritical)
                .map(acts -> acts ? Mode.ACT : Mode.REPORT)
                .orElse(usual.mode());
        Duration interval = section.optional("interval", INTERVAL, usual.interval());
        Duration timeout = timeout(section, interval, usual.timeout());
        int window = section.optional("window", ValueKind.integer(1, WINDOW_MAX), defaultWindow(section, usual));
        int failures =
                section.optional("failures", ValueKind.integer(1, WINDOW_MAX), Math.min(usual.failures(), window));
        if (failures > window) {
            section.reject("failures", failures + " is more than the window " + window, "at most the window");
        }
        Duration holdOff = section.optional("holdOff", HOLD_OFF, usual.holdOff());
        section.finish();
        return new ProbeConfig(name, check, interval, timeout, failures, window, holdOff, chosen);
    }

    /** A probe that sets only {@code failures} gets a window at least that large. */
    private static int defaultWindow(Section section, Rhythm usual) {
        int failures = section.has("failures")
                ? section.optional("failures", ValueKind.integer(1, WINDOW_MAX)).orElse(1)
                : usual.failures();
        return Math.max(usual.window(), failures);
    }

    /** The next check must not start before the previous one has finished or timed out. */
    private static Duration timeout(Section section, Duration interval, Duration usual) {
        Duration fallback = TimeOrder.shorter(interval, usual);
        Duration timeout = section.optional("timeout", TIMEOUT, fallback);
        if (timeout.compareTo(interval) > 0) {
            String text = DurationText.format(timeout) + " is longer than the interval";
            section.reject("timeout", text, "at most " + DurationText.format(interval));
        }
        return timeout;
    }

    private Check check(Section section) {
        String type = section.choice("type", TYPE, KEYS_OF_TYPES).orElse("hypervisor");
        if (isWitness && section.has("type") && type.equals("hypervisor")) {
            section.reject("type", "a witness has no hypervisor", "one of command, disk, memory");
        }
        return switch (type) {
            case "disk" -> {
                Path path = section.required("path", ValueKind.path(folder));
                Shares shares = shares(section, DEFAULT_DISK_WARNING, DEFAULT_DISK_CRITICAL);
                yield new Check.Disk(path, shares.warning(), shares.critical());
            }
            case "memory" -> {
                Shares shares = shares(section, DEFAULT_MEMORY_WARNING, DEFAULT_MEMORY_CRITICAL);
                yield new Check.FreeMemory(shares.warning(), shares.critical());
            }
            case "command" -> new Check.Command(section.requiredCommand("command"));
            case "hypervisor" -> new Check.HypervisorAnswers();
            default -> aspect(section, type);
        };
    }

    private Check aspect(Section section, String type) {
        HostAspect aspect = HostAspect.valueOf(type.toUpperCase(Locale.ROOT));
        if (!aspects().contains(aspect)) {
            String users = switch (aspect) {
                case SETTINGS, GUESTS -> "Hyper-V hosts";
                case SWITCHES, HARDWARE, DISKS -> "Hyper-V and QEMU hosts";
                case PRESSURE -> "QEMU hosts";
                case REDFISH -> "nodes that have a Redfish device under 'fencing'";
            };
            section.reject("type", "'" + type + "' is for " + users, "one of command, disk, hypervisor, memory");
        }
        return new Check.Host(aspect);
    }

    private static Shares shares(Section section, double defaultWarning, double defaultCritical) {
        double warning = section.optional("warningBelow", ValueKind.SHARE, defaultWarning);
        double critical = section.optional("criticalBelow", ValueKind.SHARE, Math.min(defaultCritical, warning));
        if (critical > warning) {
            section.reject("criticalBelow", "is above warningBelow", "at most warningBelow");
        }
        return new Shares(warning, critical);
    }

    private record Shares(double warning, double critical) {}
}
