package io.drover.shell;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A command's environment, which tests can replace.
 *
 * @param environment the environment variables
 * @param home the account's home folder
 * @param account name of the account that runs the command
 * @param out where data goes
 * @param err where progress, notes and errors go
 * @param answers supplies the next line typed at the terminal; empty at the end of input
 * @param interactive whether a terminal is attached
 * @param ansi whether that terminal supports ANSI sequences
 * @param clock the wall clock
 * @param zone the time zone used in tables
 */
public record Surroundings(
        Map<String, String> environment,
        Path home,
        String account,
        PrintStream out,
        PrintStream err,
        Supplier<Optional<String>> answers,
        boolean interactive,
        boolean ansi,
        InstantSource clock,
        ZoneId zone) {
    public Surroundings {
        environment = Map.copyOf(environment);
    }

    /** Returns this process's environment. */
    public static Surroundings ofProcess() {
        Map<String, String> environment = System.getenv();
        Optional<Console> terminal = terminal();
        return new Surroundings(
                environment,
                Path.of(System.getProperty("user.home", ".")),
                account(environment),
                System.out,
                System.err,
                () -> terminal.map(Console::readLine),
                terminal.isPresent(),
                terminal.isPresent() && understandsAnsi(environment, System.getProperty("os.name", "")),
                InstantSource.system(),
                ZoneId.systemDefault());
    }

    /** Asks for secrets without showing them. Without a terminal, reads one line of standard input for each. */
    public static Map<String, String> askSecrets(List<String> names) throws IOException {
        Map<String, String> secrets = new HashMap<>();
        Optional<Console> terminal = terminal();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String name : names) {
            Optional<String> line = terminal.isPresent()
                    ? Optional.ofNullable(terminal.get().readPassword("%s: ", name))
                            .map(String::new)
                    : Optional.ofNullable(input.readLine());
            secrets.put(name, line.orElseThrow(() -> new IOException("no " + name + " was entered")));
        }
        return secrets;
    }

    /** An environment variable, if it is set and not empty. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    /** Returns the per-user folder for the client's files, which is the same on every OS. */
    public Path folder() {
        return home.resolve(".drover");
    }

    /**
     * Returns the terminal, if one is attached. Before Java 22 a console exists only in that case. Since then one
     * always exists, and it reports whether it is a terminal.
     */
    @SuppressWarnings("SystemConsoleNull")
    private static Optional<Console> terminal() {
        Console console = System.console();
        if (console == null) {
            return Optional.empty();
        }
        try {
            Object answer = Console.class.getMethod("isTerminal").invoke(console);
            return Boolean.TRUE.equals(answer) ? Optional.of(console) : Optional.empty();
        } catch (NoSuchMethodException olderJava) {
            return Optional.of(console);
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    private static String account(Map<String, String> environment) {
        String name = System.getProperty("user.name", "unknown");
        String domain = environment.getOrDefault("USERDOMAIN", "");
        return domain.isEmpty() ? name : domain + "\\" + name;
    }

    /** The classic Windows console prints the sequences literally; newer terminals identify themselves. */
    static boolean understandsAnsi(Map<String, String> environment, String system) {
        String terminal = environment.getOrDefault("TERM", "");
        if (system.toLowerCase(Locale.ROOT).startsWith("windows")) {
            return environment.containsKey("WT_SESSION")
                    || "ON".equals(environment.get("ConEmuANSI"))
                    || !terminal.isEmpty();
        }
        return !terminal.isEmpty() && !"dumb".equals(terminal);
    }
}
