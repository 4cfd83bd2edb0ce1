package io.drover.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.drover.cli.client.AgentList;
import io.drover.cli.client.ClusterClient;
import io.drover.cli.output.Format;
import io.drover.cli.output.Printer;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.Durations;
import io.drover.cli.shell.ExitCode;
import io.drover.cli.shell.ProcessText;
import io.drover.cli.shell.Sizes;
import io.drover.cli.shell.Surroundings;
import io.drover.model.text.SizeText;
import io.drover.model.text.TimeText;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;

/** The CLI entry point. Holds the global options and the state that all commands share. */
@Command(
        name = "drover",
        description = "Keeps the virtual machines of a cluster of hosts running.",
        mixinStandardHelpOptions = true,
        versionProvider = Drover.Version.class,
        scope = ScopeType.INHERIT,
        sortOptions = false,
        usageHelpAutoWidth = false)
public final class Drover {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private final Surroundings surroundings;
    private @Nullable ArrayNode list;

    @Option(
            names = "--agents",
            scope = ScopeType.INHERIT,
            paramLabel = "HOST:PORT,...",
            description = "Agents to ask, in this order. Default: $DROVER_AGENTS, or the file named by"
                    + " $DROVER_CLIENT_CONFIG, or .drover/client.yaml in the home folder, or the cluster of"
                    + " 'drover local up', or this host. A closed cluster also needs the file named by"
                    + " $DROVER_CREDENTIALS, or by 'credentials' in the client file.")
    private @Nullable String agents;

    @Option(
            names = {"-o", "--output"},
            scope = ScopeType.INHERIT,
            paramLabel = "FORMAT",
            converter = Format.Converter.class,
            description = "Output format: table, json or yaml. Default: table.")
    private Format format = Format.TABLE;

    @Option(
            names = {"-y", "--yes"},
            scope = ScopeType.INHERIT,
            description = "Do not ask before changing something.")
    private boolean yes;

    @Option(
            names = "--reason",
            scope = ScopeType.INHERIT,
            paramLabel = "TEXT",
            description = "Reason for the change; recorded in the events with your name.")
    private String reason = "";

    @Option(
            names = "--timeout",
            scope = ScopeType.INHERIT,
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "How long a change waits for a coordinator, and a watch for an agent. Default: 30s.")
    private Duration timeout = DEFAULT_TIMEOUT;

    @Option(
            names = "--no-color",
            scope = ScopeType.INHERIT,
            description = "No colours and no live display; the environment variable NO_COLOR does the same.")
    private boolean noColour;

    public Drover(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    /** Runs a command and exits with its code. */
    public static void main(String[] args) {
        System.exit(run(Surroundings.ofProcess(), ProcessText.arguments(args)));
    }

    /** Runs a command in the given environment and returns its exit code. */
    public static int run(Surroundings surroundings, String... args) {
        Drover program = new Drover(surroundings);
        CommandLine commandLine = CommandTree.of(program, args);
        Charset charset = Charset.defaultCharset();
        commandLine.setOut(new PrintWriter(surroundings.out(), true, charset));
        commandLine.setErr(new PrintWriter(surroundings.err(), true, charset));
        commandLine.setColorScheme(CommandLine.Help.defaultColorScheme(program.colours() ? Ansi.ON : Ansi.OFF));

        commandLine.setExecutionStrategy(program::execute);
        commandLine.setParameterExceptionHandler(program::misused);
        commandLine.setExecutionExceptionHandler(program::failed);
        return commandLine.execute(withLiteralReason(args));
    }

    /** picocli replaces an argument such as @oncall by that file's content, but not after an equals sign. */
    private static String[] withLiteralReason(String[] args) {
        List<String> line = new ArrayList<>(List.of(args));
        for (int i = 0; i + 1 < line.size(); i++) {
            if (line.get(i).equals("--reason") && line.get(i + 1).startsWith("@")) {
                line.set(i, "--reason=" + line.remove(i + 1));
            }
        }
        return line.toArray(String[]::new);
    }

    private int execute(CommandLine.ParseResult parsed) {
        for (CommandLine.ParseResult part = parsed; part != null; part = part.subcommand()) {
            part.matchedOptions().stream()
                    .filter(option -> Arrays.stream(option.converters()).anyMatch(Sizes.class::isInstance))
                    .flatMap(option -> option.stringValues().stream())
                    .forEach(size -> SizeText.warning(size, SizeText.Gb.BINARY).ifPresent(this::warn));
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    Surroundings surroundings() {
        return surroundings;
    }

    /** Returns a printer for standard output. */
    Printer printer() {
        return new Printer(surroundings.out(), format, colours(), list);
    }

    /** Runs work that prints several answers. Programs get them as one list, also if the work fails half-way. */
    ExitCode printingOneList(Supplier<ExitCode> work) {
        ArrayNode answers = JsonNodeFactory.instance.arrayNode();
        list = answers;
        try {
            return work.get();
        } finally {
            list = null;
            printer().print(() -> answers, List::of);
        }
    }

    /** Returns a client for the agents named by the options, the environment or a file. */
    ClusterClient client() {
        Quiet.libraries(surroundings);
        return client(AgentList.find(Optional.ofNullable(agents), surroundings));
    }

    ClusterClient client(AgentList list) {
        return new ClusterClient(list, timeout, this::note);
    }

    /** Prints a message for the operator to standard error. */
    void note(String text) {
        surroundings.err().println(Printer.harmless(TimeText.localize(text, surroundings.zone()), colours()));
        surroundings.err().flush();
    }

    /** Rewrites the times in the cluster's messages for the operator. */
    List<String> inLocalTime(List<String> lines) {
        return lines.stream()
                .map(line -> TimeText.localize(line, surroundings.zone()))
                .toList();
    }

    void warn(String text) {
        note("drover: warning: " + text);
    }

    /** The operator's reason; empty if none was given. */
    String reason() {
        return reason;
    }

    /** Whether to ask before a change. */
    boolean asks() {
        return surroundings.interactive() && !yes;
    }

    /** Whether the change can be confirmed, by {@code --yes} or at the terminal. */
    boolean isAnsweredFor() {
        return yes || surroundings.interactive();
    }

    /** Whether colours and live redrawing are allowed. */
    boolean colours() {
        return surroundings.ansi()
                && !noColour
                && surroundings.variable("NO_COLOR").isEmpty();
    }

    static Services services() {
        return ServiceLoader.load(Services.class)
                .findFirst()
                .orElseThrow(() -> CommandException.of(
                        ExitCode.FAILED,
                        "this installation has no services",
                        "no implementation of " + Services.class.getName() + " is on the class path",
                        "reinstall Drover"));
    }

    static HostServices hostServices() {
        return ServiceLoader.load(HostServices.class)
                .findFirst()
                .orElseThrow(() -> CommandException.of(
                        ExitCode.FAILED,
                        "this installation cannot reach Hyper-V hosts",
                        "no implementation of " + HostServices.class.getName() + " is on the class path",
                        "reinstall Drover"));
    }

    private int misused(ParameterException e, String[] args) {
        if (e.getCause() instanceof CommandException cause) {
            return complain(cause);
        }
        CommandLine at = e.getCommandLine();
        boolean isGroup = !(at.getCommandSpec().userObject() instanceof Callable);
        boolean isMistyped = e instanceof CommandLine.UnmatchedArgumentException;
        if (isGroup && !isMistyped) {
            note(at.getUsageMessage());
        }
        StringBuilder text = new StringBuilder("drover: ").append(e.getMessage());
        for (String suggestion : suggestions(e)) {
            text.append("\n  to do: did you mean '").append(suggestion).append("'?");
        }
        if (isGroup && isMistyped && suggestions(e).isEmpty()) {
            text.append("\n  to do: choose one of ")
                    .append(String.join(", ", at.getSubcommands().keySet()));
        }
        text.append("\n  help:  ").append(at.getCommandSpec().qualifiedName()).append(" --help");
        note(text.toString());
        return ExitCode.USAGE.number();
    }

    private static List<String> suggestions(ParameterException e) {
        return e instanceof CommandLine.UnmatchedArgumentException unmatched ? unmatched.getSuggestions() : List.of();
    }

    private int failed(Exception e, CommandLine at, CommandLine.ParseResult parsed) {
        if (e instanceof CommandException failure) {
            return complain(failure);
        }
        note("drover: " + at.getCommandSpec().qualifiedName() + " broke\n  why:   " + e
                + "\n  to do: report it, with what DROVER_DEBUG=1 adds");
        if (surroundings.variable("DROVER_DEBUG").isPresent()) {
            e.printStackTrace(surroundings.err());
        }
        return ExitCode.FAILED.number();
    }

    private int complain(CommandException failure) {
        note(failure.text());
        return failure.code().number();
    }

    /** Reads the version from the JAR's manifest. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Optional.ofNullable(Drover.class.getPackage().getImplementationVersion())
                    .orElse("of a build without an archive");
            return new String[] {"drover " + version};
        }
    }
}
