package io.drover.cli.output;

import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.SettingDefinition;
import io.drover.model.text.Words;
import io.drover.proto.v1.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Renders cluster settings. */
public final class ConfigView {
    private ConfigView() {}

    /** Renders one row per setting. */
    public static List<String> list(List<Setting> settings, boolean colours) {
        Table table =
                new Table().column("SETTING").column("VALUE").column("DEFAULT").column("MEANING");
        for (Setting setting : settings) {
            boolean usual = setting.getValue().equals(setting.getDefaultValue());
            table.row(
                    term(setting),
                    new Table.Cell(setting.getValue(), usual ? Colour.PLAIN : Colour.BOLD),
                    setting.getDefaultValue(),
                    setting.getMeaning());
        }
        return table.lines(colours);
    }

    /** One setting in full. */
    public static List<String> show(Setting setting) {
        List<String> lines = new ArrayList<>();
        Details details = new Details(lines);
        details.line("setting", term(setting));
        details.line("value", setting.getValue());
        details.line("default", setting.getDefaultValue());
        details.line("meaning", setting.getMeaning());
        return lines;
    }

    /** Lists the proposed changes, each preceded by a line break. An empty value means the default. */
    public static String changes(Map<String, String> values, List<Setting> settings) {
        StringBuilder text = new StringBuilder();
        values.forEach((name, value) -> {
            Setting before = find(name, settings).orElse(Setting.getDefaultInstance());
            String after = value.isEmpty() ? before.getDefaultValue() + " (the default)" : value;
            text.append("\n  ")
                    .append(name)
                    .append(": ")
                    .append(before.getValue())
                    .append(" -> ")
                    .append(after);
        });
        return text.toString();
    }

    /** Returns the glossary's name of a setting. A newer agent may have settings that this version does not know. */
    public static String term(Setting setting) {
        return ClusterSettings.SETTINGS
                .find(setting.getName())
                .map(SettingDefinition::term)
                .orElse(setting.getName());
    }

    /** Finds the setting that somebody has typed. */
    public static Optional<Setting> find(String typed, List<Setting> settings) {
        return settings.stream()
                .filter(setting -> Words.find(typed, List.of(setting.getName(), term(setting)))
                        .isPresent())
                .findFirst();
    }
}
