package io.drover.platform.json;

import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.ProtocolMessageEnum;
import java.util.List;

/**
 * Display names for enum values: {@code NODE_STATE_UP} is {@code Up}, {@code DRAIN_STATUS_IN_PROGRESS} is
 * {@code InProgress}. Has no JSON dependency, so callers that need only the names load no JSON library.
 */
public final class ProtoWords {
    private static final String UNSPECIFIED = "UNSPECIFIED";
    private static final String UNRECOGNIZED = "Unrecognized";

    private ProtoWords() {}

    /** Returns the name: empty if unspecified, {@code Unrecognized} if unknown to this version. */
    public static String of(ProtocolMessageEnum value) {
        // Not by its descriptor: building those of the whole protocol takes a tenth of a command's time.
        Enum<?> constant = (Enum<?>) value;
        if (constant.name().equals("UNRECOGNIZED")) {
            return UNRECOGNIZED;
        }
        return value.getNumber() == 0
                ? ""
                : withoutPrefix(
                        constant.name(),
                        constant.getDeclaringClass().getEnumConstants()[0].name());
    }

    /** Returns the name for a value descriptor. */
    static String of(EnumValueDescriptor value) {
        if (value.getIndex() < 0) {
            return UNRECOGNIZED;
        }
        if (value.getNumber() == 0) {
            return "";
        }
        return withoutPrefix(value.getName(), value.getType().getValues().get(0).getName());
    }

    private static String withoutPrefix(String name, String unspecified) {
        return upperCamel(name.substring(unspecified.length() - UNSPECIFIED.length()));
    }

    /** Returns the names of all values but the unspecified one. */
    static List<String> all(EnumDescriptor type) {
        return type.getValues().stream().skip(1).map(ProtoWords::of).toList();
    }

    private static String upperCamel(String snake) {
        StringBuilder word = new StringBuilder(snake.length());
        for (String part : snake.split("_", -1)) {
            word.append(part.charAt(0));
            for (int i = 1; i < part.length(); i++) {
                word.append(Character.toLowerCase(part.charAt(i)));
            }
        }
        return word.toString();
    }
}
