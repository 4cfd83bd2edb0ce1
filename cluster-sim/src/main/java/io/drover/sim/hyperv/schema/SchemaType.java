package io.drover.sim.hyperv.schema;

import java.util.Locale;

/** The CIM types (DSP0004) that Hyper-V classes use. */
public enum SchemaType {
    BOOLEAN,
    STRING,
    /** A timestamp or an interval. */
    DATETIME,
    /** 0 to 255. */
    UINT8,
    /** -128 to 127. */
    SINT8,
    /** 0 to 65535. */
    UINT16,
    /** -32768 to 32767. */
    SINT16,
    /** Unsigned, 32 bits. */
    UINT32,
    /** Signed, 32 bits. */
    SINT32,
    /** Unsigned, 64 bits. Values that need more than 63 bits do not occur here. */
    UINT64,
    /** Signed, 64 bits. */
    SINT64,
    /** Points to an object. */
    REFERENCE,
    /** An object embedded in another, written as its properties. */
    OBJECT;

    /** Returns the name used in schemas and in the CIM-XML TYPE attribute. */
    public String cimName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether values are integers. */
    public boolean isNumber() {
        return switch (this) {
            case UINT8, SINT8, UINT16, SINT16, UINT32, SINT32, UINT64, SINT64 -> true;
            case BOOLEAN, STRING, DATETIME, REFERENCE, OBJECT -> false;
        };
    }

    /** Returns whether a number is in this type's range. */
    public boolean holds(long value) {
        return switch (this) {
            case UINT8 -> value >= 0 && value <= 0xFF;
            case SINT8 -> value == (byte) value;
            case UINT16 -> value >= 0 && value <= 0xFFFF;
            case SINT16 -> value == (short) value;
            case UINT32 -> value >= 0 && value <= 0xFFFF_FFFFL;
            case SINT32 -> value == (int) value;
            case UINT64 -> value >= 0;
            case SINT64 -> true;
            case BOOLEAN, STRING, DATETIME, REFERENCE, OBJECT -> false;
        };
    }
}
