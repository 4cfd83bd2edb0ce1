package io.drover.model.settings;

import io.drover.model.text.Words;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The signals that an administrator has told Drover not to read, because it misreads them. Immutable. */
public record IgnoredSignals(Set<Signal> signals) {
    public static final IgnoredSignals NONE = new IgnoredSignals(Set.of());

    /** Describes the texts that {@link #parse} reads. */
    public static final String FORMS =
            "any of " + String.join(", ", Words.of(Signal.values())) + ", separated by commas";

    public IgnoredSignals {
        signals = Collections.unmodifiableSet(new TreeSet<>(signals));
    }

    /**
     * Reads what {@link #toString} writes.
     *
     * @throws IllegalArgumentException if a word is no signal
     */
    public static IgnoredSignals parse(String text) {
        return new IgnoredSignals(Stream.of(text.split(","))
                .filter(word -> !word.isBlank())
                .map(word -> Words.constant(word.strip(), Signal.values()))
                .collect(Collectors.toSet()));
    }

    public boolean has(Signal signal) {
        return signals.contains(signal);
    }

    @Override
    public String toString() {
        return signals.stream().map(Words::of).collect(Collectors.joining(","));
    }
}
