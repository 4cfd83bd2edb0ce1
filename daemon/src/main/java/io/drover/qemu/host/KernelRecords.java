package io.drover.qemu.host;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostFinding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads what Linux has recorded about the host's hardware. A file that a kernel lacks says nothing.
 *
 * @param root the root of the file system, which has {@code proc} and {@code sys}
 * @param log returns the kernel's recent lines
 */
public record KernelRecords(Path root, Supplier<String> log) {
    /** Single corrected errors are normal. */
    private static final long MANY_A_DAY = 100;

    private static final long DAY = Duration.ofDays(1).toSeconds();

    /** The percentage of the last minute in which all programs waited for memory. */
    private static final double PRESSED = 10;

    private static final double CHOKED = 40;

    private static final Pattern PRESSURE = Pattern.compile("full .*avg60=([0-9.]+)");
    private static final Pattern CORRUPTED = Pattern.compile("HardwareCorrupted: *([1-9][0-9]*) kB");

    private record Sign(Pattern line, HealthLevel level) {
        Sign(String line, HealthLevel level) {
            this(Pattern.compile(line), level);
        }
    }

    /** The status of a machine check. Its bit 61, which is in the first digit, says that nothing has corrected it. */
    private static final String UNCORRECTED = "[2367abef][0-9a-f]{15}";

    private static final List<Sign> OF_HARDWARE = List.of(
            new Sign(
                    "Hardware Error.*(?:severity: fatal|Machine Check.* Bank [0-9]+: " + UNCORRECTED
                            + "|: Uncorrected, software|: System Fatal error)|Uncorrected hardware memory error",
                    HealthLevel.CRITICAL),
            new Sign("Hardware Error.*severity: recoverable", HealthLevel.WARNING));

    /** Only devices that hosts have their own disks on: images that somebody has mounted fail for other reasons. */
    private static final String DEVICE = "(?<device>(?:sd|vd|nvme|md|dm-)[a-z0-9]+)";

    private static final List<Sign> OF_DISKS = List.of(
            new Sign(
                    "\\((?:device )?" + DEVICE + "[^)]*\\).*(?:Remounting filesystem read-only|Shutting down filesystem"
                            + "|Filesystem has been shut down|forced readonly)",
                    HealthLevel.CRITICAL),
            new Sign("(?:I/O|medium) error, dev " + DEVICE, HealthLevel.WARNING),
            new Sign("md/raid[0-9]+:.*Disk failure on " + DEVICE, HealthLevel.WARNING));

    public static KernelRecords ofThisHost() {
        return new KernelRecords(Path.of("/"), KernelRecords::dmesg);
    }

    /**
     * Reads the last hour. A fatal error is told by the next boot, at the level info. The times must be printed:
     * without them, dmesg before 2.40 dates every line to the boot.
     */
    static String dmesg(String... more) {
        return HostProgram.run(
                "read the kernel's log",
                "see docs/linux.md",
                Stream.concat(
                                Stream.of("dmesg", "--level=emerg,alert,crit,err,warn,notice,info", "--since=-1hour"),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    public List<HostFinding> hardware() {
        List<HostFinding> findings = new ArrayList<>();
        for (Path controller : memoryControllers()) {
            String name = "memory controller " + controller.getFileName();
            long uncorrected = number(controller.resolve("ue_count"));
            long days = Math.max(1, number(controller.resolve("seconds_since_reset")) / DAY);
            if (uncorrected > 0) {
                findings.add(
                        new HostFinding(HealthLevel.CRITICAL, name + " counts uncorrected errors: " + uncorrected));
            } else if (number(controller.resolve("ce_count")) / days >= MANY_A_DAY) {
                findings.add(new HostFinding(
                        HealthLevel.WARNING, name + " corrects " + MANY_A_DAY + " errors a day or more"));
            }
        }
        Matcher corrupted = CORRUPTED.matcher(text(root.resolve("proc/meminfo")));
        if (corrupted.find()) {
            findings.add(new HostFinding(
                    HealthLevel.WARNING, "the kernel has retired " + corrupted.group(1) + " kB of faulty memory"));
        }
        findings.addAll(logged(OF_HARDWARE, (line, lines) -> true));
        return findings;
    }

    public List<HostFinding> disks() {
        BlockDevices devices = new BlockDevices(root.resolve("sys/class/block"));
        return logged(OF_DISKS, (line, lines) -> devices.isOwnDisk(line.group("device"), lines));
    }

    /** Waiting for disks or processors is left out: busy guests cause that on any host. */
    public List<HostFinding> pressure() {
        Matcher found = PRESSURE.matcher(text(root.resolve("proc/pressure/memory")));
        double share = found.find() ? Double.parseDouble(found.group(1)) : 0;
        return share < PRESSED
                ? List.of()
                : List.of(new HostFinding(
                        share < CHOKED ? HealthLevel.WARNING : HealthLevel.CRITICAL,
                        "all programs waited for memory for " + Math.round(share) + " % of the last minute"));
    }

    private List<HostFinding> logged(List<Sign> signs, BiPredicate<Matcher, List<String>> counts) {
        List<String> lines;
        try {
            lines = log.get().lines().toList();
        } catch (HypervisorException e) {
            // Most services may not read it, and that is no fault of the host.
            return List.of(new HostFinding(HealthLevel.HEALTHY, e.getMessage() + "; " + e.remedy()));
        }
        return signs.stream()
                .flatMap(sign -> lines.stream()
                        .filter(line -> {
                            Matcher found = sign.line().matcher(line);
                            return found.find() && counts.test(found, lines);
                        })
                        .reduce((earlier, later) -> later)
                        .map(line -> new HostFinding(sign.level(), "the kernel has logged: " + line))
                        .stream())
                .toList();
    }

    private List<Path> memoryControllers() {
        try (Stream<Path> all = Files.list(root.resolve("sys/devices/system/edac/mc"))) {
            return all.sorted().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static long number(Path file) {
        String text = text(file).strip();
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
