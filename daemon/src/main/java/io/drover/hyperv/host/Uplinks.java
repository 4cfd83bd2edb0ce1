package io.drover.hyperv.host;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the virtual switches' network adapters that have no link. As in OpenStack's os-win library, an adapter is
 * matched by its interface description, which is the name of the switch's external port.
 */
final class Uplinks {
    /** MediaConnectStateDisconnected in NET_IF_MEDIA_CONNECT_STATE. Any other value counts as connected. */
    private static final int DISCONNECTED = 2;

    private static final CimQuery ADAPTERS = CimQuery.of(
            CimNamespace.STANDARD_CIMV2, "SELECT InterfaceDescription,MediaConnectState FROM MSFT_NetAdapter");
    private static final CimQuery PORTS =
            CimQuery.of(CimNamespace.VIRTUALIZATION, "SELECT DeviceID,ElementName FROM Msvm_ExternalEthernetPort");

    private final HostCalls calls;
    private final Map<String, String> down;

    /** Reads the current link state. Queries the ports only if an adapter has no link. */
    static Uplinks read(HostCalls calls) {
        Set<String> adapters = calls.list("the network adapters of the host", ADAPTERS).stream()
                .filter(each -> each.uint32("MediaConnectState").orElse(0) == DISCONNECTED)
                .map(each -> each.text("InterfaceDescription").orElse(""))
                .collect(Collectors.toCollection(TreeSet::new));
        Map<String, String> down = new TreeMap<>();
        if (!adapters.isEmpty()) {
            for (CimInstance each : calls.list("the external ports of the host", PORTS)) {
                String name = each.text("ElementName").orElse("");
                if (adapters.contains(name)) {
                    down.put(each.requiredText("DeviceID").toUpperCase(Locale.ROOT), name);
                }
            }
        }
        return new Uplinks(calls, down);
    }

    /** Returns an unknown state, in which no adapter counts as down. */
    static Uplinks unknown(HostCalls calls) {
        return new Uplinks(calls, Map.of());
    }

    private Uplinks(HostCalls calls, Map<String, String> down) {
        this.calls = calls;
        this.down = Map.copyOf(down);
    }

    /**
     * The links a switch has lost.
     *
     * @param adapters names of the adapters without a link
     * @param isLost whether no working adapter remains
     */
    record Loss(Set<String> adapters, boolean isLost) {
        static final Loss NONE = new Loss(Set.of(), false);
    }

    boolean isAnyDown() {
        return !down.isEmpty();
    }

    /** Returns a switch's lost links. A switch without adapters has none. */
    Loss lossOf(String switchId) {
        if (down.isEmpty()) {
            return Loss.NONE;
        }
        List<String> ports = calls.settings(Connections.CONNECTION, switchId).stream()
                .flatMap(each -> each.texts("HostResource").stream())
                .map(each -> each.toUpperCase(Locale.ROOT))
                .filter(each -> each.contains("MSVM_EXTERNALETHERNETPORT"))
                .toList();
        Set<String> lost = new TreeSet<>();
        long working = 0;
        for (String port : ports) {
            Set<String> names = down.entrySet().stream()
                    .filter(each -> port.contains(each.getKey()))
                    .map(Map.Entry::getValue)
                    .collect(Collectors.toSet());
            lost.addAll(names);
            working += names.isEmpty() ? 1 : 0;
        }
        return new Loss(lost, !lost.isEmpty() && working == 0);
    }
}
