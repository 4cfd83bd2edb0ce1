package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Types the commands of one of the {@link Manual}'s procedures on a cluster, whose node1 is the manual's hv1. Each must
 * exit with 0. A step names a command by a part of its text in the manual, and fails if the manual has lost that.
 */
final class Procedure {
    /** What a person does or checks at a command. */
    interface Action {
        /** Takes the standard output of the latest {@code drover} command. */
        void run(String printed) throws Exception;
    }

    private static final Pattern ARGUMENT = Pattern.compile("(?:[^ '\"]|'[^']*'|\"[^\"]*\")+");

    /** Drover asks before these, and nobody is at the terminal. */
    private static final Pattern NEEDS_CONFIRMATION = Pattern.compile(
            "drover (node (fence|confirm-dead|evict|replace)|quorum force|host test-failover|vm repair|integration set) .*|drover rolling-update start");

    /** These run only on Windows. {@code deploy/check-powershell} runs them against a mock. */
    private static final Pattern FOR_WINDOWS =
            Pattern.compile("\\.\\\\windows\\\\.*|Get-ChildItem -Recurse \\| Unblock-File");

    private final HypervCluster cluster;
    private final String title;
    private final List<String> commands;
    private final Map<String, String> replacements = new LinkedHashMap<>();
    private final Map<String, Action> after = new LinkedHashMap<>();
    private final Map<String, Action> instead = new LinkedHashMap<>();

    /** Takes a title such as {@code hosts: Add a host}. */
    Procedure(HypervCluster cluster, String title) throws IOException {
        this.cluster = cluster;
        this.title = title;
        commands = Manual.procedures().getOrDefault(title, List.of());
        assertThat(commands).as("the commands of '%s'", title).isNotEmpty();
    }

    /** Replaces an example of the manual, such as a VM's name. */
    @CanIgnoreReturnValue
    Procedure with(String example, Object own) {
        replacements.put(known(example), own.toString());
        return this;
    }

    /** Adds what happens after each command that contains this text. */
    @CanIgnoreReturnValue
    Procedure after(String text, Action action) {
        after.put(known(text), action);
        return this;
    }

    /** Gives the effect of a command that needs Windows. */
    @CanIgnoreReturnValue
    Procedure instead(String text, Action action) {
        instead.put(known(text), action);
        return this;
    }

    private String known(String text) {
        assertThat(commands).as("the commands of '%s'", title).anyMatch(command -> command.contains(text), text);
        return text;
    }

    /** Runs the commands in order, and returns all that they printed. */
    @CanIgnoreReturnValue
    String follow() throws Exception {
        StringBuilder transcript = new StringBuilder();
        String printed = "";
        for (String command : commands) {
            List<Action> actions = new ArrayList<>(actionsAt(command, instead));
            if (command.startsWith("drover ")) {
                Command.Result result = cluster.drover(argumentsOf(command));
                transcript.append(result.all());
                assertThat(result.code())
                        .as(() -> title + "\n" + transcript + cluster.story())
                        .isZero();
                printed = result.out();
            } else if (actions.isEmpty()) {
                assertThat(command).as("a command that no step runs").matches(FOR_WINDOWS);
            }
            actions.addAll(actionsAt(command, after));
            for (Action action : actions) {
                action.run(printed);
            }
        }
        return transcript.toString();
    }

    private static List<Action> actionsAt(String command, Map<String, Action> actions) {
        return actions.keySet().stream()
                .filter(command::contains)
                .map(actions::get)
                .toList();
    }

    private String[] argumentsOf(String command) {
        String line = NEEDS_CONFIRMATION.matcher(command).matches() ? command + " --yes" : command;
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            line = line.replace(replacement.getKey(), replacement.getValue());
        }
        return ARGUMENT.matcher(line.replaceAll("\\bhv(\\d)\\b", "node$1"))
                .results()
                .skip(1)
                .map(argument -> argument.group().replaceAll("['\"]", ""))
                .toArray(String[]::new);
    }
}
