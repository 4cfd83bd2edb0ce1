package io.drover.cli.output;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The items of one list in a status. A long list shows only the first of those that need attention, so that the status
 * fits on a screen.
 *
 * @param omitted how many it leaves out
 * @param omittedInNeed how many of those need attention
 */
record Shortlist<T>(List<T> shown, int omitted, int omittedInNeed) {
    /** How many items a list shows. */
    record Length(int wholeUpTo, int inNeed) {
        static final Length ANY = new Length(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    static <T> Shortlist<T> of(List<T> all, Length length, Predicate<T> needsAttention) {
        if (all.size() <= length.wholeUpTo()) {
            return new Shortlist<>(all, 0, 0);
        }
        List<T> inNeed = all.stream().filter(needsAttention).toList();
        List<T> shown = inNeed.stream().limit(length.inNeed()).toList();
        return new Shortlist<>(shown, all.size() - shown.size(), inNeed.size() - shown.size());
    }

    /** Counts what is left out; empty if nothing is. */
    Optional<String> rest(String noun) {
        if (omitted == 0) {
            return Optional.empty();
        }
        String need = omittedInNeed == 0 || omittedInNeed == omitted
                ? ""
                : ", " + omittedInNeed + " of them in need of attention";
        return Optional.of(Quantities.count(omitted, shown.isEmpty() ? noun : "more " + noun) + need
                + "   see: drover status --all");
    }
}
