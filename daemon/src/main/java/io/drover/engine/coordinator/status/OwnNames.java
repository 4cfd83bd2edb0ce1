package io.drover.engine.coordinator.status;

import io.drover.model.NodeId;
import io.drover.model.inspection.GradedAnswer;
import io.drover.model.report.GuestReport;
import io.drover.model.report.HostReading;
import io.drover.model.text.ShellWords;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Gives VMs and hosts back the names that Windows has for them. The rules of an agent word everything with names that are
 * valid in Drover, such as {@code Dev_Test-8ffe}, which nobody finds in Failover Cluster Manager. Pure.
 */
final class OwnNames {
    private final Map<String, String> inTexts = new HashMap<>();
    private final Map<String, String> inCommands = new HashMap<>();
    private final UnaryOperator<String> texts;
    private final UnaryOperator<String> commands;

    OwnNames(Map<NodeId, HostReading> hosts) {
        hosts.forEach((id, host) -> {
            String computer = host.abilities().computer().toLowerCase(Locale.ROOT);
            String own = id.equals(NodeId.ofComputer(computer))
                    ? computer
                    : host.name().toLowerCase(Locale.ROOT);
            if (!own.equals(id.value())) {
                inTexts.put(id.value(), own);
            }
            host.guests().stream()
                    .filter(guest -> !guest.nameOnHost().isEmpty())
                    .forEach(this::add);
        });
        texts = replacing(inTexts);
        commands = replacing(inCommands);
    }

    /** Hyper-V allows two VMs of one name, which only their identifiers tell apart. */
    private void add(GuestReport guest) {
        boolean isNamesake = guest.vm().isQualifiedBy(guest.identifier());
        inTexts.put(
                guest.vm().value(),
                guest.nameOnHost() + (isNamesake ? " (" + guest.identifier().split("-", 2)[0] + ")" : ""));
        String argument = ShellWords.argument(guest.nameOnHost(), "VM");
        inCommands.put(guest.vm().value(), argument);
        inCommands.put(ShellWords.argument(guest.vm().value(), guest.vm().value()), argument);
        inCommands.put(ShellWords.powerShell(guest.vm().value()), ShellWords.powerShell(guest.nameOnHost()));
    }

    private static UnaryOperator<String> replacing(Map<String, String> names) {
        if (names.isEmpty()) {
            return UnaryOperator.identity();
        }
        Pattern any = Pattern.compile(names.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![\\w-])(?:", ")(?![\\w-])")));
        return text ->
                any.matcher(text).replaceAll(found -> Matcher.quoteReplacement(names.getOrDefault(found.group(), "")));
    }

    /** Returns the own name of a VM or a host. */
    String of(Object name) {
        return inTexts.getOrDefault(name.toString(), name.toString());
    }

    String in(String text) {
        return texts.apply(text);
    }

    GradedAnswer in(GradedAnswer answer) {
        return new GradedAnswer(
                answer.grade(), answer.reasons().stream().map(texts).toList(), answer.causes());
    }

    /** Returns a remedy in which each such name is quoted, because it may stand in a command. */
    String inRemedy(String remedy) {
        return commands.apply(remedy);
    }
}
