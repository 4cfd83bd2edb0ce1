package io.drover.runtime.hostsetup;

import com.sun.jna.platform.win32.Kernel32;
import io.drover.hyperv.testfailover.TestFailoverFailure;
import io.drover.platform.supervision.ProcessPriority;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the self-test's calls for processes and services on a Windows JVM. Part of win32.sh. */
public final class MachineCheck {
    public static void main(String[] args) throws Exception {
        ProcessPriority.raise();
        check("a service has high priority", priorityClass(ProcessHandle.current()) == 0x80);
        Process shell = ProcessPriority.normal(List.of("cmd.exe")).start();
        check("its child has normal priority", priorityClass(shell.toHandle()) == 0x20);
        shell.getInputStream().read();
        WindowsMachine.setSuspended((int) shell.pid(), false);
        WindowsMachine.setSuspended((int) shell.pid(), true);
        shell.getOutputStream().write("exit\r\n".getBytes(StandardCharsets.US_ASCII));
        shell.getOutputStream().flush();
        check("a suspended process does not run", !shell.waitFor(2, TimeUnit.SECONDS));
        WindowsMachine.setSuspended((int) shell.pid(), false);
        check("a resumed process runs", shell.waitFor(30, TimeUnit.SECONDS));

        // Wine has no WinRM.
        WindowsMachine.setRunning("Spooler", true);
        check("a service starts", isSpoolerRunning());
        WindowsMachine.setRunning("Spooler", false);
        check("a service stops", !isSpoolerRunning());

        WindowsMachine machine = new WindowsMachine();
        machine.setAgentFrozen(false);
        try {
            machine.setAgentFrozen(true);
            check("a missing agent is reported", false);
        } catch (TestFailoverFailure e) {
            check("a missing agent is reported", e.getMessage().contains("does not run"));
        }
    }

    private static int priorityClass(ProcessHandle process) {
        var handle = Kernel32.INSTANCE.OpenProcess(Kernel32.PROCESS_QUERY_INFORMATION, false, (int) process.pid());
        return Kernel32.INSTANCE.GetPriorityClass(handle).intValue();
    }

    private static boolean isSpoolerRunning() throws Exception {
        byte[] running =
                new ProcessBuilder("net.exe", "start").start().getInputStream().readAllBytes();
        return new String(running, StandardCharsets.US_ASCII).contains("Spooler");
    }

    private static void check(String what, boolean holds) {
        System.out.println((holds ? "ok      " : "FAILED  ") + what);
        if (!holds) {
            System.exit(1);
        }
    }
}
