package io.drover.hyperv.guests;

import com.sun.jna.Function;
import com.sun.jna.Memory;
import com.sun.jna.platform.win32.AccCtrl;
import com.sun.jna.platform.win32.Advapi32;
import com.sun.jna.platform.win32.Kernel32;
import com.sun.jna.platform.win32.WinNT;
import com.sun.jna.ptr.IntByReference;
import io.drover.hyperv.guests.Win32CommandLine.ProcessQueries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Tests the Win32 process calls on mock workers, which are copies of cmd.exe. Only for Wine: see win32.sh. */
public final class WorkerCheck {
    private static final String WORKER = "C:\\windows\\system32\\vmwp.exe";
    private static int failures;

    public static void main(String[] arguments) throws Exception {
        expect("the privilege is enabled", Optional.empty(), WorkerAccess.obtain());
        String guid = UUID.randomUUID().toString();
        String otherGuid = UUID.randomUUID().toString();
        Process other = start(WORKER, otherGuid, guid);
        List<Process> bystanders = List.of(
                other,
                start(WORKER, "0" + guid),
                start("C:\\other programs\\vmwp.exe", guid),
                start("C:\\windows\\system32\\vmconnect.exe", guid));
        Process worker = start(WORKER, guid.toUpperCase(Locale.ROOT), "0x208");
        closeToken(worker);
        expect("the token is closed", Optional.empty(), worker.info().user());
        expect("the JDK alone finds no worker", false, WorkerProcess.end(new JdkProcessTable(), guid));

        WorkerProcess.Survey survey = WorkerProcess.survey();
        expect("the worker is named", List.of(worker.pid()), survey.processIdsOf(guid));
        expect("the other VM's worker is named", List.of(other.pid()), survey.processIdsOf(otherGuid));
        expect(
                "two are not identified: " + survey.problems(),
                2,
                survey.problems().size());
        expect(
                "an unknown VM has no worker",
                false,
                WorkerProcess.end(UUID.randomUUID().toString()));
        expect("the worker still runs", true, worker.isAlive());
        commandLineQuery(worker);

        expect("the worker is ended", true, WorkerProcess.end(guid));
        expect("it exits", true, worker.waitFor(60, TimeUnit.SECONDS));
        expect("it is not ended twice", false, WorkerProcess.end(guid));
        expect("an unused ID is no error", Optional.empty(), new Win32ProcessTable().open(0x7ffffff0));

        denyAccess(open(other));
        if (WorkerProcess.survey().processIdsOf(otherGuid).isEmpty()) {
            System.out.println("wine    does not let SeDebugPrivilege override a DACL in OpenProcess");
            String denied = "process " + other.pid() + ": OpenProcess fails with Windows error 5";
            expect(
                    "denied access is reported",
                    true,
                    WorkerProcess.survey().problems().contains(denied));
            expect("denied access is no success", false, WorkerProcess.end(otherGuid));
        }
        expect("no other process has ended", true, bystanders.stream().allMatch(Process::isAlive));
        System.out.println("wine    has no VM accounts or protected processes");
        bystanders.forEach(Process::destroyForcibly);
        System.exit(failures == 0 ? 0 : 1);
    }

    private static void commandLineQuery(Process worker) {
        WinNT.HANDLE handle = open(worker);
        String commandLine = Win32CommandLine.readFromMemory(worker.pid()).orElseThrow();
        ProcessQueries ntdll = ProcessQueries.NTDLL;
        int status = ntdll.NtQueryInformationProcess(handle, 60, new Memory(4096), 4096, new IntByReference());
        if (status != 0) {
            System.out.printf(
                    "wine    has no NtQueryInformationProcess(ProcessCommandLineInformation) (0x%08X), so a mock answers%n",
                    status);
            ntdll = (process, informationClass, buffer, bytes, written) -> {
                buffer.setWideString(16, commandLine);
                // Wine lays the UNICODE_STRING out, so that the mock does not repeat the offsets under test.
                Function.getFunction("ntdll", "RtlInitUnicodeString")
                        .invokeVoid(new Object[] {buffer, buffer.share(16)});
                return 0;
            };
        }
        expect("both ways read the same command line", Optional.of(commandLine), Win32CommandLine.query(ntdll, handle));
    }

    /** Returns once the program shows its prompt. */
    private static Process start(String... command) throws IOException {
        Path program = Path.of(command[0]);
        if (!Files.exists(program)) {
            Files.createDirectories(program.getParent());
            Files.copy(Path.of("C:\\windows\\system32\\cmd.exe"), program);
        }
        Process process = new ProcessBuilder(command).start();
        if (process.getInputStream().read() < 0) {
            throw new IOException(program + " has exited");
        }
        return process;
    }

    private static WinNT.HANDLE open(Process process) {
        return Kernel32.INSTANCE.OpenProcess(WinNT.PROCESS_ALL_ACCESS, false, (int) process.pid());
    }

    private static void closeToken(Process process) {
        WinNT.HANDLEByReference token = new WinNT.HANDLEByReference();
        Advapi32.INSTANCE.OpenProcessToken(open(process), WinNT.TOKEN_ALL_ACCESS, token);
        denyAccess(token.getValue());
    }

    private static void denyAccess(WinNT.HANDLE object) {
        WinNT.ACL empty = new WinNT.ACL(8);
        Advapi32.INSTANCE.InitializeAcl(empty, 8, WinNT.ACL_REVISION);
        int error = Advapi32.INSTANCE.SetSecurityInfo(
                object,
                AccCtrl.SE_OBJECT_TYPE.SE_KERNEL_OBJECT,
                WinNT.DACL_SECURITY_INFORMATION,
                null,
                null,
                empty.getPointer(),
                null);
        expect("an empty DACL is set", 0, error);
    }

    private static void expect(String what, Object expected, Object actual) {
        if (expected.equals(actual)) {
            System.out.println("ok      " + what);
        } else {
            System.out.println("FAILED  " + what + ": " + actual + " (expected: " + expected + ")");
            failures++;
        }
    }
}
