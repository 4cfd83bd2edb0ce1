package io.drover.cli.output;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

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

    /**
     * Renders a tree of maps and lists in this format, indented.
     *
     * @throws JsonProcessingException if a value cannot be serialized
     */
    public String text(Object tree) throws JsonProcessingException {
        ObjectMapper mapper = this == YAML ? new YAMLMapper() : new ObjectMapper();
        return mapper.enable(SerializationFeature.INDENT_OUTPUT).writeValueAsString(tree);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
