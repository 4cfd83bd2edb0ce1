package io.drover.hyperv.administration;

import io.drover.config.HypervisorConfig;
import io.drover.config.MigrationSettings;
import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervConnection;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.guests.AllSettings;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.guests.Definitions;
import io.drover.hyperv.guests.Endings;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.host.ClusterService;
import io.drover.hyperv.host.CompatibilityVectors;
import io.drover.hyperv.host.DiskCounters;
import io.drover.hyperv.host.DiskReach;
import io.drover.hyperv.host.MigrationServiceSettings;
import io.drover.hyperv.management.FailoverCluster;
import io.drover.hyperv.management.FileServers;
import io.drover.hyperv.management.Guardians;
import io.drover.hyperv.management.HostOffers;
import io.drover.hyperv.management.Surveyor;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimIdentity;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hyperv.wsman.WsmanExchange;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.Mounts;
import io.drover.model.report.HostedVm;
import io.drover.model.report.Survey;
import io.drover.model.text.Summaries;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.MobilityLimit;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends a host every query this adapter uses, in exactly the same form, so that a recording shows whether real hosts
 * respond like the emulated ones. The groups and their letters follow {@code docs/reference/hyperv.md}. Read-only
 * unless asked to change settings, which it then restores.
 */
public final class SmokeTest implements AutoCloseable {
    /** Receives the result of each query. */
    public interface Listener {
        /**
         * Called before a query.
         *
         * @param test the letter of its group
         */
        void asks(String test);

        /**
         * Called after a query.
         *
         * @param test the letter of its group
         * @param name the query's name
         * @param isPassed whether the response was usable
         * @param text the finding or the error
         */
        void answered(String test, String name, boolean isPassed, String text, Duration took);
    }

    private static final String NOBODY = "00000000-0000-0000-0000-000000000000";
    private static final List<String> CLASSES = List.of(
            "Msvm_ComputerSystem",
            "Msvm_PlannedComputerSystem",
            "Msvm_VirtualSystemSettingData",
            "Msvm_MemorySettingData",
            "Msvm_StorageAllocationSettingData",
            "Msvm_EthernetPortAllocationSettingData",
            "Msvm_ShutdownComponent",
            "Msvm_HeartbeatComponent",
            "Msvm_MigrationJob",
            "Msvm_ConcreteJob",
            "Msvm_VirtualSystemManagementService",
            "Msvm_VirtualSystemMigrationService",
            "Msvm_VirtualSystemMigrationServiceSettingData",
            "Msvm_VirtualSystemMigrationNetworkSettingData",
            "Msvm_VirtualEthernetSwitch",
            "Msvm_NumaNode");
    private static final List<String> SYSTEM_CLASSES =
            List.of("Win32_ComputerSystem", "Win32_OperatingSystem", "Win32_Processor");

    private final CimSession session;
    private final HostCalls calls;
    private final HypervHypervisor adapter;
    private final MigrationServiceSettings settings;
    private final Listener listener;
    private final Map<String, HypervisorConfig.Hyperv> fileServers = new TreeMap<>();

    /** A query that describes its result as text. */
    private interface Question {
        String ask();
    }

    /** Signals an unusable response. */
    static final class Unexpected extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unexpected(String text) {
            super(text);
        }
    }

    /**
     * Creates a test for the configured host without contacting it.
     *
     * @param wire receives all wire traffic
     */
    public SmokeTest(HypervisorConfig.Hyperv config, Consumer<? super WsmanExchange> wire, Listener listener) {
        this.session = HypervConnection.open(config, wire);
        this.calls = new HostCalls(session);
        this.adapter = HypervHypervisor.of(
                config, FailoverParts.of(new Mounts(config.mounts()), Optional.empty()), wire::accept);
        this.settings = new MigrationServiceSettings(calls);
        this.listener = listener;
        config.fileServers().forEach((name, address) -> fileServers.put(name, config.at(address)));
    }

    /** Returns the host's full name in lower case, or its address if unavailable. Not part of the test. */
    public static String nameOf(HypervisorConfig.Hyperv config) {
        try (HostAdministration host = HostAdministration.of(config)) {
            return host.fullName();
        } catch (HypervisorException e) {
            return config.address().getHost();
        }
    }

    /** Runs all queries, continuing after failures. */
    public void run(boolean changesSettings) {
        ask("A", "Identify", this::identify);
        SYSTEM_CLASSES.forEach(each -> ask("A", each, () -> count(CimNamespace.CIMV2, each)));
        ask("A", "the cluster service", () -> new ClusterService(calls).isRunning() ? "runs" : "does not run");
        CLASSES.forEach(each -> ask("C", each, () -> count(CimNamespace.VIRTUALIZATION, each)));
        ask(
                "C",
                "GetSummaryInformation",
                () -> Summaries.count(new Inventory(calls).systems().size(), "VM"));
        new AdapterReads(adapter).all().forEach((name, read) -> ask("C", name, read::get));
        ask(
                "C",
                "the log of crashes",
                () -> new Endings(calls).seesCrashes() ? "visible" : "not visible; run Install-Drover.ps1");
        ask("C", "the counters of disks", this::counters);
        ask("C", "migration networks", () -> settings.read().networks().size() + " networks");
        ask("C", "a VM by its identifier", this::oneVm);
        ask("C", "an identifier that no VM has", this::noVm);
        ask("C", "a class that does not exist", this::noClass);
        ask("C", "where the definitions are", this::places);
        ask("C", "the definitions of all VMs", this::survey);
        ask("C", "backups and merges", this::operations);
        ask("C", "the parents of disks", this::parents);
        ask(
                "C",
                "the pool of MAC addresses",
                () -> count(CimNamespace.VIRTUALIZATION, "Msvm_VirtualSystemManagementServiceSettingData"));
        ask("C", "the guardians of TPMs", this::guardians);
        new WindowsClusterReads(calls).all().forEach((name, read) -> ask("C", name, read::get));
        fileServers.forEach((name, server) -> ask("C", "the open files of " + name, () -> openFiles(server)));
        ask("G", "GetSystemCompatibilityVectors", this::vectors);
        if (changesSettings) {
            ask("E", "migration limit, changed and put back", this::limit);
        }
    }

    private void ask(String test, String name, Question question) {
        listener.asks(test);
        long begun = calls.timer().nanos();
        boolean isPassed = false;
        String text;
        try {
            text = question.ask();
            isPassed = true;
        } catch (CimException | HypervisorException | Unexpected e) {
            text = String.valueOf(e.getMessage());
        }
        listener.answered(test, name, isPassed, text, calls.timer().since(begun));
    }

    private String identify() {
        CimIdentity identity = session.identify(HostCalls.CALL);
        return identity.vendor() + ", " + identity.version();
    }

    private String count(CimNamespace namespace, String type) {
        return session.enumerate(CimQuery.all(namespace.cimClass(type)), HostCalls.CALL)
                        .size()
                + " objects";
    }

    private String oneVm() {
        Optional<CimInstance> vm =
                session.enumerate(CimQuery.all(HostCalls.type("Msvm_ComputerSystem")), HostCalls.CALL).stream()
                        .filter(each -> Inventory.isGuid(each.text("Name").orElse("")))
                        .findFirst();
        if (vm.isEmpty()) {
            return "there is no VM to ask for";
        }
        CimInstance read = session.get(HostCalls.vm(vm.get().requiredText("Name")), HostCalls.CALL);
        return "VM '" + read.text("ElementName").orElse("") + "'";
    }

    private String places() {
        Map<String, String> places = new Definitions(calls).of(new Inventory(calls).systems());
        return places.values().stream().filter(place -> !place.isEmpty()).count() + " known";
    }

    /** Asked during a backup, this shows which codes the host gives for one. */
    private String operations() {
        List<String> busy = new Inventory(calls)
                .systems().stream()
                        .filter(vm -> !vm.busyWith().isEmpty())
                        .map(vm -> vm.name() + " " + vm.status() + ": " + vm.busyWith())
                        .toList();
        return busy.isEmpty() ? "no VM is busy" : String.join("; ", busy);
    }

    /** A host may refuse to describe a disk that a running VM has open, which would hide a parent on local storage. */
    private String parents() {
        return surveyed().vms().stream()
                .filter(vm ->
                        vm.state().isInMemory() && !vm.traits().mobilityLimits().contains(MobilityLimit.ROLE))
                .flatMap(vm -> vm.disks().stream())
                .map(DiskSpec::path)
                .min(Comparator.comparing(path -> !path.endsWith(".avhdx")))
                .map(path -> new DiskReach(calls).parentOf(path).isEmpty()
                        ? "an open disk has none"
                        : "an open disk has one")
                .orElse("no VM has a disk open");
    }

    /** The server's traffic is not recorded, because it names the files of all its users. */
    private static String openFiles(HypervisorConfig.Hyperv server) {
        try (CimSession other = HypervConnection.open(server)) {
            return FileServers.openedByHosts(new HostCalls(other)) + " opened by computer accounts";
        }
    }

    /** An agent reads them only while a guest has no heartbeat. */
    private String counters() {
        DiskCounters counters = new DiskCounters(calls);
        return surveyed().vms().stream()
                        .filter(vm -> counters.requestsOf(
                                        vm.disks().stream().map(DiskSpec::path).toList())
                                .isPresent())
                        .count()
                + " VMs have them";
    }

    private Survey surveyed() {
        return new Surveyor(
                        calls,
                        new Inventory(calls),
                        new Connections(calls, Map.of()),
                        new FailoverCluster(calls),
                        replica -> false)
                .survey(true);
    }

    /** The answer is for a person to compare with Hyper-V Manager. */
    private String survey() {
        List<HostedVm> vms = surveyed().vms();
        Map<String, Long> counts = vms.stream()
                .flatMap(vm ->
                        Stream.concat(vm.devices().stream(), vm.isReplica() ? Stream.of("replica") : Stream.empty()))
                .collect(Collectors.groupingBy(device -> device, TreeMap::new, Collectors.counting()));
        return Summaries.count(vms.size(), "VM") + ", "
                + vms.stream().filter(vm -> !vm.traits().isKnown()).count() + " unreadable, "
                + vms.stream().filter(vm -> !vm.guestName().isEmpty()).count() + " with a guest's name; " + counts;
    }

    /** A host has the keys of its own VMs, so one that is not found shows that Drover misreads them. */
    private String guardians() {
        Guardians guardians = new Guardians(calls);
        AllSettings all = new AllSettings(calls);
        List<SystemFacts> vms = new Inventory(calls)
                .systems().stream().filter(vm -> all.tpm(vm.guid()).isPresent()).toList();
        Set<String> own = HostOffers.read(calls).guardians().orElse(Set.of());
        for (SystemFacts vm : vms) {
            if (Collections.disjoint(own, guardians.of(all.tpm(vm.guid()).orElseThrow()))) {
                throw new Unexpected(
                        "the host lists no guardian of VM '" + vm.name() + "' (expected unless it is shielded)");
            }
        }
        return Summaries.count(own.size(), "certificate") + " with a private key, for "
                + Summaries.count(vms.size(), "VM");
    }

    private String noVm() {
        return refused(() -> session.get(HostCalls.vm(NOBODY), HostCalls.CALL), CimException.Kind.NOT_FOUND);
    }

    private String noClass() {
        CimReference nothing = CimReference.of(HostCalls.type("Msvm_NoSuchClass"), Map.of("Name", NOBODY));
        return refused(
                () -> session.get(nothing, HostCalls.CALL),
                CimException.Kind.NOT_FOUND,
                CimException.Kind.INVALID_NAMESPACE,
                CimException.Kind.SCHEMA_VALIDATION,
                CimException.Kind.INVALID_SELECTORS);
    }

    private static String refused(Runnable question, CimException.Kind... expected) {
        try {
            question.run();
        } catch (CimException e) {
            if (List.of(expected).contains(e.kind())) {
                return "refused, as expected: " + e.kind();
            }
            throw new Unexpected(
                    "refused as " + e.kind() + " (expected: one of " + List.of(expected) + "): " + e.getMessage());
        }
        throw new Unexpected("there is such a thing (expected: that it is refused)");
    }

    private String vectors() {
        int count = CompatibilityVectors.ofHost(calls).size();
        if (count == 0) {
            throw new Unexpected("the host itself is not among its systems, or has no vectors");
        }
        return count + " vectors";
    }

    private String limit() {
        MigrationSettings before = settings.read();
        int other = before.migrations() == 3 ? 4 : 3;
        MigrationSettings changed;
        try {
            settings.writeLimit(other);
            changed = settings.read();
        } finally {
            settings.writeLimit(before.migrations());
        }
        MigrationSettings after = settings.read();
        if (!after.equals(before)) {
            throw new Unexpected("not put back: it was " + before + ", and is " + after);
        }
        if (changed.migrations() != other) {
            throw new Unexpected("accepted and not kept: " + changed.migrations() + " (expected: " + other + ")");
        }
        return String.format(Locale.ROOT, "%d, then %d, then %d", before.migrations(), other, before.migrations());
    }

    @Override
    public void close() {
        adapter.close();
        calls.close();
    }
}
