package io.drover.cli.shell;

import com.sun.jna.NativeLibrary;
import com.sun.jna.platform.win32.Shell32Util;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;

/**
 * Keeps names such as Büro-PC whole under the C locale, which cron jobs and containers have. Java then reads arguments
 * and writes output as ASCII, although such systems use UTF-8. On Windows it reads arguments in the system's code
 * page, and puts a question mark for each character outside it.
 */
public final class ProcessText {
    /** Linux. */
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private ProcessText() {}

    /** Returns the arguments of {@code main}, decoded anew if Java could not decode them and the system has them. */
    public static String[] arguments(String[] decoded) {
        if (File.separatorChar == '\\' && Arrays.stream(decoded).anyMatch(argument -> argument.contains("?"))) {
            return fromWindows(decoded);
        } else if (!isAscii() || Arrays.stream(decoded).noneMatch(argument -> argument.contains("\ufffd"))) {
            return decoded;
        }
        try {
            String[] all = Files.readString(COMMAND_LINE).split("\0", -1);
            int end = all.length - 1;
            return end > decoded.length ? Arrays.copyOfRange(all, end - decoded.length, end) : decoded;
        } catch (IOException e) {
            return decoded;
        }
    }

    private static String[] fromWindows(String[] decoded) {
        try {
            String line = NativeLibrary.getInstance("kernel32")
                    .getFunction("GetCommandLineW")
                    .invokeString(new Object[0], true);
            String[] all = Shell32Util.CommandLineToArgv(line);
            String[] own = Arrays.copyOfRange(all, Math.max(0, all.length - decoded.length), all.length);
            // Java's launcher also expands wildcards, which may shift the arguments.
            return Arrays.equals(own, decoded, Comparator.comparingInt(String::length)) ? own : decoded;
        } catch (LinkageError e) {
            // A policy may forbid the native library.
            return decoded;
        }
    }

    /** Returns a standard stream that writes UTF-8 where it would write ASCII. */
    static PrintStream stream(PrintStream standard) {
        return isAscii() ? new PrintStream(standard, true, StandardCharsets.UTF_8) : standard;
    }

    private static boolean isAscii() {
        String encoding = System.getProperty("native.encoding", "");
        return encoding.equals("ANSI_X3.4-1968") || encoding.equals("US-ASCII");
    }
}
