package io.drover.api.notify;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import com.sun.jna.platform.win32.Advapi32;
import com.sun.jna.platform.win32.WinNT;
import io.drover.model.event.Reason;
import java.io.IOException;
import java.time.Instant;

/**
 * Writes events to the Application log under the source Drover, which the installer registers. The event ID is 100 for
 * information, 200 for a warning and 300 for an error, plus 1 if a person asked for it.
 */
final class WindowsEventLog implements SystemLog {
    @Override
    public void write(Instant at, Reason reason) throws IOException {
        try {
            if (!Platform.isWindows()) {
                throw new IOException("this host does not run Windows");
            }
            int audit = SystemLog.isAudit(reason) ? 1 : 0;
            switch (reason.severity()) {
                case INFO -> report(WinNT.EVENTLOG_INFORMATION_TYPE, 100 + audit, reason);
                case WARNING -> report(WinNT.EVENTLOG_WARNING_TYPE, 200 + audit, reason);
                case ERROR -> report(WinNT.EVENTLOG_ERROR_TYPE, 300 + audit, reason);
            }
        } catch (LinkageError e) {
            // A policy may forbid the native library. That must not end the agent.
            throw new IOException("the native library cannot be loaded: " + e, e);
        }
    }

    private static void report(int type, int id, Reason reason) throws IOException {
        WinNT.HANDLE source = Advapi32.INSTANCE.RegisterEventSource(null, "Drover");
        if (source == null) {
            throw new IOException("RegisterEventSource fails with error " + Native.getLastError());
        }
        try {
            String[] texts = {SystemLog.line(reason)};
            if (!Advapi32.INSTANCE.ReportEvent(source, type, 0, id, null, texts.length, 0, texts, null)) {
                throw new IOException("ReportEvent fails with error " + Native.getLastError());
            }
        } finally {
            Advapi32.INSTANCE.DeregisterEventSource(source);
        }
    }
}
