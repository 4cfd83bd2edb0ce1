package io.drover.config;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The only commands that a rolling update can have this agent start. Each is a program and its arguments.
 *
 * @param update exits with 0, or with 3010 or 194 if the host then needs a reboot
 * @param reboot orders the reboot, and exits with 0 before it begins
 * @param check lists the pending updates; empty if the host cannot be asked
 */
public record RollingUpdateConfig(List<String> update, List<String> reboot, List<String> check) {
    public RollingUpdateConfig {
        check = List.copyOf(check);
        update = List.copyOf(update);
        reboot = List.copyOf(reboot);
    }

    static RollingUpdateConfig read(Section section) {
        List<String> update = section.requiredCommand("update");
        RollingUpdateConfig commands = new RollingUpdateConfig(
                update,
                section.requiredCommand("reboot"),
                section.has("check") ? section.requiredCommand("check") : packagedCheck(update));
        section.finish();
        return commands;
    }

    /**
     * A packaged command is asked with the options that it updates with. One that is part of a longer command is not,
     * because the rest may install something too.
     */
    static List<String> packagedCheck(List<String> update) {
        List<String> names = update.stream()
                .map(word -> word.replaceFirst("^\\S.*[/\\\\]", "").toLowerCase(Locale.ROOT))
                .toList();
        if (names.equals(List.of("drover-update", "update"))) {
            return List.of(update.get(0), "check");
        }
        return Collections.indexOfSubList(names, List.of("-file", "update-droverhost.ps1")) > 0
                        && names.contains("-here")
                ? Stream.concat(update.stream(), Stream.of("-SearchOnly")).toList()
                : List.of();
    }
}
