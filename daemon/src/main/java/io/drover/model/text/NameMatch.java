package io.drover.model.text;

import java.text.Normalizer;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds what a typed name refers to. The first release told {@code vm1} from {@code VM1}, so a cluster may have both:
 * the exact spelling wins, and a name that fits several refers to none.
 */
public final class NameMatch {
    private NameMatch() {}

    /** Finds the name of a VM or a node, in any case. */
    public static Optional<String> of(String typed, Collection<String> known) {
        String folded = fold(typed);
        return known.contains(typed) ? Optional.of(typed) : only(known, folded::equals);
    }

    /** Finds the name of a node, in any case and with or without its domain. */
    public static Optional<String> ofNode(String typed, Collection<String> known) {
        String folded = fold(typed);
        return of(typed, known)
                .or(() -> only(known, name -> name.equals(folded) || isHostOf(name, folded) || isHostOf(folded, name)));
    }

    /** Returns a form that is equal for names which differ only in case, in the kind of blank or in how ü is encoded. */
    public static String fold(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
    }

    /** A domain does not begin with a digit, so node1.2 is not node1, and 10.0.0.1 is not node 10. */
    private static boolean isHostOf(String host, String full) {
        return full.startsWith(host + ".")
                && (full.length() == host.length() + 1 || !Character.isDigit(full.charAt(host.length() + 1)));
    }

    private static Optional<String> only(Collection<String> known, Predicate<String> fits) {
        List<String> found =
                known.stream().filter(name -> fits.test(fold(name))).limit(2).toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
}
