package io.drover.hyperv.wsman;

import java.util.Locale;
import java.util.Optional;

/** Types of CIM values, as {@code TYPE} names them in an {@code INSTANCE} text. */
public enum CimType {
    BOOLEAN,
    STRING,
    CHAR16,
    UINT8,
    UINT16,
    UINT32,
    UINT64,
    SINT8,
    SINT16,
    SINT32,
    SINT64,
    REAL32,
    REAL64,
    DATETIME;

    /** Returns the name used on the wire. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Looks up a type by name, ignoring case. */
    public static Optional<CimType> of(String wireName) {
        for (CimType each : values()) {
            if (each.name().equalsIgnoreCase(wireName)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }
}
