package io.drover.platform.supervision;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Builds the command line that runs another Java program of this installation in its own process. */
public final class JavaCommand {
    /** The launchers' main flags for every process: a fast start, and no warnings about Netty and protobuf. */
    private static final List<String> COMMON_FLAGS = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xss512k",
            "-XX:-UsePerfData",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    /** Those for services, for a process that no launcher has started. */
    public static final List<String> SERVER_FLAGS =
            commonFlagsAnd("-XX:+ExitOnOutOfMemoryError", "-Xms64m", "-Xmx512m");

    /**
     * Set by the launcher to the space-separated JVM flags for child services: the small-server flags and the class
     * data archive.
     */
    private static final String FLAGS_PROPERTY = "drover.jvm.flags";

    /** The placeholder for the service name in those flags. */
    private static final String SERVICE = "{service}";

    private static final String ARCHIVE_FLAG = "-XX:SharedArchiveFile=";

    private JavaCommand() {}

    /** Returns the flags of every process, followed by these. */
    public static List<String> commonFlagsAnd(String... more) {
        return Stream.concat(COMMON_FLAGS.stream(), Stream.of(more)).toList();
    }

    /**
     * Returns the command for a small server.
     *
     * @param flags extra JVM flags, which override the small-server flags
     * @param mainClass the class to run, on this process's class path
     * @param arguments its arguments, service name first; no secrets, because every user can read them
     */
    public static List<String> of(List<String> flags, String mainClass, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(java());
        command.addAll(serverFlags(System.getProperty(FLAGS_PROPERTY, ""), arguments));
        command.add("-XX:+ExitOnOutOfMemoryError");
        command.addAll(flags);
        command.add("-cp");
        command.add(absolute(System.getProperty("java.class.path")));
        command.add(mainClass);
        command.addAll(arguments);
        return List.copyOf(command);
    }

    /** Drops the flag for a missing archive, which would also disable Java's default archive. */
    static List<String> serverFlags(String given, List<String> arguments) {
        if (given.isBlank()) {
            return SERVER_FLAGS;
        }
        String service = arguments.isEmpty() ? "" : arguments.get(0);
        return Stream.of(given.strip().split("\\s+", -1))
                .map(flag -> flag.replace(SERVICE, service))
                .filter(flag ->
                        !flag.startsWith(ARCHIVE_FLAG) || Files.exists(Path.of(flag.substring(ARCHIVE_FLAG.length()))))
                .toList();
    }

    private static String java() {
        boolean windows = System.getProperty("os.name").toLowerCase(Locale.ROOT).startsWith("windows");
        return Path.of(System.getProperty("java.home"), "bin", windows ? "java.exe" : "java")
                .toString();
    }

    /** Makes the class path absolute, so that the child process can use another working directory. */
    private static String absolute(String classPath) {
        List<String> elements = new ArrayList<>();
        for (String element : classPath.split(File.pathSeparator, -1)) {
            if (!element.isEmpty()) {
                elements.add(Path.of(element).toAbsolutePath().toString());
            }
        }
        return String.join(File.pathSeparator, elements);
    }
}
