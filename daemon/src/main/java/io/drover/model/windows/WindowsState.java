package io.drover.model.windows;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The state of a node, role or volume of a Windows failover cluster. */
public interface WindowsState {
    /** Returns the constant's name. */
    String name();

    /** Returns the words that reports and the status have for it, such as "drain failed". Programs rely on them. */
    default String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns the state that has this {@link #text}, or {@code unknown} if only a newer release knows it. */
    static <S extends Enum<S> & WindowsState> S parse(String text, S unknown) {
        return find(text, unknown.getDeclaringClass()).orElse(unknown);
    }

    /** Returns the state that has this {@link #text}; empty if only a newer release knows it. */
    static <S extends Enum<S> & WindowsState> Optional<S> find(String text, Class<S> type) {
        return Arrays.stream(type.getEnumConstants())
                .filter(state -> state.text().equals(text))
                .findFirst();
    }
}
