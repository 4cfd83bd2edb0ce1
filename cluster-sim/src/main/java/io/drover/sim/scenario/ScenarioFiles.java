package io.drover.sim.scenario;

import io.drover.config.ConfigException;
import io.drover.config.ConfigFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Loads scenario files. */
public final class ScenarioFiles {

    private ScenarioFiles() {}

    /**
     * Reads the given files, and every {@code *.yaml} in the given directories.
     *
     * @param problems receives all errors and warnings of all files
     * @return the scenarios by file, in order; empty if there was any error
     * @throws IOException if a directory cannot be read
     */
    public static Optional<Map<Path, Scenario>> read(List<Path> files, PrintWriter problems) throws IOException {
        Map<Path, Scenario> scenarios = new LinkedHashMap<>();
        boolean isReadable = true;
        for (Path file : all(files)) {
            try {
                scenarios.put(file, read(file, warning -> problems.println("warning: " + warning)));
            } catch (ConfigException e) {
                e.problems().forEach(problems::println);
                isReadable = false;
            }
        }
        return isReadable ? Optional.of(scenarios) : Optional.empty();
    }

    private static List<Path> all(List<Path> files) throws IOException {
        List<Path> all = new ArrayList<>();
        for (Path file : files) {
            if (!Files.isDirectory(file)) {
                all.add(file);
                continue;
            }
            try (Stream<Path> inside = Files.list(file)) {
                inside.filter(each -> each.toString().endsWith(".yaml"))
                        .sorted()
                        .forEach(all::add);
            }
        }
        return all;
    }

    /** Reads one file. */
    static Scenario read(Path file, Consumer<String> warnings) {
        return ScenarioReader.read(ConfigFile.text(file, "a scenario"), file, warnings);
    }
}
