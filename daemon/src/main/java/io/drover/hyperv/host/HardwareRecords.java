package io.drover.hyperv.host;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Reads what Windows has recorded about the host's hardware in the last hour. Events are known by source and number,
 * never by their text, which is translated.
 */
public final class HardwareRecords {
    /** A fatal error is logged after the reboot that it causes, and the agent may start much later. */
    private static final Duration LOOK_BACK = Duration.ofHours(1);

    /** Single corrected errors and retries are normal. */
    private static final int MANY = 10;

    private static final String WHEA = "Microsoft-Windows-WHEA-Logger";

    /**
     * A kind of event.
     *
     * @param source a regular expression
     * @param least how many of these events make a finding
     */
    private record Sign(String source, List<Integer> codes, int least, HealthLevel level, String meaning) {}

    /** A storage driver logs a reset under its own name. Parts of Windows use the same number for other things. */
    private static final String ANY_DRIVER = "(?!Microsoft-Windows-|W32Time).*";

    /** Events 17 and 41, for PCI Express, are left out: healthy hosts log them by the thousand. */
    private static final List<Sign> OF_HARDWARE = List.of(
            new Sign(
                    WHEA,
                    List.of(1, 16, 18, 20, 22, 24, 26, 29, 40, 42, 44, 46, 48),
                    1,
                    HealthLevel.CRITICAL,
                    "a fatal hardware error"),
            new Sign(
                    WHEA,
                    List.of(2, 19, 21, 23, 25, 27, 28, 43, 45, 47, 49),
                    MANY,
                    HealthLevel.WARNING,
                    "many corrected hardware errors"));

    /** These only warn, because the disk may be a stick that somebody has pulled. */
    private static final List<Sign> OF_DISKS = List.of(
            new Sign("disk", List.of(7, 11), 1, HealthLevel.WARNING, "a bad block or a controller error"),
            new Sign(
                    "disk",
                    List.of(51, 153),
                    MANY,
                    HealthLevel.WARNING,
                    "many disk requests that failed or were retried"),
            new Sign(ANY_DRIVER, List.of(129), 3, HealthLevel.WARNING, "several resets of a storage device"),
            new Sign("Ntfs", List.of(55), 1, HealthLevel.WARNING, "a damaged file system"));

    private final HostCalls calls;

    public HardwareRecords(HostCalls calls) {
        this.calls = calls;
    }

    public List<HostFinding> hardware() {
        return logged(OF_HARDWARE);
    }

    public List<HostFinding> disks() {
        List<HostFinding> findings = new ArrayList<>(PartialChecks.orWarning(() -> logged(OF_DISKS)));
        findings.addAll(PartialChecks.orWarning(new PhysicalDisks(calls)::findings));
        return findings;
    }

    /** Events are dated by the host's clock, which need not be the agent's. */
    private Instant hostTime() {
        return calls
                .list("the time of the host", CimQuery.all(CimNamespace.CIMV2.cimClass("Win32_OperatingSystem")))
                .stream()
                .flatMap(system -> system.instant("LocalDateTime").stream())
                .findFirst()
                .orElseThrow(() ->
                        ErrorCodes.exception("the host does not report its time", HypervProblem.INVALID_CALL, ""));
    }

    private List<HostFinding> logged(List<Sign> signs) {
        String wanted = signs.stream()
                .flatMap(sign -> sign.codes().stream())
                .map(code -> "EventCode=" + code)
                .collect(Collectors.joining(" OR "));
        List<HostFinding> findings = new ArrayList<>();
        List<CimInstance> events = calls.list(
                "the system log of the host",
                CimQuery.of(
                                CimNamespace.CIMV2,
                                "SELECT SourceName,EventCode,RecordNumber FROM Win32_NTLogEvent WHERE Logfile='System' AND TimeGenerated>="
                                        + CimQuery.quoted(hostTime().minus(LOOK_BACK)) + " AND (" + wanted + ")")
                        .withBatch(200));
        for (Sign sign : signs) {
            List<CimInstance> found = events.stream()
                    .filter(event -> event.text("SourceName").orElse("").matches("(?i)" + sign.source())
                            && sign.codes().contains(event.uint16("EventCode").orElse(0)))
                    .sorted(Comparator.comparingLong(
                            event -> event.uint32("RecordNumber").orElse(0)))
                    .toList();
            if (found.size() >= sign.least()) {
                CimInstance last = found.getLast();
                findings.add(new HostFinding(
                        sign.level(),
                        "Windows has logged " + sign.meaning() + " (System log, "
                                + last.text("SourceName").orElse("") + " "
                                + last.uint16("EventCode").orElse(0) + ", record "
                                + last.uint32("RecordNumber").orElse(0) + ")"));
            }
        }
        return findings;
    }
}
