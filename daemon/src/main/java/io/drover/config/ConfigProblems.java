package io.drover.config;

import io.drover.config.YamlNode.Place;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects a file's errors, so that they can be reported together. */
public final class ConfigProblems {
    private final Path file;
    private final List<ConfigProblem> found = new ArrayList<>();

    public ConfigProblems(Path file) {
        this.file = file;
    }

    public void add(Place place, String key, String what, String expected) {
        found.add(new ConfigProblem(file, place.line(), place.column(), key, what, expected));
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
