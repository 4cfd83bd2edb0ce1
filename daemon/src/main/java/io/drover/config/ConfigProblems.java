package io.drover.config;

import io.drover.config.YamlNode.Place;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects a file's errors, so that they can be reported together. */
public final class ConfigProblems {
    private static final int PROBLEMS_MAX = 100;
    private static final int TEXT_MAX = 400;

    private final Path file;
    // A reader may come by the same key twice.
    private final Set<ConfigProblem> found = new LinkedHashSet<>();
    private final List<String> warnings = new ArrayList<>();
    private final Map<String, String> expected = new LinkedHashMap<>();
    private final Set<String> accepted = new LinkedHashSet<>();

    public ConfigProblems(Path file) {
        this.file = file;
    }

    /** Notes which values a key takes. The configuration reference is generated from these notes. */
    void expect(String key, String values) {
        expected.putIfAbsent(key, values);
    }

    /** Returns the values of each key that a reader asked for. */
    Map<String, String> expected() {
        return expected;
    }

    void accept(String key) {
        accepted.add(key);
    }

    /** Returns the keys that the finished sections allow, including those of sections that the file lacks. */
    Set<String> accepted() {
        return accepted;
    }

    /** Notes something about a valid value that its writer may not expect. */
    void warn(Place place, String key, String what) {
        warnings.add(file + ":" + place.line() + ":" + place.column() + ": " + key + ": " + what);
    }

    /** Returns the warnings, each as {@code file:line:column: key: text}. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /**
     * Notes an error.
     *
     * @throws ConfigException once there are so many that this is rather another kind of file
     */
    public void add(Place place, String key, String what, String expected) {
        if (found.size() == PROBLEMS_MAX) {
            found.add(new ConfigProblem(
                    file, place.line(), place.column(), "", "the rest was not checked", "fewer errors"));
            throwIfAny();
        }
        found.add(new ConfigProblem(file, place.line(), place.column(), shortened(key), shortened(what), expected));
    }

    /**
     * Aborts the read before one more thing of a kind exceeds its limit.
     *
     * @throws ConfigException if the count has reached the limit
     */
    void stopAt(int limit, int count, Place place, String things) {
        if (count >= limit) {
            add(place, "", "too many " + things, "at most " + limit);
            throwIfAny();
        }
    }

    /** A message quotes a value at its beginning, and says at its end what is wrong. */
    private static String shortened(String text) {
        return text.length() <= TEXT_MAX
                ? text
                : text.substring(0, TEXT_MAX / 2) + "..." + text.substring(text.length() - TEXT_MAX / 2);
    }

    /**
     * Aborts the read if there were errors.
     *
     * @throws ConfigException with all errors, in file order
     */
    public void throwIfAny() {
        if (!found.isEmpty()) {
            throw new ConfigException(found.stream()
                    .sorted(Comparator.comparingInt(ConfigProblem::line).thenComparingInt(ConfigProblem::column))
                    .toList());
        }
    }
}
