package io.drover.cli;

import io.drover.cli.command.Quiet;
import io.drover.cli.command.RootCommand;
import io.drover.cli.output.PluginLine;
import io.drover.model.text.NearMiss;
import io.drover.model.text.SizeText;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.ProcessText;
import io.drover.shell.Sizes;
import io.drover.shell.Surroundings;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ParameterException;

/** The CLI entry point. Parses the command line, runs the command, and reports its errors. */
public final class Drover {
    /** With one of these arguments, the process is a service, or does not call an agent. */
    private static final Set<String> WITHOUT_CLIENT = Set.of(
            "agent", "guard", "witness", "zookeeper", "inspect", "completion", "--help", "-h", "--version", "-V");

    private final RootCommand program;

    /** A monitoring system would take the exit code of a mistyped option for a critical finding. */
    private final boolean isPlugin;

    private Drover(RootCommand program, boolean isPlugin) {
        this.program = program;
        this.isPlugin = isPlugin;
    }

    /** Runs a command and exits with its code. */
    public static void main(String[] args) {
        Surroundings surroundings = Surroundings.ofProcess();
        if (args.length > 0 && Collections.disjoint(List.of(args), WITHOUT_CLIENT)) {
            Quiet.loadAhead(surroundings);
        }
        System.exit(run(surroundings, ProcessText.arguments(args)));
    }

    /** Runs a command in the given environment and returns its exit code. */
    public static int run(Surroundings surroundings, String... args) {
        RootCommand program = new RootCommand(surroundings);
        Drover drover = new Drover(program, List.of(args).contains(PluginLine.OPTION));
        CommandLine commandLine = CommandTree.of(new CommandLine(program), args);
        commandLine.setOut(
                new PrintWriter(surroundings.out(), true, surroundings.out().charset()));
        commandLine.setErr(
                new PrintWriter(surroundings.err(), true, surroundings.err().charset()));
        commandLine.setColorScheme(CommandLine.Help.defaultColorScheme(program.colours() ? Ansi.ON : Ansi.OFF));

        commandLine.setExecutionStrategy(drover::execute);
        commandLine.setParameterExceptionHandler(drover::misused);
        commandLine.setExecutionExceptionHandler(drover::failed);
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
                    .forEach(size -> SizeText.warning(size, SizeText.Gb.BINARY).ifPresent(program::warn));
        }
        parsed.asCommandLineList().stream()
                .filter(CommandLine::isUsageHelpRequested)
                .forEach(HelpSections::install);
        return new CommandLine.RunLast().execute(parsed);
    }

    private int misused(ParameterException e, String[] args) {
        if (e.getCause() instanceof CommandException cause) {
            return complain(cause);
        }
        CommandLine at = e.getCommandLine();
        boolean isGroup = !(at.getCommandSpec().userObject() instanceof Callable);
        boolean isMistyped = e instanceof CommandLine.UnmatchedArgumentException;
        if (isGroup && !isMistyped) {
            HelpSections.install(at);
            program.note(at.getUsageMessage());
        }
        StringBuilder text = new StringBuilder("drover: ").append(e.getMessage());
        if (e instanceof CommandLine.UnmatchedArgumentException unmatched) {
            remedies(unmatched).forEach(remedy -> text.append("\n  to do: ").append(remedy));
        }
        text.append("\n  help:  ").append(at.getCommandSpec().qualifiedName()).append(" --help");
        return complain(text.toString(), ExitCode.USAGE);
    }

    /** Lists the commands in place of picocli's guesses, which go by pairs of letters and are mostly wrong. */
    private static List<String> remedies(CommandLine.UnmatchedArgumentException e) {
        List<String> commands = e.getCommandLine().getSubcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .map(CommandLine.Model.CommandSpec::name)
                .distinct()
                .sorted()
                .toList();
        if (e.isUnknownOption() || commands.isEmpty()) {
            return e.getSuggestions().stream()
                    .map(option -> "did you mean '" + option + "'?")
                    .toList();
        }
        return List.of("choose one of " + String.join(", ", commands)
                + NearMiss.hint(e.getUnmatched().get(0), commands));
    }

    private int failed(Exception e, CommandLine at, CommandLine.ParseResult parsed) {
        if (e instanceof CommandException failure) {
            return complain(failure);
        }
        int code = complain(
                "drover: " + at.getCommandSpec().qualifiedName() + " failed with an internal error" + "\n  why:   " + e
                        + "\n"
                        + "  to do: run the command again with DROVER_DEBUG=1, and include the output in a bug"
                        + " report",
                ExitCode.FAILED);
        if (program.surroundings().variable("DROVER_DEBUG").isPresent()) {
            e.printStackTrace(program.surroundings().err());
        }
        return code;
    }

    private int complain(CommandException failure) {
        return complain(failure.text(), failure.code());
    }

    private int complain(String text, ExitCode code) {
        if (isPlugin) {
            return PluginLine.failed(text).print(program.surroundings().out());
        }
        program.note(text);
        return code.number();
    }
}
