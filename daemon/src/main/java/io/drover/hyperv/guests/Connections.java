package io.drover.hyperv.guests;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.MoveSettings;
import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.calls.SharedRead;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Connects the network adapters of planned VMs from another host to this host's switches. */
public final class Connections {
    private static final Duration STEP = Duration.ofMinutes(2);
    private static final int CONNECTED = 2;
    private static final int DISCONNECTED = 3;
    public static final String CONNECTION = "Msvm_EthernetPortAllocationSettingData";

    private final HostCalls calls;
    private final Map<String, String> switches;
    private final Supplier<Map<String, CimReference>> recentSwitches;

    /**
     * Creates the connections for one host.
     *
     * @param switches maps switch names that do not exist here to their local replacements
     */
    public Connections(HostCalls calls, Map<String, String> switches) {
        this.calls = calls;
        this.recentSwitches = new SharedRead<>(this::switchesHere, calls.timer()::nanos);
        this.switches = Map.copyOf(switches);
    }

    /** Returns the switch names for which an incoming VM finds a switch here. */
    public Set<String> names() {
        Set<String> here = switchesHere().keySet();
        Set<String> names = new TreeSet<>(here);
        switches.forEach((there, own) -> {
            if (here.contains(own)) {
                names.add(there);
            }
        });
        return names;
    }

    /** Returns the switches that a specification needs and this host cannot provide. */
    public Set<String> missing(VmSpec vm) {
        Set<String> missing = new TreeSet<>(vm.networks());
        if (!missing.isEmpty()) {
            missing.removeAll(names());
        }
        return missing;
    }

    /** Returns the names of a local VM's switches. A switch whose name is not known yields an empty name. */
    public Set<String> of(String guid) {
        return switchesOf(connected(guid));
    }

    /** Returns the switch names of several VMs, given as upper-case GUIDs, reading all connections at once. */
    public Set<String> ofAll(Set<String> guids) {
        return switchesOf(calls.list("the connections of VMs", CimQuery.all(HostCalls.type(CONNECTION))).stream()
                .filter(Connections::isConnected)
                .filter(each ->
                        guids.contains(Inventory.guidOf(each.text("InstanceID").orElse(""))))
                .toList());
    }

    /** Returns the names of the switches of every VM that has any, by its GUID. */
    public Map<String, Set<String>> byVm() {
        Map<String, CimReference> known = switchesHere();
        Map<String, Set<String>> names = new HashMap<>();
        AllSettings.byVm(calls, CONNECTION, "EnabledState,HostResource,LastKnownSwitchName", "")
                .forEach((guid, rows) -> {
                    Set<String> own = switchesOf(
                            rows.stream().filter(Connections::isConnected).toList(), known);
                    own.remove("");
                    names.put(guid, own);
                });
        return names;
    }

    private Set<String> switchesOf(List<CimInstance> connections) {
        return switchesOf(connections, switchesHere());
    }

    /** Returns the name of each connection's switch, or its last known name if the switch is gone. */
    private static Set<String> switchesOf(List<CimInstance> connections, Map<String, CimReference> known) {
        Set<String> names = new TreeSet<>();
        for (CimInstance each : connections) {
            names.add(known.entrySet().stream()
                    .filter(entry -> leadsTo(each, entry.getValue()))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .or(() -> each.text("LastKnownSwitchName"))
                    .orElse(""));
        }
        return names;
    }

    private List<CimInstance> connected(String guid) {
        return calls.settings(CONNECTION, guid).stream()
                .filter(Connections::isConnected)
                .toList();
    }

    private static boolean isConnected(CimInstance connection) {
        // A restored backup can leave a connection enabled although it names no switch.
        boolean namesSwitch = Stream.concat(
                        connection.texts("HostResource").stream(), connection.text("LastKnownSwitchName").stream())
                .anyMatch(name -> !name.isEmpty());
        return namesSwitch && connection.uint16("EnabledState").orElse(CONNECTED) == CONNECTED;
    }

    /**
     * Reconnects a planned VM's adapters that are not connected to a local switch.
     *
     * @throws HypervisorException if no switch is known for one of them, in which case nothing changes
     */
    void mend(VmId vm, String guid) {
        mending(vm, guid).run();
    }

    /** Begins the reads of {@link #mend}, and returns the rest of it. */
    Runnable mending(VmId vm, String guid) {
        Supplier<Map<String, CimReference>> known = ReadAhead.of(recentSwitches);
        Supplier<List<CimInstance>> connections = ReadAhead.of(() -> connected(guid));
        return () -> reconnect(vm, guid, switchesFor(connections.get(), known.get()), connections.get());
    }

    /** Only a new listing shows that a switch is missing, because somebody may just have added it. */
    private Map<String, CimReference> switchesFor(List<CimInstance> connections, Map<String, CimReference> recent) {
        boolean lacksOne = connections.stream()
                .anyMatch(each ->
                        isLoose(each, recent) && substitute(each, recent).isEmpty());
        return lacksOne ? switchesHere() : recent;
    }

    private void reconnect(VmId vm, String guid, Map<String, CimReference> known, List<CimInstance> connections) {
        Map<String, CimReference> mended = new TreeMap<>();
        for (CimInstance each : connections) {
            if (isLoose(each, known)) {
                mended.put(
                        each.requiredText("InstanceID"),
                        substitute(each, known)
                                .orElseThrow(() -> noSwitch(
                                        vm, each.text("LastKnownSwitchName").orElse(""))));
            }
        }
        if (!mended.isEmpty()) {
            connect(vm, guid, mended);
        }
    }

    /** Reconnects a checkpoint of a planned VM, or disconnects it from a switch that this host lacks. Returns whether it has changed anything. */
    boolean mendCheckpoint(VmId vm, String checkpoint, Map<String, CimReference> known) {
        List<InstanceText> changes = connected(checkpoint).stream()
                .filter(each -> isLoose(each, known))
                .map(each -> substitute(each, known)
                        .map(found -> MoveSettings.connection(each.requiredText("InstanceID"), found.path(".")))
                        .orElseGet(() -> disconnection(each)))
                .toList();
        if (!changes.isEmpty()) {
            calls.modifyResources("cannot change the switches of a checkpoint of VM '" + vm + "'", changes, STEP);
        }
        return !changes.isEmpty();
    }

    /** Disconnects all adapters of a VM, and reads them back. A connection that names no switch may still get one from a pool. */
    public void disconnectAll(VmId vm, String guid) {
        String what = "cannot disconnect VM '" + vm + "' from its networks";
        List<InstanceText> changes =
                enabled(guid).stream().map(Connections::disconnection).toList();
        if (!changes.isEmpty()) {
            calls.modifyResources(what, changes, STEP);
            if (!enabled(guid).isEmpty()) {
                throw ErrorCodes.exception(what, HypervProblem.NOT_KEPT, "");
            }
        }
    }

    private List<CimInstance> enabled(String guid) {
        return calls.settings(CONNECTION, guid).stream()
                .filter(each -> each.uint16("EnabledState").orElse(CONNECTED) != DISCONNECTED)
                .toList();
    }

    private static InstanceText disconnection(CimInstance connection) {
        return InstanceText.of(CONNECTION)
                .uint16("EnabledState", DISCONNECTED)
                .string("InstanceID", connection.requiredText("InstanceID"))
                .build();
    }

    private static boolean isLoose(CimInstance connection, Map<String, CimReference> known) {
        return known.values().stream().noneMatch(which -> leadsTo(connection, which));
    }

    private Optional<CimReference> substitute(CimInstance connection, Map<String, CimReference> known) {
        String name = connection.text("LastKnownSwitchName").orElse("");
        return Optional.ofNullable(known.get(switches.getOrDefault(name, name)));
    }

    private static HypervisorException noSwitch(VmId vm, String name) {
        return ErrorCodes.exception(
                "VM '" + vm + "' cannot be registered: no switch for '" + name + "'",
                HypervProblem.INCOMPATIBLE_SWITCH,
                "");
    }

    /** Writes connections and reads them back, because hosts have been seen to accept a setting and drop it. */
    private void connect(VmId vm, String guid, Map<String, CimReference> wanted) {
        String what = "cannot connect VM '" + vm + "' to the switches of this host";
        calls.modifyResources(
                what,
                wanted.entrySet().stream()
                        .map(each -> MoveSettings.connection(
                                each.getKey(), each.getValue().path(".")))
                        .toList(),
                STEP);
        boolean isKept = calls.settings(CONNECTION, guid).stream()
                .allMatch(each -> Optional.ofNullable(wanted.get(each.requiredText("InstanceID")))
                        .map(which -> leadsTo(each, which))
                        .orElse(true));
        if (!isKept) {
            throw ErrorCodes.exception(what, HypervProblem.NOT_KEPT, "");
        }
    }

    /** Paths name the host in several ways, but always name a switch by its identifier. */
    private static boolean leadsTo(CimInstance connection, CimReference which) {
        String id = which.key("Name").orElseThrow().toUpperCase(Locale.ROOT);
        return connection.texts("HostResource").stream()
                .anyMatch(path -> path.toUpperCase(Locale.ROOT).contains(id));
    }

    Map<String, CimReference> switchesHere() {
        Map<String, CimReference> all = new HashMap<>();
        for (CimInstance each :
                calls.list("the switches of the host", CimQuery.all(HostCalls.type("Msvm_VirtualEthernetSwitch")))) {
            all.put(each.text("ElementName").orElse(""), each.reference(List.of("CreationClassName", "Name")));
        }
        return all;
    }
}
