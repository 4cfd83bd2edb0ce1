package io.drover.hyperv.administration;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.host.HardwareRecords;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.report.HostReading.LoggedErrors;
import java.time.Duration;
import java.util.List;

/** Reads which errors Hyper-V and the Windows cluster have written to a host's System log in the last day. Blocks. */
final class RecentErrors {
    private static final Duration LOOK_BACK = Duration.ofDays(1);
    private static final String VENDOR = "Microsoft-Windows-";

    /** A fault can log thousands, and the first are enough to send a person to the log. */
    private static final int EVENTS_MAX = 200;

    private RecentErrors() {}

    static LoggedErrors of(HostCalls calls) {
        try {
            String wql =
                    "SELECT SourceName,EventCode FROM Win32_NTLogEvent WHERE Logfile='System' AND EventType=1 AND TimeGenerated>="
                            + CimQuery.quoted(
                                    new HardwareRecords(calls).hostTime().minus(LOOK_BACK))
                            + " AND (SourceName='" + VENDOR + "FailoverClustering' OR SourceName LIKE '" + VENDOR
                            + "Hyper-V-%')";
            return new LoggedErrors(
                    calls
                            .list(
                                    "the system log of the host",
                                    CimQuery.of(CimNamespace.CIMV2, wql)
                                            .withBatch(EVENTS_MAX)
                                            .first(EVENTS_MAX))
                            .stream()
                            .map(event -> event.text("SourceName").orElse("").replace(VENDOR, "") + " "
                                    + event.uint16("EventCode").orElse(0))
                            .distinct()
                            .sorted()
                            .toList(),
                    "");
        } catch (HypervisorException | CimException e) {
            return new LoggedErrors(List.of(), String.valueOf(e.getMessage()));
        }
    }
}
