package io.drover.cli.command;

import io.drover.cli.output.Format;
import io.drover.cli.output.Printer;
import io.drover.client.AgentList;
import io.drover.client.ClusterClient;
import io.drover.model.text.TimeText;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** The global options and the state that all commands share. */
@Command(
        name = "drover",
        description = "High availability for Hyper-V and QEMU virtual machines.",
        mixinStandardHelpOptions = true,
        versionProvider = RootCommand.Version.class,
        scope = ScopeType.INHERIT,
        sortOptions = false,
        usageHelpAutoWidth = false)
public final class RootCommand {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private final Surroundings surroundings;
    private @Nullable ArrayNode list;

    @Option(
            names = "--agents",
            scope = ScopeType.INHERIT,
            paramLabel = "HOST:PORT,...",
            description = "The agents to contact, in this order."
                    + " Default: the first available of $DROVER_AGENTS, the client file in"
                    + " $DROVER_CLIENT_CONFIG, .drover/client.yaml in the home folder, the cluster of"
                    + " 'drover local up', and this host. A secured cluster also requires a credentials"
                    + " file: set $DROVER_CREDENTIALS, or 'credentials' in the client file.")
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
            description = "Do not ask for confirmation.")
    private boolean yes;

    @Option(
            names = "--reason",
            scope = ScopeType.INHERIT,
            paramLabel = "TEXT",
            description = "The reason for the change. It is recorded in the events with your name.")
    private String reason = "";

    @Option(
            names = "--timeout",
            scope = ScopeType.INHERIT,
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "How long to wait for a coordinator when making a change, or for an agent when"
                    + " watching progress. Default: 30s.")
    private Duration timeout = DEFAULT_TIMEOUT;

    @Option(
            names = "--no-color",
            scope = ScopeType.INHERIT,
            description = "Disable colours and the live progress display."
                    + " The environment variable NO_COLOR has the same effect.")
    private boolean noColour;

    public RootCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    public Surroundings surroundings() {
        return surroundings;
    }

    /** Returns a printer for standard output. */
    public Printer printer() {
        return new Printer(surroundings.out(), format, colours(), list);
    }

    /** Runs work that prints several answers. Programs get them as one list, also if the work fails half-way. */
    public ExitCode printingOneList(Supplier<ExitCode> work) {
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
    public ClusterClient client() {
        // The credentials are read while the libraries still load.
        AgentList found = AgentList.find(Optional.ofNullable(agents), surroundings);
        Quiet.libraries(surroundings);
        return client(found);
    }

    public ClusterClient client(AgentList list) {
        return new ClusterClient(list, timeout, this::note);
    }

    /** Prints a message for the operator to standard error. */
    public void note(String text) {
        surroundings.err().println(Printer.harmless(TimeText.localize(text, surroundings.zone()), colours()));
        surroundings.err().flush();
    }

    /** Rewrites the times in the cluster's messages for the operator. */
    public List<String> inLocalTime(List<String> lines) {
        return lines.stream()
                .map(line -> TimeText.localize(line, surroundings.zone()))
                .toList();
    }

    public void warn(String text) {
        note("drover: warning: " + text);
    }

    /** The operator's reason; empty if none was given. */
    public String reason() {
        return reason;
    }

    /** Whether to ask before a change. */
    public boolean asks() {
        return surroundings.interactive() && !yes;
    }

    /** Whether the change can be confirmed, by {@code --yes} or at the terminal. */
    public boolean isAnsweredFor() {
        return yes || surroundings.interactive();
    }

    /** Whether colours and live redrawing are allowed. */
    public boolean colours() {
        return surroundings.ansi()
                && !noColour
                && surroundings.variable("NO_COLOR").isEmpty();
    }

    public static Services services() {
        return ServiceLoader.load(Services.class)
                .findFirst()
                .orElseThrow(() -> CommandException.of(
                        ExitCode.FAILED,
                        "this installation has no services",
                        "no implementation of " + Services.class.getName() + " is on the class path",
                        "reinstall Drover"));
    }

    public static HostServices hostServices() {
        return ServiceLoader.load(HostServices.class)
                .findFirst()
                .orElseThrow(() -> CommandException.of(
                        ExitCode.FAILED,
                        "this installation cannot reach Hyper-V hosts",
                        "no implementation of " + HostServices.class.getName() + " is on the class path",
                        "reinstall Drover"));
    }

    /** Reads the version from the JAR's manifest. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Optional.ofNullable(RootCommand.class.getPackage().getImplementationVersion())
                    .orElse("(development build)");
            return new String[] {"drover " + version};
        }
    }
}
