package io.drover.hyperv.guests;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.calls.SharedRead;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the MAC addresses of a VM that starts on another host. A host replaces a dynamic address that is not from its
 * own pool, and some guests then lose their network settings.
 */
public final class MacAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(MacAddresses.class);
    private static final List<String> ADAPTERS =
            List.of("Msvm_SyntheticEthernetPortSettingData", "Msvm_EmulatedEthernetPortSettingData");

    private final HostCalls calls;
    private final Supplier<Predicate<String>> recentPool;

    public MacAddresses(HostCalls calls) {
        this.calls = calls;
        this.recentPool = new SharedRead<>(this::pool, calls.timer()::nanos);
    }

    /**
     * Makes those addresses static that this host would replace. The VM is off or planned, and starts even if this
     * fails.
     */
    public void keep(VmId vm, String guid) {
        keeping(vm, guid).run();
    }

    /** Begins the reads of {@link #keep}, and returns the rest of it. */
    Runnable keeping(VmId vm, String guid) {
        Supplier<Predicate<String>> pool = ReadAhead.of(recentPool);
        Map<String, Supplier<List<CimInstance>>> adapters = new LinkedHashMap<>();
        ADAPTERS.forEach(type -> adapters.put(
                type,
                ReadAhead.of(
                        () -> calls.listIfKnown("the network adapters of a VM", HostCalls.settingsQuery(type, guid)))));
        return () -> makeStatic(vm, () -> foreign(adapters, pool.get()));
    }

    private void makeStatic(VmId vm, Supplier<List<InstanceText>> wanted) {
        try {
            List<InstanceText> changes = wanted.get();
            if (!changes.isEmpty()) {
                calls.modifyResources("cannot keep its MAC addresses", changes, HostCalls.CALL);
                LOG.info(
                        "vm {}: {} dynamic MAC addresses are static now, so that this host keeps them",
                        vm,
                        changes.size());
            }
        } catch (HypervisorException e) {
            LOG.warn("vm {}: {}", vm, e.getMessage());
        }
    }

    private static List<InstanceText> foreign(
            Map<String, Supplier<List<CimInstance>>> adapters, Predicate<String> isOwn) {
        List<InstanceText> changes = new ArrayList<>();
        adapters.forEach((type, found) -> {
            for (CimInstance adapter : found.get()) {
                String address = adapter.text("Address").orElse("").toUpperCase(Locale.ROOT);
                // An adapter that has never run has zeros.
                if (!adapter.bool("StaticMacAddress").orElse(true) && !address.matches("0*") && !isOwn.test(address)) {
                    changes.add(InstanceText.of(type)
                            .string("Address", address)
                            .string("InstanceID", adapter.requiredText("InstanceID"))
                            .bool("StaticMacAddress", true)
                            .build());
                }
            }
        });
        return changes;
    }

    /** Addresses have twelve hexadecimal digits, so they compare as text. */
    private Predicate<String> pool() {
        List<CimInstance> settings = calls.list(
                "the settings of Hyper-V",
                CimQuery.all(HostCalls.type("Msvm_VirtualSystemManagementServiceSettingData")));
        return address -> settings.stream()
                .anyMatch(each -> each.text("MinimumMacAddress")
                                .filter(least -> least.compareToIgnoreCase(address) <= 0)
                                .isPresent()
                        && each.text("MaximumMacAddress")
                                .filter(most -> most.compareToIgnoreCase(address) >= 0)
                                .isPresent());
    }
}
