package io.drover.sim.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the manual's procedures. A procedure is a section whose commands end in {@code # on HOST}. */
public final class Manual {
    private static final Path PAGES = Path.of("../docs");
    private static final Pattern HEADING = Pattern.compile("#+ (.*)");
    private static final Pattern COMMAND = Pattern.compile(" *(\\S.*?) +# on (each \\w+|\\w+)");

    private Manual() {}

    /** Returns the commands of each procedure by its title, such as {@code hosts: Add a host}. */
    public static Map<String, List<String>> procedures() throws IOException {
        Map<String, List<String>> procedures = new TreeMap<>();
        try (Stream<Path> files = Files.list(PAGES)) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                String name = page.getFileName().toString().replace(".md", "");
                String title = name;
                for (String line : Files.readAllLines(page)) {
                    Matcher heading = HEADING.matcher(line);
                    Matcher command = COMMAND.matcher(line);
                    if (heading.matches()) {
                        title = name + ": " + heading.group(1);
                    } else if (command.matches()) {
                        procedures
                                .computeIfAbsent(title, _ -> new ArrayList<>())
                                .add(command.group(1));
                    }
                }
            }
        }
        return procedures;
    }
}
