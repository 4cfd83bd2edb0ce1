package io.drover.platform.supervision;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps Drover's services ahead of a busy host's other work, and the programs that they start level with it.
 *
 * <p>On Windows each service raises itself, which needs no privilege and is not inherited. On Linux the systemd unit
 * sets a negative nice value, which every child inherits unless it is started through {@link #normal}. Thread-safe.
 */
public final class ProcessPriority {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessPriority.class);
    private static final int HIGH_PRIORITY_CLASS = 0x80;

    /** The nice value's position among the fields that follow the program's name. */
    private static final int NICE_FIELD = 16;

    private ProcessPriority() {}

    /** Raises this process's priority where it can do that itself, and logs if it stays normal. Never fails. */
    public static void raise() {
        if (File.separatorChar == '\\') {
            raiseOnWindows();
        } else if (niceValue() >= 0) {
            LOG.info("runs without raised priority, so a busy host can delay it; the systemd unit sets Nice=-15");
        }
    }

    private static void raiseOnWindows() {
        try {
            NativeLibrary kernel = NativeLibrary.getInstance("kernel32");
            Pointer self = kernel.getFunction("GetCurrentProcess").invokePointer(new Object[0]);
            if (kernel.getFunction("SetPriorityClass").invokeInt(new Object[] {self, HIGH_PRIORITY_CLASS}) == 0) {
                LOG.warn("cannot raise its priority: Windows error {}", Native.getLastError());
            }
        } catch (LinkageError e) {
            LOG.warn("cannot raise its priority: {}", e.toString());
        }
    }

    /** Returns a builder for a program that must not inherit a raised priority. The command must not be empty. */
    public static ProcessBuilder normal(List<String> command) {
        int nice = niceValue();
        List<String> line = new ArrayList<>();
        // A missing program has to fail at its start. Through nice, it would only have an exit code.
        if (nice < 0 && isRunnable(command.get(0)) && isRunnable("nice")) {
            line.addAll(List.of("nice", "-n", Integer.toString(-nice), "--"));
        }
        line.addAll(command);
        return new ProcessBuilder(line);
    }

    private static boolean isRunnable(String program) {
        Stream<File> candidates = program.contains(File.separator)
                ? Stream.of(new File(program))
                : Stream.of(System.getenv()
                                .getOrDefault("PATH", "/bin:/usr/bin")
                                .split(File.pathSeparator, -1))
                        .map(folder -> new File(folder, program));
        return candidates.anyMatch(file -> file.isFile() && file.canExecute());
    }

    /** Returns the calling thread's nice value, which a child inherits; 0 if the system does not tell. */
    private static int niceValue() {
        if (File.separatorChar != '/') {
            return 0;
        }
        try {
            String stat = Files.readString(Path.of("/proc/thread-self/stat"), StandardCharsets.ISO_8859_1);
            return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[NICE_FIELD]);
        } catch (IOException e) {
            return 0;
        }
    }
}
