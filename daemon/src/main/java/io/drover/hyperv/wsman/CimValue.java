package io.drover.hyperv.wsman;

/**
 * A raw value from the wire, which carries no type. The reader must know the type and use the matching accessor of
 * {@link CimProperties}.
 */
public sealed interface CimValue {
    /** A property that is present but has no value. */
    record Nil() implements CimValue {}

    /** A string, number, boolean or byte, as received. */
    record Text(String text) implements CimValue {}

    /** A timestamp or interval as received: ISO 8601, or DMTF in an {@code INSTANCE} text. */
    record Time(String text) implements CimValue {}

    /** A reference to an object. */
    record Reference(CimReference target) implements CimValue {}

    /** An object nested in another. */
    record Embedded(CimInstance instance) implements CimValue {}
}
