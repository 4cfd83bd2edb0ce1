package io.drover.hyperv.testfailover;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.testfailover.AssumptionChecks.Inconclusive;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import java.time.Duration;
import java.time.Instant;

/** Counts what an idle agent adds to the Security log. Windows may log a logon for each WinRM request. Blocks. */
record LogonEvents(HostCalls calls, Patience patience) {
    private static final Duration IDLE = Duration.ofMinutes(1);

    /** With one logon for each connection there are a few, and with one for each request about a hundred. */
    private static final int EXPECTED_MAX = 10;

    private static final String IN_LOG = "SELECT RecordNumber FROM Win32_NTLogEvent WHERE Logfile='Security'";
    private static final String SUCCESSFUL_LOGONS = IN_LOG + " AND EventCode=4624 AND TimeGenerated>=";
    private static final CimQuery CLOCK =
            CimQuery.of(CimNamespace.CIMV2, "SELECT LocalDateTime FROM Win32_OperatingSystem");

    /** Makes no request for a minute, and returns what it has found. */
    String countWhileIdle() {
        requireLog();
        Instant begun = calls.list("the host's clock", CLOCK).stream()
                .flatMap(row -> row.instant("LocalDateTime").stream())
                .findFirst()
                .orElseThrow(() -> new Inconclusive("the host does not report its time"));
        var _ = patience.until(IDLE, () -> false);
        int logons = calls.list(
                        "the Security log", CimQuery.of(CimNamespace.CIMV2, SUCCESSFUL_LOGONS + CimQuery.quoted(begun)))
                .size();
        String observed = logons + " logon events (4624) of all accounts in an idle minute";
        AssumptionChecks.expect(logons <= EXPECTED_MAX, observed);
        return observed;
    }

    /** An account that may not read the log can get an empty answer. */
    private void requireLog() {
        try {
            if (!calls.hasAny(CimQuery.of(CimNamespace.CIMV2, IN_LOG))) {
                throw new Inconclusive("WMI shows nothing of the Security log");
            }
        } catch (CimException e) {
            throw new Inconclusive("the Security log cannot be read: " + e.getMessage());
        }
    }
}
