package io.drover.hyperv.setup;

import io.drover.model.text.Words;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/** The allow list of a recording, from {@code recorded-fields.properties}, which explains the kinds. Thread-safe. */
final class RecordedFields {
    enum Kind {
        SYSTEM,
        NAME,
        QUERY,
        INSTANCE,
        BYTES,
        TEXT,
        UNLISTED
    }

    private static final Properties LISTS = read();
    private static final Map<String, Kind> KINDS = new HashMap<>();
    private static final Set<String> ATTRIBUTES = Set.copyOf(list("attributes"));
    private static final Set<String> WORDS = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    static {
        for (Kind kind : EnumSet.complementOf(EnumSet.of(Kind.UNLISTED))) {
            list(Words.of(kind)).forEach(field -> KINDS.put(field, kind));
        }
        WORDS.addAll(list("words"));
    }

    private RecordedFields() {}

    private static Properties read() {
        try (InputStream in =
                Objects.requireNonNull(RecordedFields.class.getResourceAsStream("recorded-fields.properties"))) {
            Properties lists = new Properties();
            lists.load(in);
            return lists;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> list(String name) {
        return List.of(LISTS.getProperty(name, "").split(" +", -1));
    }

    static Kind kindOf(String field) {
        return KINDS.getOrDefault(field, Kind.UNLISTED);
    }

    static boolean keepsAttribute(String name) {
        return ATTRIBUTES.contains(name);
    }

    static boolean keepsWord(String word) {
        return WORDS.contains(word);
    }
}
