package io.drover.cli;

import io.drover.cli.client.AgentList;
import io.drover.cli.shell.Surroundings;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for a plain {@code drover status}. Loading gRPC and picocli takes twenty times as long as starting Java,
 * so an agent of this host, which has them loaded, runs the command: see {@link StatusMailbox}. If none does, the launcher
 * runs the ordinary command.
 *
 * <p>Every class that is loaded counts here, and no library is on the class path. A socket alone would double the time, and
 * so would lambdas or streams.
 */
public final class QuickStatus {
    /** The mailbox's name in an agent's data folder. */
    static final String MAILBOX = "status";

    static final int NO_ANSWER = -1;

    /** Is added to an answer's exit code, so that launchers can tell it from any failure, Java's own included. */
    private static final int ANSWERED = 100;

    /** An agent that has not taken a question by then has ended or hangs. */
    private static final long TAKING_NANOS = 250_000_000;

    private static final long ANSWERING_NANOS = 2_000_000_000;
    private static final long POLL_NANOS = 500_000;
    private static final String DIRECTORY = "directory: ";

    private final Map<String, String> environment;
    private final File folder;
    private final boolean colours;
    private final File jar;

    /**
     * Prepares the question.
     *
     * @param folder the account's {@code .drover} folder
     * @param jar only an agent that started from a jar of the same age answers, since versions render differently
     */
    QuickStatus(Map<String, String> environment, File folder, boolean colours, File jar) {
        this.environment = environment;
        this.folder = folder;
        this.colours = colours;
        this.jar = jar;
    }

    /** Prints the status and exits with 100 plus its code, or with 99. The argument is the path of the jar. */
    public static void main(String[] args) {
        Map<String, String> environment = System.getenv();
        boolean colours = Surroundings.isAnsiTerminal()
                && environment.getOrDefault("NO_COLOR", "").isEmpty();
        File folder = new File(System.getProperty("user.home", "."), ".drover");
        // Unlike exit, this loads no logger.
        Runtime.getRuntime()
                .halt(ANSWERED
                        + new QuickStatus(environment, folder, colours, new File(args[0]))
                                .print(Surroundings.standardOutput()));
    }

    /** Prints the answer of the first agent that takes the question, and returns the exit code. */
    int print(PrintStream out) {
        for (File data : dataFolders()) {
            File answer = new File(new File(data, MAILBOX), Long.toHexString(System.nanoTime()));
            try {
                if (ask(answer)) {
                    return print(answer, out);
                }
            } catch (IOException e) {
                // No agent runs there, or this account may not ask it.
            }
        }
        return NO_ANSWER;
    }

    /** An answer is the exit code in one byte, then the output in UTF-8. */
    private static int print(File answer, PrintStream out) {
        if (!await(answer, true, ANSWERING_NANOS)) {
            return NO_ANSWER;
        }
        try (InputStream file = new FileInputStream(answer)) {
            int code = file.read();
            out.print(new String(file.readAllBytes(), StandardCharsets.UTF_8));
            out.flush();
            return code < 0 ? NO_ANSWER : code;
        } catch (IOException e) {
            return NO_ANSWER;
        }
    }

    /**
     * Returns whether the agent took the question. That is the name of an empty file: creating one is atomic, and
     * overwrites nothing.
     */
    private boolean ask(File answer) throws IOException {
        StringBuilder name = new StringBuilder(answer.getName());
        for (String part : List.of(
                Long.toString(jar.lastModified()),
                Boolean.toString(colours),
                environment.getOrDefault(AgentList.AGENTS_VARIABLE, ""),
                clientFile(),
                path(AgentList.CREDENTIALS_VARIABLE))) {
            name.append(',');
            for (byte each : part.getBytes(StandardCharsets.UTF_8)) {
                if (Character.isLetterOrDigit(each)) {
                    name.append((char) each);
                } else {
                    name.append('%').append(Integer.toHexString(0x100 | (each & 0xff)), 1, 3);
                }
            }
        }
        File question = new File(answer.getParentFile(), name.toString());
        return question.createNewFile() && (await(question, false, TAKING_NANOS) || !question.delete());
    }

    private static boolean await(File file, boolean exists, long nanos) {
        long begun = System.nanoTime();
        while (file.exists() != exists) {
            if (System.nanoTime() - begun > nanos) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    /** Returns the file that {@link AgentList} would read. The agent could not tell a missing file from a hidden one. */
    private String clientFile() {
        String named = path(AgentList.FILE_VARIABLE);
        for (String name : new String[] {AgentList.OWN_FILE, AgentList.LOCAL_FILE}) {
            if (named.isEmpty() && new File(folder, name).exists()) {
                named = new File(folder, name).getAbsolutePath();
            }
        }
        return named;
    }

    private String path(String variable) {
        String value = environment.getOrDefault(variable, "");
        return value.isEmpty() ? "" : new File(value).getAbsolutePath();
    }

    /** Returns where agents usually keep their data. Any of them will do, since it asks those that the caller names. */
    private List<File> dataFolders() {
        List<File> found = new ArrayList<>();
        File[] nodes = localCluster();
        if (nodes != null) {
            found.addAll(Arrays.asList(nodes));
        }
        found.add(new File(folder, "data"));
        String programData = environment.get("ProgramData");
        found.add(programData == null ? new File("/var/lib/drover") : new File(programData, "Drover/data"));
        return found;
    }

    /** Lists the folder of the cluster that {@code drover local up} started, which has a data folder for each node. */
    private File @Nullable [] localCluster() {
        try (InputStream file = new FileInputStream(new File(folder, AgentList.LOCAL_FILE))) {
            for (String line : new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1)) {
                if (line.startsWith(DIRECTORY)) {
                    return new File(line.substring(DIRECTORY.length())
                                    .replace("\"", "")
                                    .trim())
                            .listFiles();
                }
            }
            return null;
        } catch (IOException e) {
            return null;
        }
    }
}
