package io.drover.hyperv.host;

import io.drover.hyperv.calls.HealthStates;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostFinding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks the host's virtual switches. A switch has failed only if it reports a documented failure or none of its
 * adapters has a link; its VMs are looked up only then. Windows clustering similarly moves VMs off a host that has lost
 * a protected network.
 */
public final class SwitchHealth {
    private static final int OK = 2;

    private static final CimQuery SWITCHES = CimQuery.of(
                    CimNamespace.VIRTUALIZATION,
                    "SELECT Name,ElementName,HealthState,OperationalStatus FROM Msvm_VirtualEthernetSwitch")
            .withBatch(200);

    private static final CimQuery CONNECTIONS = CimQuery.of(
                    CimNamespace.VIRTUALIZATION,
                    "SELECT InstanceID,HostResource FROM Msvm_EthernetPortAllocationSettingData")
            .withBatch(200);

    private final HostCalls calls;
    private final Inventory inventory;
    private final Supplier<Set<String>> roles;

    /**
     * IDs of switches that failed while clustered VMs used them. They count as in use until they recover; otherwise the
     * node would turn healthy when its last VM left and get the VMs back.
     */
    private final Set<String> missed = new HashSet<>();

    /** Takes what asks for the GUIDs of the VMs that are roles of a Windows cluster. They count as clustered. */
    public SwitchHealth(HostCalls calls, Inventory inventory, Supplier<Set<String>> roles) {
        this.roles = roles;
        this.calls = calls;
        this.inventory = inventory;
    }

    /** Reports switch problems. A failure is critical if clustered VMs need the switch. */
    public synchronized List<HostFinding> poll(Predicate<SystemFacts> clustered) {
        List<HostFinding> findings = new ArrayList<>();
        Uplinks uplinks = uplinks(findings);
        List<Switch> unhealthy = calls.list("the switches of the host", SWITCHES).stream()
                .map(row -> Switch.of(row, uplinks))
                .filter(Switch::isIll)
                .toList();
        missed.retainAll(
                unhealthy.stream().filter(Switch::isFailed).map(Switch::id).collect(Collectors.toSet()));
        if (unhealthy.isEmpty()) {
            return findings;
        }
        Set<String> ofWindows = roles.get();
        Map<String, Set<String>> users = users(clustered.or(system -> ofWindows.contains(system.guid())));
        for (Switch each : unhealthy) {
            Set<String> vms = users.entrySet().stream()
                    .filter(entry -> entry.getKey().contains(each.id()))
                    .flatMap(entry -> entry.getValue().stream())
                    .collect(Collectors.toCollection(TreeSet::new));
            findings.add(finding(each, vms));
        }
        return findings;
    }

    /** If the adapters cannot be read, failed switches must still be reported. */
    private Uplinks uplinks(List<HostFinding> findings) {
        try {
            return Uplinks.read(calls);
        } catch (HypervisorException | CimException e) {
            findings.add(new HostFinding(
                    HealthLevel.WARNING,
                    "it is not known whether network adapters have a link: " + e.getMessage(),
                    true));
            return Uplinks.unknown(calls);
        }
    }

    private HostFinding finding(Switch which, Set<String> vms) {
        if (which.isFailed() && !vms.isEmpty()) {
            missed.add(which.id());
        }
        boolean isNeeded = missed.contains(which.id());
        String users = vms.isEmpty()
                ? isNeeded ? "; the VMs that used it have left" : "; no VM of the cluster here uses it"
                : "; VMs that use it: " + String.join(", ", vms);
        return new HostFinding(isNeeded ? HealthLevel.CRITICAL : HealthLevel.WARNING, which.text() + users);
    }

    /** Returns the names of this host's clustered VMs by the path of their switch. */
    private Map<String, Set<String>> users(Predicate<SystemFacts> clustered) {
        Map<String, String> names = inventory.systems().stream()
                .filter(clustered)
                .collect(Collectors.toMap(SystemFacts::guid, SystemFacts::name));
        Map<String, Set<String>> users = new TreeMap<>();
        for (CimInstance row : calls.list("the connections of VMs", CONNECTIONS)) {
            String vm =
                    names.getOrDefault(Inventory.guidOf(row.text("InstanceID").orElse("")), "");
            if (!vm.isEmpty()) {
                row.texts("HostResource")
                        .forEach(path -> users.computeIfAbsent(path.toUpperCase(Locale.ROOT), _ -> new TreeSet<>())
                                .add(vm));
            }
        }
        return users;
    }

    /**
     * A virtual switch.
     *
     * @param id its identifier in upper case
     * @param name its display name
     * @param health HealthState: 5 OK, 20 and 25 failed
     * @param status the first OperationalStatus: 2 OK; other values are undocumented for switches
     * @param loss its adapters without a link
     */
    private record Switch(String id, String name, int health, int status, Uplinks.Loss loss) {
        static Switch of(CimInstance row, Uplinks uplinks) {
            String id = row.requiredText("Name").toUpperCase(Locale.ROOT);
            return new Switch(
                    id,
                    row.text("ElementName").orElse(""),
                    row.uint16("HealthState").orElse(0),
                    row.uint16s("OperationalStatus").stream().findFirst().orElse(OK),
                    uplinks.lossOf(id));
        }

        boolean isFailed() {
            return HealthStates.isFailure(health) || loss.isLost();
        }

        boolean isIll() {
            return isFailed()
                    || HealthStates.isDoubtful(health)
                    || status != OK
                    || !loss.adapters().isEmpty();
        }

        String text() {
            if (!HealthStates.isFailure(health) && !loss.adapters().isEmpty()) {
                return "switch '" + name + "' has " + (loss.isLost() ? "lost its network" : "another network adapter")
                        + ": no link at " + String.join(", ", loss.adapters());
            }
            String figures = " (HealthState " + health + ", OperationalStatus " + status + ")";
            return "switch '" + name + "' " + (isFailed() ? "has failed" : "is unhealthy") + figures;
        }
    }
}
