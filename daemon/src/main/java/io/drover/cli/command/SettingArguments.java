package io.drover.cli.command;

import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses {@code NAME=VALUE} settings from the command line. */
public final class SettingArguments {
    private SettingArguments() {}

    /**
     * Returns the values by name, in order. A value may be empty.
     *
     * @throws CommandException if an argument lacks a name or {@code =}, or a name is repeated
     */
    public static Map<String, String> of(List<String> texts) {
        Map<String, String> values = new LinkedHashMap<>();
        for (String text : texts) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw usage("'" + text + "' (expected: NAME=VALUE)");
            }
            String name = text.substring(0, equals).strip();
            if (values.put(name, text.substring(equals + 1).strip()) != null) {
                throw usage("'" + name + "' is given twice (expected: each setting once)");
            }
        }
        return values;
    }

    private static CommandException usage(String what) {
        return CommandException.of(ExitCode.USAGE, what, "", "write it without spaces: NAME=VALUE");
    }
}
