package io.drover.platform.messages;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Maps a model enum to a wire enum whose names differ only by a prefix: {@code PAUSED} is {@code NODE_MODE_PAUSED}. A
 * constant missing on either side is detected on first use, so every test catches it.
 */
public final class EnumMapping<M extends Enum<M>, P extends Enum<P>> {
    private final Map<M, P> wire;
    private final Map<P, M> model;

    /** Pairs the constants by name. */
    public EnumMapping(Class<M> modelType, Class<P> wireType) {
        wire = new EnumMap<>(modelType);
        model = new EnumMap<>(wireType);
        P[] words = wireType.getEnumConstants();
        // The first constant means "absent".
        String prefix = words[0].name().replace("UNSPECIFIED", "");
        for (P word : words) {
            if (word != words[0] && !word.name().equals("UNRECOGNIZED")) {
                M same = Enum.valueOf(modelType, word.name().substring(prefix.length()));
                wire.put(same, word);
                model.put(word, same);
            }
        }
        for (M word : modelType.getEnumConstants()) {
            if (!wire.containsKey(word)) {
                throw new IllegalArgumentException(wireType.getSimpleName() + ": " + prefix + word + " is missing");
            }
        }
    }

    public P toProto(M value) {
        return Objects.requireNonNull(wire.get(value));
    }

    /**
     * Returns the model constant.
     *
     * @throws IllegalArgumentException if the value is absent or unknown
     */
    public M fromProto(P value) {
        return find(value)
                .orElseThrow(() -> new IllegalArgumentException(value.getDeclaringClass()
                                .getSimpleName() + ": " + value + " (expected: a value that this version knows)"));
    }

    /** Returns the model constant; empty if the value is absent or unknown. */
    public Optional<M> find(P value) {
        return Optional.ofNullable(model.get(value));
    }
}
