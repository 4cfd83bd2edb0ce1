package io.drover.platform.messages;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.IgnoredSignals;
import io.drover.model.settings.ReadySign;
import io.drover.model.settings.SettingDefinition;
import io.drover.model.settings.SettingTable;
import io.drover.model.update.MaintenanceWindow;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the settings of a record in the fields of a message that have the same names. Thread-safe. */
public final class SettingFields {
    private final Map<SettingDefinition, FieldDescriptor> fields = new LinkedHashMap<>();

    /** Pairs a table's own settings with their fields. Those of its groups are in other messages. */
    public SettingFields(SettingTable<?> table, Descriptor message) {
        table.own()
                .forEach((name, setting) -> fields.put(
                        setting,
                        message.getFields().stream()
                                .filter(field -> field.getJsonName().equals(name))
                                .findFirst()
                                .orElseThrow(() ->
                                        new IllegalStateException(message.getName() + " has no field for " + name))));
    }

    /**
     * Returns the defaults that a request must state, by name, in a map that may be changed. A field that can be absent
     * is left to the cluster, because an agent of an earlier release refuses a field that it does not know.
     */
    public Map<String, Object> defaults() {
        Map<String, Object> values = new HashMap<>();
        fields.forEach((setting, field) -> setting.byDefault()
                .filter(_ -> !field.hasPresence())
                .ifPresent(value -> values.put(setting.name(), value)));
        return values;
    }

    /** Writes the values, by name, and returns the builder. */
    public <B extends Message.Builder> B write(Map<String, Object> values, B message) {
        fields.forEach((setting, field) -> {
            Object value = values.get(setting.name());
            // "Nothing" needs no field.
            boolean isNothing = ReadySign.NONE.equals(value)
                    || MaintenanceWindow.NONE.equals(value)
                    || IgnoredSignals.NONE.equals(value)
                    || (Duration.ZERO.equals(value) && setting.byDefault().equals(Optional.of(Duration.ZERO)));
            if (value != null && !isNothing) {
                message.setField(field, toField(value, field));
            }
        });
        return message;
    }

    /**
     * Returns the values that the message has, by name. Their ranges are not checked.
     *
     * @throws IllegalArgumentException if a name or a word is not valid in this version
     */
    public Map<String, Object> read(Message message) {
        Map<String, Object> values = new LinkedHashMap<>();
        fields.forEach((setting, field) -> {
            // A number or a truth without "optional" is there even if it is zero.
            boolean mayBeAbsent = field.hasPresence() || field.getJavaType() == FieldDescriptor.JavaType.ENUM;
            if (!mayBeAbsent || message.hasField(field)) {
                values.put(setting.name(), fromField(message.getField(field), setting));
            }
        });
        return values;
    }

    private static Object toField(Object value, FieldDescriptor field) {
        return switch (value) {
            case Duration time -> Times.toProto(time);
            case Enum<?> constant ->
                field.getEnumType()
                        .findValueByName(prefix(field.getEnumType().getValues().get(0)) + constant.name());
            case ReadySign _, MaintenanceWindow _, IgnoredSignals _ -> value.toString();
            case List<?> names -> names.stream().map(Object::toString).toList();
            default -> value;
        };
    }

    private static Object fromField(Object value, SettingDefinition setting) {
        return switch (value) {
            case com.google.protobuf.Duration time -> Times.fromProto(time);
            case EnumValueDescriptor word -> {
                String prefix = prefix(word.getType().getValues().get(0));
                yield Stream.of(setting.type().getEnumConstants())
                        .filter(constant -> word.getName().equals(prefix + ((Enum<?>) constant).name()))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(setting.name() + ": " + word.getNumber()
                                + " (expected: a value that this version knows)"));
            }
            case List<?> names ->
                names.stream()
                        .<Object>map(name ->
                                setting.type() == NodeId.class ? new NodeId((String) name) : new VmId((String) name))
                        .toList();
            case String text -> setting.parse(text);
            default -> value;
        };
    }

    /** The first word of each enum is its prefix, followed by UNSPECIFIED. */
    private static String prefix(EnumValueDescriptor first) {
        return first.getName().substring(0, first.getName().length() - "UNSPECIFIED".length());
    }
}
