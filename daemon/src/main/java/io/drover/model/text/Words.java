package io.drover.model.text;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Words from a fixed set, in any case and however they are joined: no-auto-start, NoAutoStart, NO_AUTO_START. */
public final class Words {
    // Excel saves its truth values in its own language.
    private static final List<String> TRUE =
            List.of("true", "yes", "on", "$true", "wahr", "vrai", "verdadero", "vero", "waar");
    private static final List<String> FALSE =
            List.of("false", "no", "off", "$false", "falsch", "faux", "falso", "onwaar");

    private Words() {}

    /** Returns the known word that the text spells. An exact match wins. */
    public static Optional<String> find(String text, Collection<String> known) {
        if (known.contains(text)) {
            return Optional.of(text);
        }
        String bare = bare(text);
        return known.stream().filter(word -> bare(word).equals(bare)).findFirst();
    }

    /**
     * Returns the known word that the text spells.
     *
     * @throws IllegalArgumentException if there is none; the message suggests the nearest
     */
    public static String oneOf(String text, Collection<String> known) {
        return find(text, known)
                .orElseThrow(
                        () -> new IllegalArgumentException("'" + text + "' is unknown" + NearMiss.hint(text, known)));
    }

    /** Returns the constant that the text spells, and fails like {@link #oneOf}. */
    public static <E extends Enum<E>> E constant(String text, E[] constants) {
        List<String> words = of(constants);
        return constants[words.indexOf(oneOf(text, words))];
    }

    /** Returns the usual spelling of a constant: {@code no-auto-start}. */
    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the usual spelling of each constant, in order. */
    public static List<String> of(Enum<?>[] constants) {
        return Arrays.stream(constants).map(Words::of).toList();
    }

    /**
     * Parses true, yes, on, PowerShell's $true, or their opposites.
     *
     * @throws IllegalArgumentException if it is none of them
     */
    public static boolean truth(String text) {
        boolean isTrue = find(text, TRUE).isPresent();
        if (!isTrue && find(text, FALSE).isEmpty()) {
            throw new IllegalArgumentException("'" + text + "' is neither true nor false");
        }
        return isTrue;
    }

    private static String bare(String text) {
        StringBuilder bare = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (each != '-' && each != '_' && !Character.isSpaceChar(each)) {
                bare.append(Character.toLowerCase(each));
            }
        }
        return bare.toString();
    }
}
