package io.drover.hyperv.guests;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimProperties;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ScratchNames;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lists all VMs on the host in one poll. GetSummaryInformation returns everything in one response. If that exceeds the
 * host's size limit (about 80 VMs with WinRM's defaults), the same objects are queried instead, in batches and with
 * only the requested properties. A host without those objects is queried for its computer systems, which lack
 * heartbeat, uptime, load and dynamic memory.
 */
public final class Inventory {
    private static final Pattern GUID = Pattern.compile("[0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}");

    /**
     * Name, ElementName, processors, state, load, memory, heartbeat, uptime, health, operational status, memory available,
     * replication mode and state.
     */
    private static final List<Integer> ASKED = List.of(0, 1, 4, 100, 101, 103, 104, 105, 109, 110, 112, 114, 115);

    private static final CimQuery SUMMARIES = CimQuery.of(
                    CimNamespace.VIRTUALIZATION,
                    "SELECT"
                            + " Name,ElementName,NumberOfProcessors,EnabledState,OtherEnabledState,ProcessorLoad,MemoryUsage,"
                            + "MemoryAvailable,Heartbeat,UpTime,HealthState,OperationalStatus,ReplicationMode,ReplicationState"
                            + " FROM Msvm_SummaryInformation")
            .withBatch(200); // About 500 bytes each, so even long names stay below the smallest limit, 150 KB.

    private static final CimQuery COMPUTERS = CimQuery.of(
                    CimNamespace.VIRTUALIZATION,
                    "SELECT"
                            + " Name,ElementName,EnabledState,OtherEnabledState,HealthState,OperationalStatus,ReplicationMode,ReplicationState"
                            + " FROM Msvm_ComputerSystem")
            .withBatch(200);

    private static final CimQuery SERVICE = CimQuery.all(HostCalls.management().cimClass());

    private static final Set<CimException.Kind> NO_SUCH_CLASS = EnumSet.of(
            CimException.Kind.NOT_FOUND, CimException.Kind.INVALID_NAMESPACE, CimException.Kind.SCHEMA_VALIDATION);

    /**
     * Failures of GetSummaryInformation that a query may avoid. They may be temporary, so each poll tries it again.
     */
    private static final Set<CimException.Kind> MAY_ANSWER_A_QUERY = EnumSet.of(
            CimException.Kind.QUOTA_LIMIT,
            CimException.Kind.INTERNAL_ERROR,
            CimException.Kind.NOT_FOUND,
            CimException.Kind.SCHEMA_VALIDATION,
            CimException.Kind.INVALID_SELECTORS,
            CimException.Kind.PROTOCOL);

    private static final String WHAT = "cannot list the VMs of the host";
    private static final int MEBI = 20;

    private final HostCalls calls;
    private final Map<String, Long> memoryByGuid = new ConcurrentHashMap<>();

    /** Cluster names by identifier, for VMs that may have been renamed on the host. */
    private final Map<String, VmId> names = new ConcurrentHashMap<>();

    /** Identifiers of the VMs present at the last poll. */
    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    /** Identifiers of the VMs that were paused when last read. */
    private final Set<String> paused = ConcurrentHashMap.newKeySet();

    private volatile Way way = Way.CALL;
    private volatile boolean isQueryProven;
    private volatile boolean wasEmpty;

    /** How the host is queried. Once a method proves unusable, the next is used from then on. */
    private enum Way {
        CALL,
        SUMMARIES,
        COMPUTERS
    }

    public Inventory(HostCalls calls) {
        this.calls = calls;
    }

    /** Reports the VM under this name from now on, whatever its name on the host. */
    public void isKnownAs(String guid, VmId name) {
        names.put(guid, name);
    }

    /** Reports the VM under its name on the host, unless it is already known by the given name. */
    public void mayBeCalled(String guid, VmId name) {
        names.computeIfPresent(guid, (_, known) -> known.equals(name) ? known : null);
    }

    /** Returns whether the text is a VM identifier. The host's own name is not. */
    public static boolean isGuid(String text) {
        return GUID.matcher(text).matches();
    }

    /**
     * Extracts the upper-case VM identifier from a settings ID (Microsoft:VM) or a resource ID (Microsoft:VM\DEVICE).
     */
    public static String guidOf(String instanceId) {
        String rest = instanceId.substring(instanceId.indexOf(':') + 1);
        int end = rest.indexOf('\\');
        return (end < 0 ? rest : rest.substring(0, end)).toUpperCase(Locale.ROOT);
    }

    /**
     * Returns all VMs. A VM seen earlier is dropped only if the list of computer systems also omits it and includes the
     * host.
     *
     * @throws HypervisorException if the set of VMs cannot be determined
     */
    public List<SystemFacts> systems() {
        if (way == Way.COMPUTERS) {
            return byComputers(computers());
        }
        Supplier<List<CimInstance>> computers = ifEmptyAhead(this::computers);
        List<SystemFacts> listed = summaries();
        Set<String> ids = listed.stream().map(SystemFacts::guid).collect(Collectors.toSet());
        boolean isComplete = !ids.isEmpty() && ids.containsAll(seen);
        seen.addAll(ids);
        List<SystemFacts> all = isComplete ? listed : completed(listed, ids, computers.get());
        wasEmpty = all.isEmpty();
        return all;
    }

    /** Returns {@link #systems} without the test VM of a rolling update. */
    public List<SystemFacts> reported() {
        return systems().stream()
                .filter(vm -> !ScratchNames.isOfUpdate(vm.name()))
                .toList();
    }

    /** It takes three reads to be sure that a host has no VMs. Those of a host that had none run side by side. */
    private <T> Supplier<T> ifEmptyAhead(Supplier<T> read) {
        return wasEmpty ? ReadAhead.of(read) : read;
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

    /** Adds VMs listed only among the computer systems and forgets those that are gone. */
    private List<SystemFacts> completed(List<SystemFacts> listed, Set<String> ids, List<CimInstance> computers) {
        List<SystemFacts> all = new ArrayList<>(listed);
        byComputers(computers).stream()
                .filter(each -> !ids.contains(each.guid()))
                .forEach(all::add);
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
            return byQuery();
        }
        List<CimInstance> rows = result.embedded("SummaryInformation");
        rows.stream().findFirst().ifPresent(calls.features()::checkProperties);
        boolean isOther =
                rows.stream().anyMatch(row -> row.uint16("EnabledState").orElse(0) == SystemState.OTHER);
        // This response does not include OtherEnabledState. Both values are read again, as the state may have changed.
        Map<String, CimInstance> states = new HashMap<>();
        if (isOther) {
            computers().forEach(row -> states.put(nameOf(row), row));
        }
        return summarised(rows, row -> states.getOrDefault(nameOf(row), row));
    }

    /** Converts summaries. Returns nothing if any lacks a name, so that the computer systems are used. */
    private List<SystemFacts> summarised(List<CimInstance> rows, Function<CimInstance, CimInstance> state) {
        List<SystemFacts> all = new ArrayList<>();
        rows.forEach(row -> add(all, row, memoryUsed(row), state.apply(row)));
        return rows.stream().map(Inventory::nameOf).anyMatch(String::isBlank) ? List.of() : all;
    }

    private static String nameOf(CimProperties row) {
        return row.text("Name").orElse("").toUpperCase(Locale.ROOT);
    }

    private static long memoryUsed(CimProperties row) {
        return row.count("MemoryUsage").orElse(0) << MEBI;
    }

    private List<SystemFacts> byQuery() {
        try {
            List<SystemFacts> all = summarised(calls.listOrThrow(SUMMARIES), Function.identity());
            isQueryProven |= !all.isEmpty();
            return all;
        } catch (CimException e) {
            if (NO_SUCH_CLASS.contains(e.kind())) {
                return List.of();
            }
            throw ErrorCodes.exception(WHAT, e);
        }
    }

    private List<SystemFacts> byComputers(List<CimInstance> computers) {
        List<SystemFacts> all = new ArrayList<>();
        computers.forEach(row -> addSystem(all, row));
        if (!all.stream().allMatch(each -> memoryByGuid.containsKey(each.guid()))) {
            readMemory();
            all.replaceAll(each -> each.withMemory(memoryByGuid.getOrDefault(each.guid(), 0L)));
        }
        return all;
    }

    /**
     * Lists the computer systems, including the host itself. The vmms service provides both; if it has stopped, VMs
     * keep running but queries find neither.
     */
    private List<CimInstance> computers() {
        Supplier<List<CimInstance>> service = ifEmptyAhead(() -> calls.list("the management service", SERVICE));
        List<CimInstance> rows = calls.list("the VMs of the host", COMPUTERS);
        Set<String> names = rows.stream().map(Inventory::nameOf).collect(Collectors.toSet());
        boolean isHostThere = names.stream().anyMatch(name -> !name.isBlank() && !isGuid(name));
        if (!isHostThere || names.contains("")) {
            throw new HypervisorException(
                    Kind.UNREACHABLE,
                    WHAT + ": the host does not list itself either, so its service vmms has probably stopped; its"
                            + " VMs may still be running",
                    "start the service on the host: Start-Service vmms");
        }
        // An account without rights in Hyper-V gets no error: it sees the host alone.
        if (names.stream().noneMatch(Inventory::isGuid) && service.get().isEmpty()) {
            throw new HypervisorException(
                    Kind.UNREACHABLE,
                    WHAT
                            + ": the host lists neither VMs nor its management service, so the account probably lacks"
                            + " rights; its VMs may still be running",
                    "add the agent's account to the host's group Administrators");
        }
        return rows;
    }

    private void addSystem(List<SystemFacts> all, CimInstance row) {
        long memory = memoryByGuid.getOrDefault(nameOf(row), 0L);
        add(all, row, memory, row);
    }

    /**
     * Lists what {@link #one} reads, for all VMs by identifier, in the cheapest way that the host has.
     *
     * @throws HypervisorException if the set of VMs cannot be determined
     */
    Map<String, SystemFacts> states() {
        List<SystemFacts> found = new ArrayList<>();
        computers().forEach(row -> addSystem(found, row));
        return found.stream().collect(Collectors.toMap(SystemFacts::guid, each -> each, (first, second) -> second));
    }

    /**
     * Reads one VM's computer system by identifier, regardless of other VMs.
     *
     * @return empty if the host lists itself but not this VM
     * @throws HypervisorException if the VM's presence cannot be determined
     */
    public Optional<SystemFacts> one(String guid) {
        List<SystemFacts> found = new ArrayList<>();
        calls.get("a VM", HostCalls.vm(guid))
                .ifPresentOrElse(row -> addSystem(found, row), () -> computers().forEach(row -> addSystem(found, row)));
        return found.stream().filter(each -> each.guid().equalsIgnoreCase(guid)).findFirst();
    }

    /**
     * Returns whether the host surely lacks a VM, without listing the others. A host that hides its VMs hides its
     * management service too.
     */
    public boolean lacks(String guid) {
        Supplier<List<CimInstance>> service = ReadAhead.of(() -> calls.listIfKnown("the management service", SERVICE));
        return calls.get("a VM", HostCalls.vm(guid)).isEmpty() && !service.get().isEmpty();
    }

    /** Has a resized VM's configured memory read again. */
    public void forgetMemory(String guid) {
        memoryByGuid.remove(guid);
    }

    /** Reads each VM's configured memory once. This equals its usage unless memory is dynamic. */
    private void readMemory() {
        for (CimInstance row :
                calls.list("the memory of VMs", CimQuery.all(HostCalls.type("Msvm_MemorySettingData")))) {
            String guid = guidOf(row.text("InstanceID").orElse(""));
            if (isGuid(guid)) {
                memoryByGuid.put(guid, row.uint64("VirtualQuantity").orElse(0) << MEBI);
            }
        }
    }

    private void add(List<SystemFacts> all, CimProperties row, long memory, CimProperties state) {
        String guid = nameOf(row);
        if (!seen.contains(guid) && !isGuid(guid)) {
            return;
        }
        int enabledState = state.uint16("EnabledState").orElse(0);
        String word = state.text("OtherEnabledState").orElse("");
        String name = row.text("ElementName").orElse("");
        all.add(new SystemFacts(
                guid,
                Objects.requireNonNullElseGet(names.get(guid), () -> VmId.of(name)),
                name,
                enabledState,
                word,
                trackPaused(guid, enabledState, word),
                memory,
                row.sint64("MemoryAvailable"),
                row.uint16s("OperationalStatus"),
                row.uint16("HealthState").orElse(0),
                row.uint16("Heartbeat").orElse(0),
                row.uint16("ProcessorLoad").orElse(0),
                row.uint16("NumberOfProcessors").orElse(1),
                ReplicationCodes.role(row, SystemState.of(enabledState, word)),
                row.count("UpTime")));
    }

    /** The host does not say whether a VM that it is saving or turning off was paused, so that is remembered here. */
    private boolean trackPaused(String guid, int enabledState, String word) {
        if (SystemState.isLeavingMemory(enabledState, word)) {
            return paused.contains(guid);
        }
        boolean isPaused = SystemState.of(enabledState, word) == GuestState.PAUSED;
        if (isPaused) {
            paused.add(guid);
        } else {
            paused.remove(guid);
        }
        return isPaused;
    }

    /** Finds a VM by identifier if one is given, otherwise by name. */
    public static Optional<SystemFacts> find(List<SystemFacts> all, VmId vm, String guid) {
        List<SystemFacts> found = all.stream()
                .filter(each ->
                        guid.isEmpty() ? each.vm().equals(vm) : each.guid().equalsIgnoreCase(guid))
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
