package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import java.util.Locale;

/** The dynamic MAC addresses of one host. Not thread-safe. */
final class MacPool {
    private static final int HEX = 16;

    private final CimObject settings;
    private long given;

    /** Takes the settings of the management service, which have the pool's bounds. */
    MacPool(CimObject settings) {
        this.settings = settings;
    }

    /** Replaces each dynamic address of a VM that is not from this pool, as a start does. */
    void assign(Vm vm) {
        String least = settings.text("MinimumMacAddress");
        String most = settings.text("MaximumMacAddress");
        for (CimObject adapter : vm.resources("Msvm_SyntheticEthernetPortSettingData")) {
            String address = adapter.text("Address");
            boolean isOwn = least.compareToIgnoreCase(address) <= 0 && most.compareToIgnoreCase(address) >= 0;
            if (!isOwn && !adapter.truth("StaticMacAddress")) {
                adapter.with("Address", String.format(Locale.ROOT, "%012X", Long.parseLong(least, HEX) + given++));
            }
        }
    }
}
