package io.drover.model.report;

import io.drover.model.VmId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a host has, and how much of it is in use.
 *
 * @param memoryTotal in bytes
 * @param memoryAvailable bytes available to VMs, excluding the reserve and memory already promised
 * @param cpus logical processors
 * @param cpuLoad 0 to 1
 * @param networks names of the virtual switches
 * @param guestLoads the processors that each guest has kept busy for about a minute; idle guests are left out
 */
@RecordBuilder
public record ResourceReport(
        long memoryTotal,
        long memoryAvailable,
        int cpus,
        double cpuLoad,
        List<String> networks,
        Map<VmId, Double> guestLoads)
        implements ResourceReportBuilder.With {

    public ResourceReport {
        networks = List.copyOf(networks);
        guestLoads = guestLoads.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(guestLoads));
    }

    /** Returns the share of the host's processors that its guests have kept busy, from 0 to about 1. */
    public double guestLoad() {
        double busy = 0;
        for (double load : guestLoads.values()) {
            busy += load;
        }
        return busy / Math.max(1, cpus);
    }
}
