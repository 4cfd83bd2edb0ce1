package io.drover.model.update;

import io.drover.model.text.Summaries;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Updates of one host.
 *
 * @param titles those of the first ones, as the host's command has printed them
 * @param count how many there are in all
 */
public record UpdateList(List<String> titles, int count) {
    public static final UpdateList EMPTY = new UpdateList(List.of(), 0);

    /** Lists travel in each report, and are stored with the settings. */
    private static final int TITLES_MAX = 40;

    private static final int TITLE_MAX = 160;

    public UpdateList {
        count = Math.max(count, titles.size());
        titles = titles.stream()
                .limit(TITLES_MAX)
                .map(title -> Summaries.cut(title, TITLE_MAX))
                .toList();
    }

    /** Adds what another run of the command has listed. Adding it again changes nothing. */
    public UpdateList and(UpdateList other) {
        return new UpdateList(
                Stream.concat(titles.stream(), other.titles.stream()).distinct().toList(),
                Math.max(count, other.count));
    }

    /** Keeps the count, and at most this many titles. */
    public UpdateList cut(int limit) {
        return new UpdateList(titles.stream().limit(limit).toList(), count);
    }

    /** Returns the count and up to this many titles, such as {@code 3 updates (a, b, 1 more)}. */
    public String text(int limit) {
        List<String> named = new ArrayList<>(cut(limit).titles);
        if (!named.isEmpty() && named.size() < count) {
            named.add((count - named.size()) + " more");
        }
        return Summaries.count(count, "update") + (named.isEmpty() ? "" : " (" + String.join(", ", named) + ")");
    }
}
