package io.drover.coordination;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All records of a kind.
 *
 * @param records those that this version of Drover can read, sorted by name
 * @param unreadable the error for each other record, by name
 * @param <T> the model's type
 */
public record Listing<T>(List<Versioned<T>> records, SortedMap<String, String> unreadable) {
    public Listing {
        records = List.copyOf(records);
        unreadable = Collections.unmodifiableSortedMap(new TreeMap<>(unreadable));
    }

    /** Creates a listing with no unreadable records. */
    public Listing(List<Versioned<T>> records) {
        this(records, new TreeMap<>());
    }
}
