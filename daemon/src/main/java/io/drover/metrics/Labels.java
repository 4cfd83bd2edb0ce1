package io.drover.metrics;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Converts enum constants to label values. */
final class Labels {
    private Labels() {}

    /** Converts {@code STALE_EPOCH} to {@code stale_epoch}. */
    static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Converts {@code NODE_STATE_UP} to {@code up}. Protocol constants are prefixed with their enum's name. */
    static String of(Enum<?> constant, String prefix) {
        String name = of(constant);
        return name.startsWith(prefix) ? name.substring(prefix.length()) : name;
    }

    /** Returns a protocol enum's constants, except the unspecified and unrecognized ones. */
    static <E extends Enum<E>> List<E> known(Class<E> type) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> !constant.name().equals("UNRECOGNIZED")
                        && !constant.name().endsWith("_UNSPECIFIED"))
                .toList();
    }
}
