package io.drover.model.inspection;

import io.drover.model.Labelled;
import io.drover.model.problem.Cause;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.report.HostReading;
import io.drover.model.text.NearMiss;
import io.drover.model.text.Summaries;
import io.drover.model.vm.ReplicationFindingKind;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The findings that a person has accepted. They decide no verdict, and leave the answers for each host as they are. */
public record Acceptances(List<Entry> entries) {
    public static final Acceptances NONE = new Acceptances(List.of());

    private static final Set<String> KINDS = Stream.<Labelled[]>of(
                    Cause.values(),
                    FaultKind.values(),
                    ObstacleKind.values(),
                    ReplicationFindingKind.values(),
                    HostReading.Part.values(),
                    EstateFinding.OwnKind.values())
            .flatMap(Stream::of)
            .map(Labelled::label)
            .collect(Collectors.toUnmodifiableSet());

    /** A name may have a number sign, as "SQL #2" has, so the one before a reason stands alone. */
    private static final Pattern REASON = Pattern.compile("\\h#(?:\\h|$)");

    private static final Pattern PADDING = Pattern.compile("^\\h+|\\h+$");
    private static final int LENGTH_MAX = 1000;

    /**
     * Accepts the findings of one kind about one name.
     *
     * @param name in any case; an asterisk stands for any text
     * @param reason may be empty
     */
    public record Entry(String kind, String name, String reason) {
        /**
         * Parses {@code KIND:NAME}, or {@code KIND:NAME # REASON}.
         *
         * @throws IllegalArgumentException if it is neither, or if no finding has that kind
         */
        public static Entry parse(String text) {
            if (text.length() > LENGTH_MAX) {
                throw new IllegalArgumentException(
                        text.length() + " characters (expected: at most " + LENGTH_MAX + ")");
            }
            String[] halves = REASON.split(text, 2);
            String[] key = halves[0].split(":", 2);
            if (key.length < 2 || bare(key[1]).isEmpty()) {
                throw new IllegalArgumentException(
                        "'" + Summaries.cut(bare(text), 80) + "' (expected: KIND:NAME, such as not_an_owner:sql1)");
            }
            String kind = bare(key[0]).toLowerCase(Locale.ROOT);
            if (!KINDS.contains(kind)) {
                throw new IllegalArgumentException(
                        "no finding has the kind '" + Summaries.cut(kind, 80) + "'" + NearMiss.hint(kind, KINDS));
            }
            return new Entry(kind, bare(key[1]), halves.length < 2 ? "" : bare(halves[1]));
        }

        /** Returns it without its reason. */
        public String key() {
            return kind + ":" + name;
        }

        private boolean matches(String other) {
            String[] pieces = folded(name).split("\\*", -1);
            String whole = folded(bare(other));
            if (pieces.length == 1 || !whole.startsWith(pieces[0])) {
                return whole.equals(folded(name));
            }
            int at = pieces[0].length();
            for (int i = 1; i < pieces.length - 1; i++) {
                int found = whole.indexOf(pieces[i], at);
                if (found < 0) {
                    return false;
                }
                at = found + pieces[i].length();
            }
            return whole.substring(at).endsWith(pieces[pieces.length - 1]);
        }

        private static String folded(String name) {
            return Normalizer.normalize(name, Normalizer.Form.NFC)
                    .replace('\u00a0', ' ')
                    .toLowerCase(Locale.ROOT);
        }
    }

    public Acceptances {
        entries = List.copyOf(entries);
    }

    /**
     * Parses one entry a line. Empty lines, and those that begin with a number sign, are skipped.
     *
     * @throws IllegalArgumentException with the number of the first line that is no entry
     */
    public static Acceptances parse(String text) {
        List<Entry> entries = new ArrayList<>();
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            try {
                if (!line.isEmpty() && !line.startsWith("#")) {
                    entries.add(Entry.parse(line));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
        return new Acceptances(entries);
    }

    private static String bare(String text) {
        return PADDING.matcher(text).replaceAll("");
    }

    public Acceptances and(List<Entry> more) {
        return new Acceptances(Stream.concat(entries.stream(), more.stream()).toList());
    }

    /** Returns the entries that accept a finding; none unless each of its names has one. */
    public List<Entry> accepting(String kind, List<String> names) {
        List<Entry> ofKind =
                entries.stream().filter(entry -> entry.kind().equals(kind)).toList();
        return names.stream().allMatch(name -> ofKind.stream().anyMatch(entry -> entry.matches(name)))
                ? ofKind.stream()
                        .filter(entry -> names.stream().anyMatch(entry::matches))
                        .toList()
                : List.of();
    }
}
