package io.drover.coordination.codec;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The words of the model for something and those of the wire, which are the same behind a prefix: {@code PAUSED} is
 * {@code NODE_MODE_PAUSED} there. A word that one side lacks is found when the first word is turned, so by every test.
 */
public final class EnumMapping<M extends Enum<M>, P extends Enum<P>> {
    private final Map<M, P> wire;
    private final Map<P, M> model;

    /** Pairs the words by their names. */
    public EnumMapping(Class<M> modelType, Class<P> wireType) {
        wire = new EnumMap<>(modelType);
        model = new EnumMap<>(wireType);
        P[] words = wireType.getEnumConstants();
        // The first stands for an absent value.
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

    /** The wire's word. */
    public P toProto(M value) {
        return Objects.requireNonNull(wire.get(value));
    }

    /**
     * The model's word.
     *
     * @throws IllegalArgumentException if it is absent or unknown
     */
    public M fromProto(P value) {
        return find(value)
                .orElseThrow(() -> new IllegalArgumentException(value.getDeclaringClass()
                                .getSimpleName() + ": " + value + " (expected: a value that this version knows)"));
    }

    /** The model's word; empty if it is absent or unknown. */
    public Optional<M> find(P value) {
        return Optional.ofNullable(model.get(value));
    }
}
