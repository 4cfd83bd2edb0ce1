package io.drover.hyperv.host;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the virtual switches that have lost the links of all their adapters. Blocks. */
public final class SwitchLinks {

    private static final CimQuery SWITCHES =
            CimQuery.of(CimNamespace.VIRTUALIZATION, "SELECT Name,ElementName FROM Msvm_VirtualEthernetSwitch");

    private SwitchLinks() {}

    /** Returns their names, or throws {@link io.drover.hypervisor.HypervisorException}. */
    public static Set<String> lost(HostCalls calls) {
        Uplinks uplinks = Uplinks.read(calls);
        if (!uplinks.isAnyDown()) {
            return Set.of();
        }
        return calls.list("the switches of the host", SWITCHES).stream()
                .filter(row -> uplinks.lossOf(row.requiredText("Name").toUpperCase(Locale.ROOT))
                        .isLost())
                .map(row -> row.text("ElementName").orElse(""))
                .collect(Collectors.toSet());
    }
}
