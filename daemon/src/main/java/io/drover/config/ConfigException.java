package io.drover.config;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Reports every error found in an unusable configuration file. */
public final class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<ConfigProblem> problems;

    /**
     * Builds a message with one line per error.
     *
     * @param problems at least one, in file order
     */
    public ConfigException(List<ConfigProblem> problems) {
        super(problems.stream().map(ConfigProblem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
    }

    /** Reports a single error about the whole file. */
    public static ConfigException of(Path file, String what, String expected) {
        return new ConfigException(List.of(new ConfigProblem(file, 1, 1, "", what, expected)));
    }

    /** Returns all errors in file order. */
    public List<ConfigProblem> problems() {
        return problems;
    }
}
