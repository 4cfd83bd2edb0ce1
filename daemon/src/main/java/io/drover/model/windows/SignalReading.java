package io.drover.model.windows;

import io.drover.model.settings.Signal;
import io.drover.model.text.Printable;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What one host has read of one signal. Without Storage Spaces Direct, the storage and the pool have neither
 * parts nor trouble.
 *
 * @param parts what could be read; with trouble, there may be more
 * @param trouble why the signal is not known to be good: a query failed, a list was empty that cannot be, or a value was
 *     missing or unlisted; empty if all was read
 * @param roles by group, the facts of the host's roles, which are read with their owners. Their troubles are their own
 */
public record SignalReading(Signal signal, List<ObservedPart> parts, String trouble, Map<String, RoleFacts> roles) {
    public SignalReading {
        parts = List.copyOf(parts);
        trouble = Printable.line(trouble);
        roles = Collections.unmodifiableMap(new TreeMap<>(roles));
    }

    /** Describes a reading without facts of roles. */
    public SignalReading(Signal signal, List<ObservedPart> parts, String trouble) {
        this(signal, parts, trouble, Map.of());
    }

    public SignalReading withRoles(Map<String, RoleFacts> facts) {
        return new SignalReading(signal, parts, trouble, facts);
    }

    public static SignalReading of(Signal signal, List<ObservedPart> parts) {
        return new SignalReading(signal, parts, "");
    }

    public boolean isComplete() {
        return trouble.isEmpty();
    }

    public static SignalReading unknown(Signal signal, String trouble) {
        return new SignalReading(signal, List.of(), trouble);
    }
}
