package io.drover.hyperv.host;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.setup.ConfigurationVersions;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.HostLoad;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.vm.Need;
import io.drover.model.vm.VmSpec;
import io.drover.platform.polling.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the host's properties and resources. VMs can use the memory that is free on its NUMA nodes. */
public final class Capacity {
    /** Memory blocks are 1 MiB each. */
    private static final int MEBI = 20;

    private static final int KIBI = 10;
    private static final String NUMA_NODE = "Msvm_NumaNode";
    private static final String FREE_BLOCKS = "CurrentlyConsumableMemoryBlocks";
    private static final String PROCESSORS = "NumberOfLogicalProcessors";

    /** What Windows itself uses changes slowly. */
    private static final Duration MEASUREMENT_KEPT = Duration.ofSeconds(20);

    /** Dynamic memory changes all the time. This many bytes of difference are not worth a request. */
    private static final long TOLERANCE = 256L << MEBI;

    private final HostCalls calls;
    private volatile @Nullable Measurement last;

    /** The NUMA nodes, with what the VMs used when they were read, and until when they are kept. */
    private record Measurement(List<NumaNode> nodes, Optional<Map<String, Long>> used, Deadline kept) {
        boolean holdsFor(Map<String, Long> now) {
            return !kept.isOver()
                    && used.filter(then ->
                                    then.keySet().equals(now.keySet()) && Math.abs(sum(then) - sum(now)) < TOLERANCE)
                            .isPresent();
        }

        private static long sum(Map<String, Long> bytes) {
            return bytes.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    public Capacity(HostCalls calls) {
        this.calls = calls;
    }

    /**
     * Returns the host's capabilities.
     *
     * @param used bytes that VMs use now; added to the free memory, this gives the host's total for VMs
     * @param networks the names of switches that VMs may connect to
     */
    public HostFacts facts(long used, Collection<String> networks) {
        List<NumaNode> nodes = nodes();
        Optional<CimInstance> windows = windows();
        return new HostFacts(
                memoryFree(nodes) + used,
                (int) processors(nodes),
                // The required features differ by VM, so the host checks them before every move.
                List.of("checked-by-hyper-v"),
                "hyperv",
                "hyperv/migration-service",
                List.copyOf(networks),
                windows.flatMap(each -> each.text("Version"))
                        .map(version -> "Hyper-V " + version)
                        .orElse("Hyper-V"),
                false,
                windows.flatMap(this::bootTime));
    }

    private Optional<Instant> bootTime(CimInstance windows) {
        calls.features().checkProperties(windows);
        try {
            return windows.instant("LastBootUpTime");
        } catch (CimException e) {
            calls.features().unavailable("Win32_OperatingSystem.LastBootUpTime", String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /**
     * Returns the free memory and CPU load.
     *
     * @param busyProcessors how many processors the VMs keep busy
     * @param used the bytes of each VM that is in memory, by its GUID; empty if more may be in use, as for an incoming
     *     VM. While they stay about the same, the host is asked only now and then
     */
    public HostLoad load(double busyProcessors, Optional<Map<String, Long>> used) {
        Measurement known = last;
        if (known == null || used.filter(known::holdsFor).isEmpty()) {
            known = new Measurement(nodes(), used, calls.timer().in(MEASUREMENT_KEPT));
            last = known;
        }
        List<NumaNode> nodes = known.nodes();
        return new HostLoad(memoryFree(nodes), Math.min(1, busyProcessors / processors(nodes)));
    }

    /** Makes the next {@link #load} ask the host, because a VM has taken memory that no poll has seen yet. */
    public void memoryTaken() {
        last = null;
    }

    /**
     * Returns the free bytes of a folder's volume, or empty if the host has none. A volume may be mounted in a folder of another.
     */
    public OptionalLong freeSpace(String folder) {
        String inside = (folder + "\\").toLowerCase(Locale.ROOT);
        Function<CimInstance, String> mountPoint =
                volume -> volume.text("Name").orElse("?").toLowerCase(Locale.ROOT);
        return calls
                .list(
                        "the volumes of the host",
                        CimQuery.of(CimNamespace.CIMV2, "SELECT Name, FreeSpace FROM Win32_Volume"))
                .stream()
                .filter(volume -> inside.startsWith(mountPoint.apply(volume)))
                .max(Comparator.comparing(mountPoint))
                .stream()
                .flatMapToLong(volume -> volume.count("FreeSpace").stream())
                .findFirst();
    }

    private static long processors(List<NumaNode> nodes) {
        return Math.max(1, nodes.stream().mapToLong(NumaNode::processors).sum());
    }

    private record NumaNode(long freeBytes, long processors) {}

    private List<NumaNode> nodes() {
        List<CimInstance> rows =
                calls.listOptional("the NUMA nodes of the host", CimQuery.all(HostCalls.type(NUMA_NODE)));
        if (rows.stream()
                .noneMatch(row -> row.count(FREE_BLOCKS).isPresent()
                        && row.count(PROCESSORS).isPresent())) {
            calls.features().unavailable(NUMA_NODE, "no node reports its free memory and processors");
            return List.of(wholeHost());
        }
        return rows.stream()
                .map(row -> new NumaNode(
                        row.count(FREE_BLOCKS).orElse(0) << MEBI,
                        row.count(PROCESSORS).orElse(0)))
                .toList();
    }

    /** Windows' figure includes the host's reserve, so Hyper-V may still refuse a VM that seems to fit. */
    private NumaNode wholeHost() {
        return new NumaNode(
                total("Win32_OperatingSystem", "FreePhysicalMemory") << KIBI,
                total("Win32_ComputerSystem", PROCESSORS));
    }

    private long total(String type, String property) {
        return calls
                .list(
                        "the capacity of the host",
                        CimQuery.of(CimNamespace.CIMV2, "SELECT " + property + " FROM " + type))
                .stream()
                .mapToLong(row -> row.count(property).orElse(0))
                .sum();
    }

    public long memoryFree() {
        return memoryFree(nodes());
    }

    /** The bytes that more VMs could have, and the host's logical processors. */
    public record Room(long memoryFree, int processors) {}

    public Room room() {
        List<NumaNode> nodes = nodes();
        return new Room(memoryFree(nodes), (int) processors(nodes));
    }

    /** Returns the free memory, in total and on the NUMA node with the most. */
    public Memory memory() {
        List<NumaNode> nodes = nodes();
        return new Memory(
                memoryFree(nodes),
                nodes.stream().mapToLong(NumaNode::freeBytes).max().orElse(0));
    }

    /**
     * Bytes available to VMs.
     *
     * @param free on all NUMA nodes
     * @param largestNode on the NUMA node with the most
     */
    public record Memory(long free, long largestNode) {}

    private static long memoryFree(List<NumaNode> nodes) {
        return nodes.stream().mapToLong(NumaNode::freeBytes).sum();
    }

    /** Whether a VM's memory may span NUMA nodes. True, the factory default, if the host does not report it. */
    public boolean isSpanning() {
        return calls
                .listOptional(
                        "the settings of Hyper-V",
                        CimQuery.all(HostCalls.type("Msvm_VirtualSystemManagementServiceSettingData")))
                .stream()
                .allMatch(each -> each.bool("NumaSpanningEnabled").orElse(true));
    }

    /** A temporary failure is passed on, because the agent reads the boot time only once. */
    private Optional<CimInstance> windows() {
        return calls
                .listIfKnown(
                        "the host's version of Windows",
                        CimQuery.all(CimNamespace.CIMV2.cimClass("Win32_OperatingSystem")))
                .stream()
                .findFirst();
    }

    /** Returns the host's full name. */
    public String fullName() {
        return calls.list("the host's name", CimQuery.all(CimNamespace.CIMV2.cimClass("Win32_ComputerSystem"))).stream()
                .findFirst()
                .map(Capacity::fullName)
                .orElseThrow(Capacity::nameless);
    }

    /** Returns the full name from a Win32_ComputerSystem. Omits a workgroup name given in place of a domain. */
    public static String fullName(CimInstance computer) {
        String host = computer.text("DNSHostName").orElse("");
        if (host.isEmpty()) {
            throw nameless();
        }
        String domain = computer.bool("PartOfDomain").orElse(true)
                ? computer.text("Domain").orElse("")
                : "";
        return domain.isEmpty() ? host : host + "." + domain;
    }

    private static HypervisorException nameless() {
        return ErrorCodes.exception("the host does not report its name", HypervProblem.INVALID_CALL, "");
    }

    /** Returns the host's version of Windows, such as {@code 10.0.20348}; empty if it does not say. */
    public String windowsVersion() {
        return calls
                .listOptional(
                        "the host's Version",
                        CimQuery.of(CimNamespace.CIMV2, "SELECT Version FROM Win32_OperatingSystem"))
                .stream()
                .flatMap(row -> row.text("Version").stream())
                .findFirst()
                .orElse("");
    }

    /** Returns a VM's configuration version if this host cannot run it. Hyper-V's refusal has no code. */
    public Optional<String> unsupportedVersion(VmSpec vm) {
        return ConfigurationVersions.of(windowsVersion())
                .flatMap(own -> vm.traits().needs().stream()
                        .filter(need -> need.kind() == Need.Kind.VERSION)
                        .flatMap(need -> need.anyOf().stream())
                        .filter(version -> !own.contains(version))
                        .findFirst());
    }
}
