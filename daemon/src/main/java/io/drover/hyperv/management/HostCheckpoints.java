package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.AllSettings;
import io.drover.hyperv.wsman.CimInstance;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BinaryOperator;

/** The checkpoints that people and backups have made on a host, at one moment. A replica's recovery points are none. */
public final class HostCheckpoints {
    private static final String LASTING = HostCalls.CHECKPOINT + "Realized";
    private static final String OF_BACKUP = HostCalls.CHECKPOINT + "Recovery";

    private final Map<String, List<CimInstance>> byId;

    /** Reads them with one query. */
    public HostCheckpoints(HostCalls calls) {
        byId = AllSettings.byVm(
                calls,
                "Msvm_VirtualSystemSettingData",
                "VirtualSystemIdentifier,VirtualSystemType,CreationTime",
                "VirtualSystemType = '" + LASTING + "' OR VirtualSystemType = '" + OF_BACKUP + "'");
    }

    /** Returns the identifiers of those that a failover takes along, by the GUID of their VM. */
    Map<String, List<String>> lasting() {
        Map<String, List<String>> byVm = new HashMap<>();
        byId.forEach((id, rows) -> {
            if (rows.get(0).text("VirtualSystemType").orElse("").equals(LASTING)) {
                byVm.computeIfAbsent(vmOf(rows), _ -> new ArrayList<>()).add(id);
            }
        });
        return byVm;
    }

    /** Returns when each VM's oldest was made, by its name. Takes the names of the VMs by GUID. */
    public Map<String, Instant> oldest(Map<String, String> names) {
        Map<String, Instant> oldest = new HashMap<>();
        for (List<CimInstance> rows : byId.values()) {
            String name = names.get(vmOf(rows));
            if (name != null) {
                rows.get(0)
                        .instant("CreationTime")
                        .ifPresent(at -> oldest.merge(name, at, BinaryOperator.minBy(Comparator.naturalOrder())));
            }
        }
        return oldest;
    }

    private static String vmOf(List<CimInstance> rows) {
        return rows.get(0).text("VirtualSystemIdentifier").orElse("").toUpperCase(Locale.ROOT);
    }
}
