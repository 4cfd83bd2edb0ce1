package io.drover.shell;

import com.sun.jna.NativeLibrary;
import com.sun.jna.platform.win32.Shell32Util;
import java.io.File;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Keeps arguments whole on Windows. Java reads them in the system's code page, and puts a question mark for each character
 * outside it. Its launcher also replaces a pattern such as {@code web*} with the names of files, because PowerShell passes
 * it on without its quotes.
 */
public final class ProcessText {
    private static final String MAIN_CLASS = "io.drover.cli.Drover";

    private ProcessText() {}

    /** Returns the arguments of {@code main} as they were typed. */
    public static String[] arguments(String[] decoded) {
        return File.separatorChar == '\\' && mayBeAltered(decoded) ? fromWindows(decoded) : decoded;
    }

    /** Spares most commands the loading of the native library. A VM pattern matches files in the current folder. */
    private static boolean mayBeAltered(String[] decoded) {
        return Arrays.stream(decoded)
                .anyMatch(argument -> argument.contains("?")
                        || (new File(argument).getParent() == null && new File(argument).exists()));
    }

    /** Returns what follows the jar or the main class in Java's command line; empty if it has neither. */
    static Optional<List<String>> programArguments(List<String> line) {
        for (int i = 1; i < line.size(); i++) {
            if (line.get(i - 1).equals("-jar") || line.get(i).equals(MAIN_CLASS)) {
                return Optional.of(line.subList(i + 1, line.size()));
            }
        }
        return Optional.empty();
    }

    private static String[] fromWindows(String[] decoded) {
        try {
            String line = NativeLibrary.getInstance("kernel32")
                    .getFunction("GetCommandLineW")
                    .invokeString(new Object[0], true);
            // In the service, the line is procrun's, and the arguments have arrived intact.
            return programArguments(List.of(Shell32Util.CommandLineToArgv(line)))
                    .map(own -> own.toArray(String[]::new))
                    .orElse(decoded);
        } catch (LinkageError e) {
            // A policy may forbid the native library.
            return decoded;
        }
    }
}
