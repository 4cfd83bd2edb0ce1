package io.drover.hypervisor.hyperv;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.wsman.CimException;
import io.drover.wsman.CimInstance;
import io.drover.wsman.CimInvocation;
import io.drover.wsman.CimNamespace;
import io.drover.wsman.CimProperties;
import io.drover.wsman.CimQuery;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * All VMs of the host by one look. GetSummaryInformation says all of it in one answer; where that answer is larger than the
 * host lets one be (some eighty VMs with WinRM's defaults), a query for the same objects takes its place, of which the
 * answers come in parts and hold nothing but what was asked for. A host that has no such objects is asked for its systems,
 * which know neither heartbeat, nor load, nor dynamic memory.
 */
final class Inventory {
    private static final Pattern GUID = Pattern.compile("[0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}");

    /** Name, ElementName, processors, state, load, memory, heartbeat, health, operational status, memory available. */
    private static final List<Integer> ASKED = List.of(0, 1, 4, 100, 101, 103, 104, 109, 110, 112);

    private static final CimQuery SUMMARIES = CimQuery.of(
                    CimNamespace.VIRTUALIZATION,
                    "SELECT Name,ElementName,NumberOfProcessors,EnabledState,OtherEnabledState,ProcessorLoad,MemoryUsage,"
                            + "MemoryAvailable,Heartbeat,HealthState,OperationalStatus FROM Msvm_SummaryInformation")
            .withBatch(200); // Some 450 bytes each: with long names too they stay below the smallest limit, 150 KB.

    private static final CimQuery COMPUTERS = CimQuery.of(
                    CimNamespace.VIRTUALIZATION,
                    "SELECT Name,ElementName,EnabledState,OtherEnabledState,HealthState,OperationalStatus"
                            + " FROM Msvm_ComputerSystem")
            .withBatch(200);

    private static final Set<CimException.Kind> NO_SUCH_CLASS = EnumSet.of(
            CimException.Kind.NOT_FOUND, CimException.Kind.INVALID_NAMESPACE, CimException.Kind.SCHEMA_VALIDATION);

    /**
     * What else hosts may say of an answer that is too large: not documented. It may mean something else the next time. So may
     * that there is no service to call.
     */
    private static final Set<CimException.Kind> MAY_ANSWER_A_QUERY =
            EnumSet.of(CimException.Kind.QUOTA_LIMIT, CimException.Kind.INTERNAL_ERROR, CimException.Kind.NOT_FOUND);

    private static final String WHAT = "cannot list the VMs of the host";
    private static final int MEBI = 20;

    private final HostCalls calls;
    private final Map<String, Long> memoryByGuid = new ConcurrentHashMap<>();

    /** By identifier: names in the cluster of VMs that people may call otherwise. */
    private final Map<String, String> names = new ConcurrentHashMap<>();

    /** Identifiers of the VMs that were here at the last look. */
    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    private volatile Way way = Way.CALL;
    private volatile boolean isQueryProven;

    /** How the host is asked; once one has turned out not to work there, the next one is kept to. */
    private enum Way {
        CALL,
        SUMMARIES,
        COMPUTERS
    }

    Inventory(HostCalls calls) {
        this.calls = calls;
    }

    /** A VM is told of by this name from now on, whatever people call it on its host. */
    void isKnownAs(String guid, String name) {
        names.put(guid, name);
    }

    /** A VM is told of by the name that it has on its host, unless that other one is what it is known as. */
    void mayBeCalled(String guid, String name) {
        names.computeIfPresent(guid, (unused, known) -> known.equals(name) ? known : null);
    }

    /** Whether a text is the identifier of a VM; the host's own name is none. */
    static boolean isGuid(String text) {
        return GUID.matcher(text).matches();
    }

    /** The identifier of a VM, in capitals, in that of its settings, Microsoft:VM, or of a resource of it, Microsoft:VM\DEVICE. */
    static String guidOf(String instanceId) {
        String rest = instanceId.substring(instanceId.indexOf(':') + 1);
        int end = rest.indexOf('\\');
        return (end < 0 ? rest : rest.substring(0, end)).toUpperCase(Locale.ROOT);
    }

    /**
     * All VMs. One that was seen before is missing only if the host's systems leave it out too, and the host is among them.
     *
     * @throws HypervisorException if nobody can say which VMs are here
     */
    List<SystemFacts> systems() {
        if (way == Way.COMPUTERS) {
            return byComputers();
        }
        List<SystemFacts> listed = summaries();
        Set<String> ids = listed.stream().map(SystemFacts::guid).collect(Collectors.toSet());
        boolean isComplete = !ids.isEmpty() && ids.containsAll(seen);
        seen.addAll(ids);
        return isComplete ? listed : completed(listed, ids);
    }

    private List<SystemFacts> summaries() {
        if (way == Way.CALL) {
            try {
                return bySummary();
            } catch (CimException e) {
                if (e.kind() == CimException.Kind.ENCODING_LIMIT) {
                    way = Way.SUMMARIES;
                } else if (!MAY_ANSWER_A_QUERY.contains(e.kind())) {
                    throw ErrorCodes.exception(WHAT, e);
                }
            }
        }
        return byQuery();
    }

    /** With what only the host's systems know of; what has gone is forgotten. */
    private List<SystemFacts> completed(List<SystemFacts> listed, Set<String> ids) {
        List<SystemFacts> all = new ArrayList<>(listed);
        byComputers().stream().filter(each -> !ids.contains(each.guid())).forEach(all::add);
        seen.retainAll(all.stream().map(SystemFacts::guid).collect(Collectors.toSet()));
        if (listed.isEmpty() && !all.isEmpty() && way == Way.SUMMARIES && !isQueryProven) {
            way = Way.COMPUTERS;
        }
        return all;
    }

    private List<SystemFacts> bySummary() {
        var result = calls.callOrThrow(CimInvocation.of(HostCalls.management(), "GetSummaryInformation")
                .numbers("RequestedInformation", ASKED)
                .build());
        if (result.returnValue() != HostCalls.DONE) {
            throw ErrorCodes.exception(WHAT, result);
        }
        List<CimInstance> rows = result.embedded("SummaryInformation");
        boolean isOther =
                rows.stream().anyMatch(row -> row.uint16("EnabledState").orElse(0) == SystemState.OTHER);
        // The word behind "other" is not in this answer.
        Map<String, String> words = isOther ? words() : Map.of();
        return summarised(rows, row -> words.getOrDefault(nameOf(row), ""));
    }

    /** What summaries say; nothing if one does not say whose it is, for then the host's systems have to. */
    private List<SystemFacts> summarised(List<CimInstance> rows, Function<CimInstance, String> word) {
        List<SystemFacts> all = new ArrayList<>();
        rows.forEach(row -> add(all, row, memoryUsed(row), word.apply(row)));
        return rows.stream().map(Inventory::nameOf).anyMatch(String::isBlank) ? List.of() : all;
    }

    private static String nameOf(CimProperties row) {
        return row.text("Name").orElse("").toUpperCase(Locale.ROOT);
    }

    private static long memoryUsed(CimProperties row) {
        return row.count("MemoryUsage").orElse(0) << MEBI;
    }

    private Map<String, String> words() {
        Map<String, String> words = new HashMap<>();
        for (CimInstance row : computers()) {
            words.put(nameOf(row), row.text("OtherEnabledState").orElse(""));
        }
        return words;
    }

    private List<SystemFacts> byQuery() {
        try {
            List<SystemFacts> all = summarised(
                    calls.listOrThrow(SUMMARIES),
                    row -> row.text("OtherEnabledState").orElse(""));
            isQueryProven |= !all.isEmpty();
            return all;
        } catch (CimException e) {
            if (NO_SUCH_CLASS.contains(e.kind())) {
                return List.of();
            }
            throw ErrorCodes.exception(WHAT, e);
        }
    }

    private List<SystemFacts> byComputers() {
        List<SystemFacts> all = new ArrayList<>();
        computers().forEach(row -> addSystem(all, row));
        if (!all.stream().allMatch(each -> memoryByGuid.containsKey(each.guid()))) {
            readMemory();
            all.replaceAll(each -> each.withMemory(memoryByGuid.getOrDefault(each.guid(), 0L)));
        }
        return all;
    }

    /**
     * The host's systems, itself among them. Both come from its service vmms: when that has ended, VMs run on, and queries
     * find neither.
     */
    private List<CimInstance> computers() {
        List<CimInstance> rows = calls.list("the VMs of the host", COMPUTERS);
        Set<String> names = rows.stream().map(Inventory::nameOf).collect(Collectors.toSet());
        boolean isHostThere = names.stream().anyMatch(name -> !name.isBlank() && !isGuid(name));
        if (!isHostThere || names.contains("")) {
            throw new HypervisorException(
                    Kind.UNREACHABLE,
                    WHAT + ": it does not find itself either, as when its service vmms has ended; its VMs may run on",
                    "start the service on the host: Start-Service vmms");
        }
        return rows;
    }

    private void addSystem(List<SystemFacts> all, CimInstance row) {
        long memory = memoryByGuid.getOrDefault(nameOf(row), 0L);
        add(all, row, memory, row.text("OtherEnabledState").orElse(""));
    }

    /** As much of each VM as its system knows, by identifier. */
    Map<String, SystemFacts> byIdentifier() {
        List<SystemFacts> all = new ArrayList<>();
        computers().forEach(row -> addSystem(all, row));
        return all.stream().collect(Collectors.toMap(SystemFacts::guid, Function.identity()));
    }

    /**
     * One VM by its identifier, whatever else the host has: for those who wait for its state, all at once when a lease ends.
     * As much of it as its system knows.
     *
     * @return empty if the host knows itself and not this VM
     * @throws HypervisorException if nobody can say whether it is here
     */
    Optional<SystemFacts> one(String guid) {
        List<SystemFacts> found = new ArrayList<>();
        calls.get("a VM", HostCalls.vm(guid))
                .ifPresentOrElse(row -> addSystem(found, row), () -> computers().forEach(row -> addSystem(found, row)));
        return found.stream().filter(each -> each.guid().equalsIgnoreCase(guid)).findFirst();
    }

    /** What VMs are set to, once for each: it is what they hold unless their memory is dynamic. */
    private void readMemory() {
        for (CimInstance row :
                calls.list("the memory of VMs", CimQuery.all(HostCalls.type("Msvm_MemorySettingData")))) {
            String guid = guidOf(row.text("InstanceID").orElse(""));
            if (isGuid(guid)) {
                memoryByGuid.put(guid, row.uint64("VirtualQuantity").orElse(0) << MEBI);
            }
        }
    }

    private void add(List<SystemFacts> all, CimProperties row, long memory, String word) {
        String guid = nameOf(row);
        if (!isGuid(guid)) {
            return;
        }
        all.add(new SystemFacts(
                guid,
                names.getOrDefault(
                        guid.toUpperCase(Locale.ROOT), row.text("ElementName").orElse("")),
                row.uint16("EnabledState").orElse(0),
                word,
                memory,
                row.sint64("MemoryAvailable"),
                row.uint16s("OperationalStatus"),
                row.uint16("HealthState").orElse(0),
                row.uint16("Heartbeat").orElse(0),
                row.uint16("ProcessorLoad").orElse(0),
                row.uint16("NumberOfProcessors").orElse(1)));
    }

    /** The VM of a name, or of an identifier where one is given. */
    static Optional<SystemFacts> find(List<SystemFacts> all, VmId vm, String guid) {
        List<SystemFacts> found = all.stream()
                .filter(each -> guid.isEmpty()
                        ? each.name().equals(vm.value())
                        : each.guid().equalsIgnoreCase(guid))
                .toList();
        if (found.size() > 1) {
            throw ErrorCodes.exception(
                    "VM '" + vm + "' is not unique on this host",
                    HypervProblem.ALREADY_THERE,
                    found.size() + " VMs have this name");
        }
        return found.stream().findFirst();
    }
}
