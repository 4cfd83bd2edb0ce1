package io.drover.sim.mistakes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * A mistake that is made by replacing one piece of text in a source file, and the history that finds it.
 *
 * @param mistake what is wrong, in words
 * @param in the class, by its name below {@code io.drover}
 * @param replace what its source file has exactly once, within a method
 * @param history a scenario file, by its path below {@code src/test/resources}
 * @param breaks the invariant that must notice the mistake; if null, an expectation of the history may
 * @param profile the random histories that are searched if the saved one finds nothing; null if they hardly ever would
 */
public record Mistake(
        String mistake,
        String in,
        String replace,
        String with,
        String history,
        @Nullable String breaks,
        @Nullable String profile) {
    private static final Path RESOURCES = Path.of("src/test/resources");

    /** Reads the mistakes of all subjects. */
    static List<Mistake> all() throws IOException {
        YAMLMapper yaml = new YAMLMapper();
        List<Mistake> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(RESOURCES.resolve("mistakes"))) {
            for (Path subject : files.filter(Files::isRegularFile).sorted().toList()) {
                all.addAll(List.of(yaml.readValue(subject.toFile(), Mistake[].class)));
            }
        }
        return all;
    }

    Path sourceFile() {
        String module = in.startsWith("sim.") ? "cluster-sim" : "daemon";
        return Path.of("..", module, "src/main/java/io/drover", in.replace('.', '/') + ".java");
    }

    Path historyFile() {
        return RESOURCES.resolve(history);
    }

    /** Returns where the text to replace begins. Fails unless the source has it exactly once. */
    int placeIn(String source) {
        int at = source.indexOf(replace);
        if (at < 0 || at != source.lastIndexOf(replace)) {
            throw new AssertionError(sourceFile() + " has changed: the text '" + replace + "' is "
                    + (at < 0 ? "not there" : "there more than once") + " (expected: once). Plant '" + mistake
                    + "' anew");
        }
        return at;
    }

    @Override
    public String toString() {
        return mistake;
    }
}
