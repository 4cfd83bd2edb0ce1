package io.drover.cli.status;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.drover.model.text.Words;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The allow list of a support bundle, from {@code bundle-fields.txt}. Thread-safe. */
final class BundleFields {
    /** The path of the configuration's top level. */
    static final String AGENT = "agent";

    /** What a field holds. */
    enum Kind {
        /** No secret. */
        SHOWN,
        /** Other fields, which are listed in their turn. */
        SECTION,
        /** An address, which is shown without a user and a password. */
        ADDRESS,
        /** The name of a file that holds a secret. */
        FILE,
        /** A program and its arguments. */
        COMMAND,
        /** The options of a fence agent. */
        OPTIONS,
        SECRET
    }

    /** By the path of a field, with dots. */
    private static final Map<String, Kind> KINDS = read();

    private BundleFields() {}

    private static Map<String, Kind> read() {
        Map<String, Kind> kinds = new HashMap<>();
        try (InputStream in = Objects.requireNonNull(BundleFields.class.getResourceAsStream("bundle-fields.txt"))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(line -> add(line.split(":? +", -1), kinds));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return kinds;
    }

    private static void add(String[] line, Map<String, Kind> kinds) {
        for (String path = line[0]; path.contains("."); path = path.substring(0, path.lastIndexOf('.'))) {
            kinds.put(path, Kind.SECTION);
        }
        for (int i = 1; i < line.length; i++) {
            String[] field = line[i].split("=", 2);
            kinds.put(
                    line[0] + "." + field[0], field.length == 1 ? Kind.SHOWN : Words.constant(field[1], Kind.values()));
        }
    }

    /** Returns the path under which a section's key would be listed. Keys are compared as the agent compares them. */
    static String pathOf(String section, String key) {
        return Words.find(section + "." + key, KINDS.keySet()).orElse(section + ".*");
    }

    /** Returns empty if the path is not listed. */
    static Optional<Kind> kindOf(String path) {
        return Optional.ofNullable(KINDS.get(path));
    }

    /** Returns empty for a string or bytes field that is not listed. */
    static Optional<Kind> kindOf(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case STRING, BYTE_STRING -> kindOf(field.getContainingType().getName() + "." + field.getName());
            case MESSAGE -> Optional.of(Kind.SECTION);
            default -> Optional.of(Kind.SHOWN);
        };
    }

    /** Returns an answer with only the fields that may be shown. */
    @SuppressWarnings("unchecked") // a message's builder builds the same type
    static <M extends Message> M shownOf(M message) {
        Message.Builder shown = message.newBuilderForType();
        message.getAllFields().forEach((field, value) -> {
            Kind kind = kindOf(field).orElse(Kind.SECRET);
            if (kind == Kind.SHOWN) {
                shown.setField(field, value);
            } else if (kind == Kind.SECTION && value instanceof List<?> parts) {
                parts.forEach(part -> shown.addRepeatedField(field, shownOf((Message) part)));
            } else if (kind == Kind.SECTION) {
                shown.setField(field, shownOf((Message) value));
            }
        });
        return (M) shown.build();
    }
}
