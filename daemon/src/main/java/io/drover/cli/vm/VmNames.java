package io.drover.cli.vm;

import io.drover.cli.command.Lookup;
import io.drover.cli.command.RootCommand;
import io.drover.client.ClusterClient;
import io.drover.model.VmId;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.VmStatus;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The VMs that a command changes, named one by one or by patterns with * and ?. A pattern skips discovered roles. */
record VmNames(List<String> given) {
    /** No VM's name in the cluster has these characters. */
    private static boolean isPattern(String text) {
        return text.contains("*") || text.contains("?");
    }

    boolean hasPattern() {
        return given.stream().anyMatch(VmNames::isPattern);
    }

    boolean isOne() {
        return given.size() == 1 && !hasPattern();
    }

    /** Returns which of the hosts' names are meant, in any case. What is one of them is no pattern. */
    Predicate<String> among(Set<String> names) {
        return given.stream()
                .<Predicate<String>>map(text -> names.contains(text) ? text::equals : matcher(text))
                .reduce(name -> false, Predicate::or);
    }

    private static Predicate<String> matcher(String text) {
        String regex = Pattern.quote(text).replaceAll("\\*+", "\\\\E.*\\\\Q").replace("?", "\\E.\\Q");
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
                .asMatchPredicate();
    }

    /** Acts on the clustered VM that is named, or else on all that are meant. */
    ExitCode act(ClusterClient client, Function<String, ExitCode> one, Function<List<String>, ExitCode> several) {
        if (isOne()) {
            String typed = given.get(0);
            // Only a name that the cluster cannot have needs the status.
            return one.apply(
                    VmId.of(typed).value().equals(typed)
                            ? typed
                            : Lookup.byNameOnHost(client.statusOf(typed), typed).orElse(typed));
        }
        // A mistyped name is found before anything is changed.
        return several.apply(in(client.status()));
    }

    /** Acts on VMs one after the other. A refusal does not hold up the rest. */
    static ExitCode eachOf(List<String> names, RootCommand program, Function<String, ExitCode> act) {
        return program.printingOneList(() -> {
            ExitCode code = ExitCode.DONE;
            for (String name : names) {
                ExitCode ended = tryOne(program, name, act);
                code = code == ExitCode.DONE ? ended : code;
            }
            return code;
        });
    }

    /** Returns the names of the clustered VMs that are meant. */
    List<String> in(GetStatusResponse status) {
        return given.stream()
                .flatMap(each -> named(Lookup.known(status), each).stream())
                .distinct()
                .toList();
    }

    private static ExitCode tryOne(RootCommand program, String name, Function<String, ExitCode> act) {
        try {
            return act.apply(name);
        } catch (CommandException e) {
            if (e.code() != ExitCode.REFUSED) {
                throw e;
            }
            program.note(e.text());
            return e.code();
        }
    }

    private static List<String> named(GetStatusResponse status, String text) {
        if (!isPattern(text) || Lookup.byNameOnHost(status, text).isPresent()) {
            return List.of(Lookup.vm(status, text).getName());
        }
        Predicate<String> matches = matcher(text);
        List<VmStatus> matching = status.getVmsList().stream()
                .filter(vm -> matches.test(vm.getName()))
                .toList();
        List<String> names = matching.stream()
                .filter(vm -> !vm.getSpec().getDiscovered())
                .map(VmStatus::getName)
                .toList();
        if (names.isEmpty()) {
            String why = matching.isEmpty() ? "" : "a pattern skips the roles that nobody has added; give their names";
            throw CommandException.of(
                    ExitCode.USAGE, "no VM matches '" + text + "'", why, "list them with: drover vm list");
        }
        return names;
    }
}
