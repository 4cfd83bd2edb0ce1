package io.drover.hyperv.wsman;

import io.drover.platform.remote.RemoteText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/**
 * Named values with typed accessors. Names are case-insensitive, as in WMI. Accessors return empty for absent and nil
 * properties, and for an empty element unless it is read as text. A value of the wrong type throws a
 * {@link CimException} of kind {@link CimException.Kind#PROTOCOL}. Immutable and thread-safe.
 */
public abstract sealed class CimProperties permits CimInstance, CimResult {

    private static final int DIGITS_MAX = 20;

    private final Map<String, List<CimValue>> values;

    CimProperties(Map<String, ? extends List<CimValue>> values) {
        Map<String, List<CimValue>> copy = new LinkedHashMap<>(2 * values.size());
        values.forEach((name, each) -> copy.put(name, List.copyOf(each)));
        this.values = Collections.unmodifiableMap(copy);
    }

    /** Returns all property names in the order received, including nil properties. */
    public final Set<String> names() {
        return values.keySet();
    }

    /** Returns whether the property is present, even if nil. */
    public final boolean has(String name) {
        return values.containsKey(asReceived(name));
    }

    /** Returns the raw values: none if the property is absent, one for a scalar. */
    public final List<CimValue> values(String name) {
        List<CimValue> exact = values.get(name);
        return exact != null ? exact : values.getOrDefault(asReceived(name), List.of());
    }

    private String asReceived(String name) {
        for (String received : names()) {
            if (received.equalsIgnoreCase(name)) {
                return received;
            }
        }
        return name;
    }

    /** Reads a string. */
    public final Optional<String> text(String name) {
        return single(name, "text").map(value -> textOf(name, value));
    }

    /** Reads a mandatory string, such as a key. */
    public final String requiredText(String name) {
        return text(name).orElseThrow(() -> CimException.protocol(this + " has no " + name + " (expected: text)"));
    }

    /** Reads a string array, empty if absent. */
    public final List<String> texts(String name) {
        return values(name).stream()
                .filter(value -> !(value instanceof CimValue.Nil))
                .map(value -> textOf(name, value))
                .toList();
    }

    /** Reads a number from 0 to 65535. */
    public final OptionalInt uint16(String name) {
        return scalar(name, "uint16", value -> (int) number(name, value, 0xFFFFL))
                .map(OptionalInt::of)
                .orElseGet(OptionalInt::empty);
    }

    /** Reads an array of numbers from 0 to 65535, empty if absent. */
    public final List<Integer> uint16s(String name) {
        return array(name, value -> (int) number(name, value, 0xFFFFL));
    }

    /** Reads a number from 0 to 4294967295. */
    public final OptionalLong uint32(String name) {
        return scalar(name, "uint32", value -> number(name, value, 0xFFFFFFFFL))
                .map(OptionalLong::of)
                .orElseGet(OptionalLong::empty);
    }

    /**
     * Reads a number from 0 to 2^64 - 1 as raw bits, so values from 2^63 up are negative; see
     * {@link Long#compareUnsigned}. This suits masks. For sizes use {@link #count}.
     */
    public final OptionalLong uint64(String name) {
        return scalar(name, "uint64", value -> unsigned(name, value))
                .map(OptionalLong::of)
                .orElseGet(OptionalLong::empty);
    }

    /** Reads a non-negative count, such as a size in bytes, capped at 2^63 - 1. */
    public final OptionalLong count(String name) {
        OptionalLong bits = uint64(name);
        return bits.orElse(0) < 0 ? OptionalLong.of(Long.MAX_VALUE) : bits;
    }

    /** Reads a signed integer of up to 64 bits. */
    public final OptionalLong sint64(String name) {
        return scalar(name, "sint64", value -> {
                    try {
                        return Long.parseLong(textOf(name, value).strip());
                    } catch (NumberFormatException e) {
                        throw wrong(name, "a whole number");
                    }
                })
                .map(OptionalLong::of)
                .orElseGet(OptionalLong::empty);
    }

    /** Reads a boolean: true or false in any case, or 1 or 0 as XML Schema allows. */
    public final Optional<Boolean> bool(String name) {
        return scalar(name, "boolean", value -> {
            String text = textOf(name, value).strip();
            if (text.equalsIgnoreCase("true") || text.equals("1")) {
                return true;
            }
            if (text.equalsIgnoreCase("false") || text.equals("0")) {
                return false;
            }
            throw wrong(name, "true or false");
        });
    }

    /** Reads a byte array, sent as one number per byte or as one base64 string. Empty if absent. */
    public final byte[] bytes(String name) {
        return Octets.of(texts(name)).orElseThrow(() -> wrong(name, "numbers from 0 to 255, or base64"));
    }

    /** Reads a timestamp. Returns empty for the year 1601, which hosts use to mean never. */
    public final Optional<Instant> instant(String name) {
        return scalar(name, "datetime", value -> textOf(name, value))
                .map(text -> CimTime.instant(text).orElseThrow(() -> wrong(name, "a point in time")))
                .filter(each -> !each.equals(CimTime.NEVER));
    }

    /** Reads an interval. */
    public final Optional<Duration> interval(String name) {
        return scalar(
                name,
                "interval",
                value -> CimTime.interval(textOf(name, value)).orElseThrow(() -> wrong(name, "an interval")));
    }

    /** Reads an object reference. */
    public final Optional<CimReference> reference(String name) {
        return scalar(name, "reference", value -> referenceOf(name, value));
    }

    /** Reads an array of embedded objects, empty if absent. */
    public final List<CimInstance> embedded(String name) {
        return array(name, value -> {
            if (value instanceof CimValue.Embedded embedded) {
                return embedded.instance();
            }
            throw wrong(name, "an object");
        });
    }

    private <T> Optional<T> scalar(String name, String type, Function<CimValue, T> read) {
        return single(name, type).filter(value -> !isBlank(value)).map(read);
    }

    private Optional<CimValue> single(String name, String type) {
        List<CimValue> all = values(name);
        if (all.size() > 1) {
            throw wrong(name, "one " + type + ", not " + all.size() + " values");
        }
        return all.isEmpty() || all.get(0) instanceof CimValue.Nil ? Optional.empty() : Optional.of(all.get(0));
    }

    private <T> List<T> array(String name, Function<CimValue, T> read) {
        List<T> all = new ArrayList<>();
        for (CimValue value : values(name)) {
            if (!(value instanceof CimValue.Nil) && !isBlank(value)) {
                all.add(read.apply(value));
            }
        }
        return List.copyOf(all);
    }

    private static boolean isBlank(CimValue value) {
        return (value instanceof CimValue.Text text && text.text().isBlank())
                || (value instanceof CimValue.Time time && time.text().isBlank());
    }

    private String textOf(String name, CimValue value) {
        if (value instanceof CimValue.Text text) {
            return text.text();
        }
        if (value instanceof CimValue.Time time) {
            return time.text();
        }
        throw wrong(name, "text");
    }

    private CimReference referenceOf(String name, CimValue value) {
        if (value instanceof CimValue.Reference reference) {
            return reference.target();
        }
        throw wrong(name, "a reference");
    }

    private long number(String name, CimValue value, long max) {
        long number = unsigned(name, value);
        if (Long.compareUnsigned(number, max) > 0) {
            throw wrong(name, "a number up to " + max);
        }
        return number;
    }

    private long unsigned(String name, CimValue value) {
        String text = textOf(name, value).strip();
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9' || i == DIGITS_MAX) {
                throw wrong(name, "a number from 0");
            }
        }
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw wrong(name, "a number of 64 bits");
        }
    }

    private CimException wrong(String name, String expected) {
        String found =
                values(name).stream().limit(3).map(CimValue::toString).toList().toString();
        return CimException.protocol(
                this + ": " + name + " is " + RemoteText.of(found) + " (expected: " + expected + ")");
    }
}
