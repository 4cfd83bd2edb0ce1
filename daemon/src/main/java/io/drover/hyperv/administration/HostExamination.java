package io.drover.hyperv.administration;

import io.drover.config.HypervisorConfig;
import io.drover.config.MigrationSettings;
import io.drover.config.SettingDifference;
import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HostVerdict;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.host.Capacity;
import io.drover.hyperv.host.ClusterService;
import io.drover.hyperv.host.MigrationService;
import io.drover.hyperv.setup.HostView;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.vm.Shares;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the facts about a host that affect migrations from and to it. */
final class HostExamination {
    private static final Duration STEP = Duration.ofMinutes(2);
    private static final CimNamespace DEVICE_GUARD = new CimNamespace("root/Microsoft/Windows/DeviceGuard");
    private static final int CREDENTIAL_GUARD = 1;
    private static final String NOBODY = "drover-is-it-reachable.vmcx";
    private static final String NO_FILE = "80070002";
    private static final String REALIZED = "Microsoft:Hyper-V:System:Realized";

    private static final CimQuery VMS = CimQuery.of(
            CimNamespace.VIRTUALIZATION,
            "SELECT InstanceID,ConfigurationDataRoot,ElementName,Version,VirtualSystemType FROM Msvm_VirtualSystemSettingData");

    private final HostCalls calls;
    private final HypervisorConfig.Hyperv config;

    HostExamination(HostCalls calls, HypervisorConfig.Hyperv config) {
        this.calls = calls;
        this.config = config;
    }

    /**
     * Builds the complete view.
     *
     * @throws HypervisorException if the host cannot be queried
     */
    HostView view(
            MigrationSettings settings,
            List<SettingDifference> differences,
            List<String> startingVms,
            List<String> shares,
            Clock clock,
            Predicate<String> isReachable) {
        CimInstance computer = one("Win32_ComputerSystem");
        boolean isInDomain = computer.bool("PartOfDomain").orElse(true);
        List<String> listeners = new MigrationService(calls).addresses();
        List<CimInstance> vms = calls.list("the settings of VMs", VMS).stream()
                .filter(each -> each.text("VirtualSystemType").orElse("").equals(REALIZED))
                .toList();
        Connections connections = new Connections(calls, config.switches());
        return new HostView(
                config.address().getAuthority(),
                Capacity.fullName(computer).toLowerCase(Locale.ROOT),
                isInDomain ? computer.text("Domain").orElse("").toLowerCase(Locale.ROOT) : "",
                one("Win32_OperatingSystem").text("Version").orElse(""),
                one("Win32_Processor").text("Manufacturer").orElse(""),
                settings,
                differences,
                listeners,
                listeners.stream().filter(isReachable).toList(),
                connections.names(),
                usedSwitches(connections, vms),
                versions(vms),
                clockAhead(clock),
                hasCredentialGuard(),
                !isInDomain && new ClusterService(calls).isRunning(),
                Stream.concat(config.folders().stream(), shares.stream())
                        .distinct()
                        .map(this::trouble)
                        .flatMap(Optional::stream)
                        .toList(),
                startingVms);
    }

    List<String> shares() {
        return calls.list("the settings of VMs", VMS).stream()
                .flatMap(each -> Shares.of(each.text("ConfigurationDataRoot").orElse("") + "\\").stream())
                .distinct()
                .toList();
    }

    private CimInstance one(String type) {
        return calls.list(type, CimQuery.all(CimNamespace.CIMV2.cimClass(type))).stream()
                .findFirst()
                .orElseThrow(() -> ErrorCodes.exception("cannot read " + type, HypervProblem.NOT_FOUND, ""));
    }

    private static Map<String, String> versions(List<CimInstance> vms) {
        Map<String, String> versions = new HashMap<>();
        for (CimInstance each : vms) {
            each.text("Version")
                    .filter(version -> !version.isEmpty())
                    .ifPresent(version -> versions.put(each.text("ElementName").orElse(""), version));
        }
        return versions;
    }

    /** Returns the names of the switches in use, ignoring checkpoints, planned VMs and disconnected NICs. */
    private static Set<String> usedSwitches(Connections connections, List<CimInstance> vms) {
        Set<String> used = new HashSet<>(connections.ofAll(vms.stream()
                .map(each -> Inventory.guidOf(each.text("InstanceID").orElse("")))
                .collect(Collectors.toSet())));
        used.remove("");
        return used;
    }

    /** Returns the host's clock offset from the midpoint of the request. */
    private Duration clockAhead(Clock clock) {
        Instant asked = clock.instant();
        Optional<Instant> told = one("Win32_OperatingSystem").instant("LocalDateTime");
        Duration took = Duration.between(asked, clock.instant());
        return told.map(each -> Duration.between(asked.plus(took.dividedBy(2)), each))
                .orElse(Duration.ZERO);
    }

    private Optional<Boolean> hasCredentialGuard() {
        try {
            return calls.listOrThrow(CimQuery.all(DEVICE_GUARD.cimClass("Win32_DeviceGuard"))).stream()
                    .findFirst()
                    .map(each -> each.uint16s("SecurityServicesRunning").contains(CREDENTIAL_GUARD));
        } catch (CimException e) {
            return Optional.empty(); // Older hosts lack this namespace, so the answer is unknown.
        }
    }

    /**
     * Tests whether the host can reach a folder by having it import a nonexistent definition. The host's own service
     * accesses the folder, as it would in a failover, and the error code shows whether it got as far as the file.
     * Nothing is registered.
     */
    private Optional<String> trouble(String folder) {
        HostVerdict verdict;
        try {
            verdict = HostVerdict.of(
                    calls,
                    "cannot look into the folder " + folder,
                    CimInvocation.of(HostCalls.management(), "ImportSystemDefinition")
                            .text("SystemDefinitionFile", folder + "\\" + NOBODY)
                            .text("SnapshotFolder", folder)
                            .bool("GenerateNewSystemIdentifier", false)
                            .build(),
                    STEP);
        } catch (HypervisorException e) {
            return Optional.of("folder " + folder + ": " + e.getMessage());
        }
        if (verdict.failure().isEmpty()) {
            return Optional.of("folder " + folder + ": it holds " + NOBODY + ", which should not be there");
        }
        HypervisorException failure = verdict.failure().get();
        boolean isFileMissing = failure.kind() == Kind.STORAGE_UNREACHABLE
                && verdict.words().toLowerCase(Locale.ROOT).contains(NO_FILE);
        return isFileMissing ? Optional.empty() : Optional.of("folder " + folder + ": " + failure.getMessage());
    }
}
