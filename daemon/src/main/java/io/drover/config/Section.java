package io.drover.config;

import io.drover.config.YamlNode.Entry;
import io.drover.config.YamlNode.Mapping;
import io.drover.config.YamlNode.Place;
import io.drover.config.YamlNode.Scalar;
import io.drover.config.YamlNode.Sequence;
import io.drover.model.text.NearMiss;
import io.drover.model.text.Words;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A YAML mapping and its key path. Each read reports any error and still returns a value, so that one pass finds every
 * error. Keys are {@link Words}. {@link #finish} reports the keys that were never read.
 */
public final class Section {
    private static final String COMMAND_EXPECTED = "a list: a program and its arguments";

    private static final int UNKNOWN_MAX = 3;

    private final Mapping node;
    private final String path;
    private final ConfigProblems problems;
    private final TreeSet<String> known = new TreeSet<>();
    private final boolean absent;

    private Section(Mapping node, String path, ConfigProblems problems, boolean absent) {
        this.node = node;
        this.path = path;
        this.problems = problems;
        this.absent = absent;
    }

    /** Stands in for a file that was not given. */
    public static Section empty() {
        return root(Mapping.EMPTY, new ConfigProblems(Path.of("")));
    }

    /** The whole file as a section. */
    public static Section root(YamlNode node, ConfigProblems problems) {
        return of(node, "", problems);
    }

    private static Section of(YamlNode node, String path, ConfigProblems problems) {
        if (node instanceof Mapping mapping) {
            return new Section(mapping, path, problems, false);
        }
        problems.add(node.place(), path, "is " + node.kind(), "a mapping of keys to values");
        return new Section(Mapping.EMPTY, path, problems, true);
    }

    /** Whether the key is present and has a value. */
    public boolean has(String key) {
        known.add(key);
        return value(key).isPresent();
    }

    /** Whether the key is there. Unlike {@link #has}, this does not make it one that errors list as expected. */
    public boolean isWritten(String key) {
        return written(key).isPresent();
    }

    public Iterable<String> keys() {
        return node.entries().keySet();
    }

    /** Reads a required value. */
    public <T> T required(String key, ValueKind<T> kind) {
        if (!has(key)) {
            missing(key, kind.expected());
            return kind.standIn();
        }
        return optional(key, kind).orElse(kind.standIn());
    }

    /** Reads a value, or returns the default if it is absent. */
    public <T> T optional(String key, ValueKind<T> kind, T fallback) {
        return optional(key, kind).orElse(fallback);
    }

    /** Reads a value; empty if it is absent or invalid. An invalid value is reported. */
    public <T> Optional<T> optional(String key, ValueKind<T> kind) {
        problems.expect(keyPath(key), kind.expected());
        known.add(key);
        return value(key).flatMap(value -> read(value, keyPath(key), kind));
    }

    /** Reads a required section. If it is missing, returns a placeholder that reports no further errors. */
    public Section requiredSection(String key) {
        if (!has(key)) {
            missing(key, "a mapping of keys to values");
        }
        return section(key).orElseGet(() -> new Section(Mapping.EMPTY, keyPath(key), problems, true));
    }

    /** Reads an optional section. */
    public Optional<Section> section(String key) {
        known.add(key);
        return value(key).map(value -> of(value, keyPath(key), problems));
    }

    /** Reads a list of sections; empty if absent. */
    public List<Section> sections(String key) {
        List<Section> sections = new ArrayList<>();
        for (YamlNode item : items(key)) {
            sections.add(of(item, keyPath(key) + "[" + sections.size() + "]", problems));
        }
        return sections;
    }

    /**
     * Reads a value that determines which other keys apply. If it is missing or unknown, reports that and returns
     * empty.
     *
     * @param dependent the keys that depend on the choice; not validated if the result is empty
     */
    Optional<String> choice(String key, ValueKind<String> kind, Set<String> dependent) {
        if (!has(key)) {
            missing(key, kind.expected());
        }
        Optional<String> choice = optional(key, kind);
        if (choice.isEmpty()) {
            known.addAll(dependent);
        }
        return choice;
    }

    /** Reads a required program and its arguments. */
    List<String> requiredCommand(String key) {
        List<String> words = new ArrayList<>();
        if (!has(key)) {
            missing(key, COMMAND_EXPECTED);
            return words;
        }
        List<YamlNode> items = items(key);
        for (YamlNode item : items) {
            ValueKind<String> kind = words.isEmpty() ? ValueKind.PROGRAM : ValueKind.TEXT;
            words.add(read(item, keyPath(key) + "[" + words.size() + "]", kind).orElse(kind.standIn()));
        }
        if (items.isEmpty() && value(key).orElseThrow() instanceof Sequence) {
            reject(key, "is empty", COMMAND_EXPECTED);
        }
        return words;
    }

    /** Reads a list of values; empty if absent. */
    public <T> List<T> list(String key, ValueKind<T> kind) {
        problems.expect(keyPath(key), "a list, each " + kind.expected());
        return values(items(key), keyPath(key), kind);
    }

    /** Reads a list of lists of values; empty if absent. */
    public <T> List<List<T>> lists(String key, ValueKind<T> kind) {
        List<List<T>> lists = new ArrayList<>();
        for (YamlNode item : items(key)) {
            String itemPath = keyPath(key) + "[" + lists.size() + "]";
            if (item instanceof Sequence sequence) {
                lists.add(values(sequence.items(), itemPath, kind));
            } else {
                problems.add(item.place(), itemPath, "is " + item.kind(), "a list");
                lists.add(List.of());
            }
        }
        return lists;
    }

    /** Reads one value or a list; empty if absent. */
    public <T> List<T> oneOrMore(String key, ValueKind<T> kind) {
        known.add(key);
        Optional<YamlNode> value = value(key);
        if (value.isPresent() && value.get() instanceof Scalar) {
            return optional(key, kind).map(List::of).orElse(List.of());
        }
        return list(key, kind);
    }

    /** Whether the key is present and its value is a list. */
    public boolean isList(String key) {
        return value(key).filter(Sequence.class::isInstance).isPresent();
    }

    private <T> List<T> values(List<YamlNode> items, String itemsPath, ValueKind<T> kind) {
        List<T> values = new ArrayList<>();
        int number = 0;
        for (YamlNode item : items) {
            read(item, itemsPath + "[" + number++ + "]", kind).ifPresent(values::add);
        }
        return values;
    }

    /** Parses a key's own name as a value. If it is invalid, reports that and returns empty. */
    public <T> Optional<T> named(String key, ValueKind<T> kind) {
        known.add(key);
        Entry entry = node.entries().get(key);
        return entry == null ? Optional.empty() : read(new Scalar(entry.key(), key), keyPath(key), kind);
    }

    /** Reads subsections keyed by number. */
    Map<Integer, Section> numberedSections(ValueKind<Integer> kind) {
        Map<Integer, Section> sections = new LinkedHashMap<>();
        node.entries().forEach((key, entry) -> {
            known.add(key);
            read(new Scalar(entry.key(), key), keyPath(key), kind).ifPresent(number -> {
                if (sections.putIfAbsent(number, of(entry.value(), keyPath(key), problems)) != null) {
                    problems.add(entry.key(), keyPath(key), "number " + number + " appears twice", "each number once");
                }
            });
        });
        return sections;
    }

    /** The section's first line in the file, 1-based. */
    public int line() {
        return node.place().line();
    }

    /** Reports an error at a key, or at the section if the key is absent. */
    public void reject(String key, String what, String expected) {
        if (!absent) {
            Place place = value(key).map(YamlNode::place).orElse(node.place());
            problems.add(place, keyPath(key), what, expected);
        }
    }

    /** Reports an error if the key is there without a value, which otherwise counts as absent. */
    public void rejectIfEmpty(String key, String expected) {
        if (written(key).isPresent() && !has(key)) {
            missing(key, expected);
        }
    }

    /** Warns about a key's value, which is used all the same. */
    void warn(String key, String what) {
        problems.warn(value(key).map(YamlNode::place).orElse(node.place()), keyPath(key), what);
    }

    /** Reports an error about the whole section. */
    public void reject(String what, String expected) {
        if (!absent) {
            problems.add(node.place(), path, what, expected);
        }
    }

    /** Reports every key that was never read. Many are reported together, as they are rather another kind of file. */
    public void finish() {
        known.forEach(key -> problems.accept(keyPath(key)));
        Set<String> read = known.stream().flatMap(key -> written(key).stream()).collect(Collectors.toSet());
        Map<String, Entry> unread = new LinkedHashMap<>(node.entries());
        unread.keySet().removeAll(read);
        String expected = "one of " + String.join(", ", known);
        if (unread.size() > UNKNOWN_MAX) {
            Place first = unread.values().iterator().next().key();
            problems.add(first, path, "unknown keys " + String.join(", ", unread.keySet()), expected);
            return;
        }
        unread.forEach((key, entry) -> {
            String what = Words.find(key, known)
                    .map(same -> "repeats '" + same + "'")
                    .orElse("unknown key" + NearMiss.hint(key, known));
            problems.add(entry.key(), keyPath(key), what, expected);
        });
    }

    private List<YamlNode> items(String key) {
        known.add(key);
        Optional<YamlNode> value = value(key);
        if (value.isPresent() && value.get() instanceof Sequence sequence) {
            return sequence.items();
        }
        value.ifPresent(other -> reject(key, "is " + other.kind(), "a list"));
        return List.of();
    }

    private <T> Optional<T> read(YamlNode value, String valuePath, ValueKind<T> kind) {
        if (!(value instanceof Scalar scalar)) {
            problems.add(value.place(), valuePath, "is " + value.kind(), kind.expected());
            return Optional.empty();
        }
        try {
            T parsed = kind.reader().apply(scalar.text());
            kind.warning().apply(scalar.text()).ifPresent(text -> problems.warn(scalar.place(), valuePath, text));
            return Optional.of(parsed);
        } catch (IllegalArgumentException e) {
            problems.add(scalar.place(), valuePath, String.valueOf(e.getMessage()), kind.expected());
            return Optional.empty();
        }
    }

    /** A key without a value, as in {@code node:}, counts as absent. */
    private Optional<YamlNode> value(String key) {
        return written(key)
                .map(node.entries()::get)
                .map(Entry::value)
                .filter(value ->
                        !(value instanceof Scalar scalar && scalar.text().isBlank()));
    }

    /** Returns a key as the file spells it. */
    private Optional<String> written(String key) {
        return Words.find(key, node.entries().keySet());
    }

    private void missing(String key, String expected) {
        problems.expect(keyPath(key), expected);
        Entry empty = written(key).map(node.entries()::get).orElse(null);
        if (!absent) {
            Place place = empty == null ? node.place() : empty.key();
            problems.add(place, keyPath(key), empty == null ? "missing" : "has no value", expected);
        }
    }

    private String keyPath(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }
}
