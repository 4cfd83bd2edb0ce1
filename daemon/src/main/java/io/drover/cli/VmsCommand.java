package io.drover.cli;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.ExitCode;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.VmStatus;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Parameters;

/** A command that acts on VMs, one after the other. With several, a refusal does not hold up the rest. */
abstract class VmsCommand extends WriteCommand {
    @Parameters(paramLabel = "VM", arity = "1..*", description = "Names of the VMs, or patterns with * and ?.")
    private List<String> given = List.of();

    abstract ExitCode run(ClusterClient client, String name);

    @Override
    final ExitCode run(ClusterClient client) {
        if (given.size() == 1 && !isPattern(given.get(0))) {
            return run(client, given.get(0));
        }
        GetStatusResponse status = client.status();
        // A mistyped name is found before anything is changed.
        List<String> names = given.stream()
                .flatMap(each -> named(status, each).stream())
                .distinct()
                .toList();
        return program().printingOneList(() -> {
            ExitCode code = ExitCode.DONE;
            for (String name : names) {
                ExitCode ended = tryOne(client, name);
                code = code == ExitCode.DONE ? ended : code;
            }
            return code;
        });
    }

    private ExitCode tryOne(ClusterClient client, String name) {
        try {
            return run(client, name);
        } catch (CommandException e) {
            if (e.code() != ExitCode.REFUSED) {
                throw e;
            }
            program().note(e.text());
            return e.code();
        }
    }

    /** No VM's name has these characters. */
    private static boolean isPattern(String text) {
        return text.contains("*") || text.contains("?");
    }

    private static List<String> named(GetStatusResponse status, String text) {
        if (!isPattern(text)) {
            return List.of(Lookup.vm(status, text).getName());
        }
        String regex = Pattern.quote(text).replaceAll("\\*+", "\\\\E.*\\\\Q").replace("?", "\\E.\\Q");
        List<String> names = status.getVmsList().stream()
                .map(VmStatus::getName)
                .filter(Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
                        .asMatchPredicate())
                .toList();
        if (names.isEmpty()) {
            throw CommandException.of(
                    ExitCode.USAGE, "no VM matches '" + text + "'", "", "list them with: drover vm list");
        }
        return names;
    }
}
