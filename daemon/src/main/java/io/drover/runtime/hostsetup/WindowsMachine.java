package io.drover.runtime.hostsetup;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.platform.win32.Advapi32;
import com.sun.jna.platform.win32.Kernel32;
import com.sun.jna.platform.win32.W32Service;
import com.sun.jna.platform.win32.W32ServiceManager;
import com.sun.jna.platform.win32.Win32Exception;
import com.sun.jna.platform.win32.WinError;
import com.sun.jna.platform.win32.WinNT;
import com.sun.jna.platform.win32.Winsvc;
import io.drover.hyperv.guests.WorkerAccess;
import io.drover.hyperv.guests.WorkerProcess;
import io.drover.hyperv.testfailover.LocalMachine;
import io.drover.hyperv.testfailover.TestFailoverFailure;
import io.drover.platform.polling.MonotonicClock;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Controls processes and services through the Windows API. Needs an elevated administrator. */
final class WindowsMachine implements LocalMachine {

    private static final String AGENT_SERVICE = "drover-agent";
    private static final Duration SERVICE_CHANGE = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Optional<String> missingPrivilege;

    WindowsMachine() {
        if (File.separatorChar != '\\') {
            throw new IllegalArgumentException("the self-test runs only on Windows");
        }
        missingPrivilege = WorkerAccess.obtain();
    }

    @Override
    public boolean hasWorker(String guid) {
        return !WorkerProcess.survey().processIdsOf(guid).isEmpty();
    }

    @Override
    public boolean endWorker(String guid) {
        if (WorkerProcess.end(guid)) {
            return true;
        }
        List<String> problems = Stream.concat(missingPrivilege.stream(), WorkerProcess.survey().problems().stream())
                .toList();
        if (!problems.isEmpty()) {
            throw TestFailoverFailure.hindered(String.join("; ", problems));
        }
        return false;
    }

    /** The agent's JVM runs inside the service's process. */
    @Override
    public void setAgentFrozen(boolean isFrozen) {
        int processId = withService(AGENT_SERVICE, service -> service.queryStatus().dwProcessId)
                .orElse(0);
        if (processId != 0) {
            setSuspended(processId, isFrozen);
        } else if (isFrozen) {
            throw TestFailoverFailure.hindered("the service " + AGENT_SERVICE + " does not run");
        }
    }

    /** Win32 can only suspend single threads, which would miss those that start meanwhile. */
    static void setSuspended(int processId, boolean isSuspended) {
        WinNT.HANDLE process = Kernel32.INSTANCE.OpenProcess(WinNT.PROCESS_SUSPEND_RESUME, false, processId);
        if (process == null) {
            throw TestFailoverFailure.hindered(
                    "process " + processId + " cannot be opened (error " + Native.getLastError() + ")");
        }
        try {
            String function = isSuspended ? "NtSuspendProcess" : "NtResumeProcess";
            int status =
                    NativeLibrary.getInstance("ntdll").getFunction(function).invokeInt(new Object[] {process});
            if (status < 0) {
                throw TestFailoverFailure.hindered(function + " failed with 0x" + Integer.toHexString(status));
            }
        } finally {
            Kernel32.INSTANCE.CloseHandle(process);
        }
    }

    @Override
    public void setWinRmRunning(boolean isRunning) {
        setRunning("WinRM", isRunning);
    }

    static void setRunning(String name, boolean isRunning) {
        if (!withService(name, service -> change(service, isRunning)).orElse(false)) {
            throw TestFailoverFailure.hindered("the service " + name + " does not " + (isRunning ? "start" : "stop"));
        }
    }

    /** JNA's own methods sleep for up to ten seconds between polls, which would use up the lease. */
    private static boolean change(W32Service service, boolean isRunning) {
        return MonotonicClock.SYSTEM.until(() -> hasChanged(service, isRunning), SERVICE_CHANGE, POLL);
    }

    /** Asks for the change again unless the service is in the middle of one. */
    private static boolean hasChanged(W32Service service, boolean isRunning) {
        int state = service.queryStatus().dwCurrentState;
        if (state == (isRunning ? Winsvc.SERVICE_RUNNING : Winsvc.SERVICE_STOPPED)) {
            return true;
        } else if (state == Winsvc.SERVICE_STOPPED) {
            Advapi32.INSTANCE.StartService(service.getHandle(), 0, null);
        } else if (state == Winsvc.SERVICE_RUNNING) {
            Advapi32.INSTANCE.ControlService(
                    service.getHandle(), Winsvc.SERVICE_CONTROL_STOP, new Winsvc.SERVICE_STATUS());
        }
        return false;
    }

    /** Returns empty if there is no such service. */
    private static <T> Optional<T> withService(String name, Function<W32Service, T> action) {
        try (W32ServiceManager manager = new W32ServiceManager(Winsvc.SC_MANAGER_CONNECT);
                W32Service service = manager.openService(
                        name, Winsvc.SERVICE_QUERY_STATUS | Winsvc.SERVICE_START | Winsvc.SERVICE_STOP)) {
            return Optional.of(action.apply(service));
        } catch (Win32Exception e) {
            if (e.getErrorCode() == WinError.ERROR_SERVICE_DOES_NOT_EXIST) {
                return Optional.empty();
            }
            throw TestFailoverFailure.hindered("the service " + name + " cannot be controlled: " + e.getMessage());
        }
    }
}
