package io.drover.hyperv.guests;

import java.util.Locale;
import java.util.stream.Stream;

/** The process in which Hyper-V runs a VM. Ending it turns the VM off, without WinRM or the management service. */
public final class WorkerProcess {
    private WorkerProcess() {}

    /** Ends the worker of the VM with this GUID, and returns whether it found one and was allowed to. */
    public static boolean end(String guid) {
        String wanted = guid.toLowerCase(Locale.ROOT);
        return ProcessHandle.allProcesses()
                .filter(process -> isWorker(process.info(), wanted))
                .findAny()
                .filter(ProcessHandle::destroyForcibly)
                .isPresent();
    }

    /** The GUID is the worker's first argument, and the name of its account. Java does not see both on every system. */
    private static boolean isWorker(ProcessHandle.Info process, String guid) {
        Stream<String> names = Stream.concat(
                process.user().stream(), process.arguments().stream().flatMap(Stream::of));
        return process.command()
                        .filter(program -> program.matches("(?i).*[\\\\/]vmwp\\.exe"))
                        .isPresent()
                && names.anyMatch(name -> name.toLowerCase(Locale.ROOT).endsWith(guid));
    }
}
