package io.drover.cli.output;

import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** A command's output format. */
public enum Format {
    /** For people. */
    TABLE,

    /** For programs; described in docs/reference/json.md. */
    JSON,

    /** The same as JSON, written as YAML. */
    YAML;

    /** Parses the option's value. */
    public static final class Converter implements ITypeConverter<Format> {
        @Override
        public Format convert(String text) {
            for (Format format : values()) {
                if (format.toString().equalsIgnoreCase(text)) {
                    return format;
                }
            }
            throw new TypeConversionException("output format '" + text + "' (expected: table, json or yaml)");
        }
    }

    /** Renders a tree of maps and lists in this format, indented. */
    public String text(Object tree) {
        ObjectMapper mapper = this == YAML ? new YAMLMapper() : new ObjectMapper();
        return mapper.writerWithDefaultPrettyPrinter().writeValueAsString(tree);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
