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
import java.util.Optional;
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

    /** Failing hardware logs thousands of events in an hour, and no sign needs more than these. */
    private static final int EVENTS_MAX = 200;

    private static final String WHEA = "Microsoft-Windows-WHEA-Logger";

    /**
     * A kind of event.
     *
     * @param source its name, or {@link #ANY_DRIVER}
     * @param least how many of these events make a finding
     */
    private record Sign(String source, List<Integer> codes, int least, HealthLevel level, String meaning) {
        /** Returns the WQL for its events. Many sources use the same numbers. */
        String condition() {
            String from = source.equals(ANY_DRIVER)
                    ? NO_DRIVERS.stream()
                            .map(other -> "(NOT SourceName LIKE '" + other + "%')")
                            .collect(Collectors.joining(" AND "))
                    : "SourceName=" + CimQuery.quoted(source);
            return "(" + from + " AND ("
                    + codes.stream().map(code -> "EventCode=" + code).collect(Collectors.joining(" OR ")) + "))";
        }

        private boolean isFrom(String name) {
            return source.equals(ANY_DRIVER)
                    ? NO_DRIVERS.stream().noneMatch(name::startsWith)
                    : name.equalsIgnoreCase(source);
        }

        /** Returns its finding among events that the query for any signs has returned. */
        Optional<HostFinding> in(List<CimInstance> events) {
            List<CimInstance> found = events.stream()
                    .filter(event -> isFrom(event.text("SourceName").orElse("")))
                    .filter(event -> codes.contains(event.uint16("EventCode").orElse(0)))
                    .toList();
            return found.stream()
                    .filter(_ -> found.size() >= least)
                    .max(Comparator.comparingLong(
                            event -> event.uint32("RecordNumber").orElse(0)))
                    .map(last -> new HostFinding(
                            level,
                            "Windows has logged " + meaning + " (System log, "
                                    + last.text("SourceName").orElse("") + " "
                                    + last.uint16("EventCode").orElse(0) + ", record "
                                    + last.uint32("RecordNumber").orElse(0) + ")"));
        }
    }

    /** A storage driver logs a reset under its own name. */
    private static final String ANY_DRIVER = "";

    /** How the parts of Windows begin that use a driver's numbers for other things. */
    private static final List<String> NO_DRIVERS = List.of("Microsoft-Windows-", "W32Time");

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

    /** Returns the time by the host's clock, which dates its events and need not be the agent's. */
    public Instant hostTime() {
        return calls
                .list("the time of the host", CimQuery.all(CimNamespace.CIMV2.cimClass("Win32_OperatingSystem")))
                .stream()
                .flatMap(system -> system.instant("LocalDateTime").stream())
                .findFirst()
                .orElseThrow(() ->
                        ErrorCodes.exception("the host does not report its time", HypervProblem.INVALID_CALL, ""));
    }

    /** One query usually returns all events. If it is cut short, each sign gets its own, so that a storm hides no other. */
    private List<HostFinding> logged(List<Sign> signs) {
        Instant since = hostTime().minus(LOOK_BACK);
        List<CimInstance> all = events(signs, since);
        return signs.stream()
                .flatMap(sign -> PartialChecks.orWarning(() ->
                                sign.in(all.size() < EVENTS_MAX ? all : events(List.of(sign), since)).stream()
                                        .toList())
                        .stream())
                .toList();
    }

    private List<CimInstance> events(List<Sign> signs, Instant since) {
        String wanted = signs.stream().map(Sign::condition).collect(Collectors.joining(" OR "));
        String wql =
                "SELECT SourceName,EventCode,RecordNumber FROM Win32_NTLogEvent WHERE Logfile='System' AND TimeGenerated>="
                        + CimQuery.quoted(since) + " AND (" + wanted + ")";
        return calls.list(
                "the system log of the host",
                CimQuery.of(CimNamespace.CIMV2, wql).withBatch(EVENTS_MAX).first(EVENTS_MAX));
    }
}
