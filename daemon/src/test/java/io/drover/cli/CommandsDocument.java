package io.drover.cli;

import io.drover.shell.ExitCode;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The reference of all commands, made from the commands themselves. */
final class CommandsDocument {
    private static final String HEAD = """
            # Commands

            Generated from the commands' help by `DocumentsTest`; do not edit.

            Data goes to standard output. Progress and notes go to standard error. Every command accepts the options of
            [drover](#drover). In a terminal, a command that changes something shows its plan and asks for confirmation.
            Ctrl-C stops the progress display, but the operation continues.

            Write durations as `500ms`, `90s`, `5m`, `1h30m` or `2d`, and sizes as `64MiB` or `4GiB` (powers of 1024).
            [JSON output](json.md) describes the format of `-o json`.

            ## Which agents are asked

            The list of agents comes from the first of these sources that exists:

            1. The option `--agents`.
            2. The environment variable `DROVER_AGENTS`.
            3. The file that `DROVER_CLIENT_CONFIG` points to.
            4. `.drover/client.yaml` in your home folder, with a line such as `agents: [hv1:7443, hv2:7443]`.
            5. `.drover/local.yaml` in your home folder, which `drover local up` writes.
            6. The agent on this host.

            The command tries the agents in order, for two seconds each. Any agent can handle any request.

            ## Exit codes

            """;

    private final List<CommandSpec> commands;

    CommandsDocument(List<CommandSpec> commands) {
        this.commands = commands;
    }

    String text() {
        StringBuilder text = new StringBuilder(HEAD);
        text.append("| code | meaning |\n|---|---|\n");
        for (ExitCode code : ExitCode.values()) {
            text.append("| ")
                    .append(code.number())
                    .append(" | ")
                    .append(code.meaning())
                    .append(" |\n");
        }
        commands.forEach(command -> append(command, text));
        return text.toString();
    }

    private static void append(CommandSpec command, StringBuilder text) {
        text.append("\n## ").append(command.qualifiedName()).append("\n\n");
        text.append(String.join("\n", command.usageMessage().description())).append('\n');
        StringBuilder rows = new StringBuilder();
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            row(parameter.paramLabel(), parameter.description(), rows);
        }
        for (OptionSpec option : command.options()) {
            if (!option.inherited() && !option.usageHelp() && !option.versionHelp()) {
                String label = option.arity().max() == 0 ? "" : " " + option.paramLabel();
                row(String.join(", ", option.names()) + label, option.description(), rows);
            }
        }
        if (rows.length() > 0) {
            text.append("\n| | |\n|---|---|\n").append(rows);
        }
        List<String> examples = HelpSections.examples(command);
        if (!examples.isEmpty()) {
            text.append("\n```sh\n").append(String.join("\n", examples)).append("\n```\n");
        }
    }

    private static void row(String name, String[] description, StringBuilder rows) {
        rows.append("| `")
                .append(name)
                .append("` | ")
                .append(String.join(" ", description))
                .append(" |\n");
    }
}
