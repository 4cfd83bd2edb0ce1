package io.drover;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the map in docs/develop.md with the code. */
@Tag("structure")
class MapTest {
    private static final String COORDINATOR = "io.drover.engine.coordinator.";
    private static final Pattern PICTURE = Pattern.compile("(?s)flowchart TD\\R(.*?)```");
    private static final Pattern LAYER = Pattern.compile("(?m)^\\| (\\w+) \\| (`.*)$");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    private record Arrow(String from, String to) {}

    private final String page;

    MapTest() throws IOException {
        page = Files.readString(Documentation.ROOT.resolve("docs/develop.md"));
    }

    @Test
    void theLayersAreThoseThatImportsDraw() {
        Map<String, String> layers = new HashMap<>();
        LAYER.matcher(page)
                .results()
                .forEach(row -> CODE.matcher(row.group(2))
                        .results()
                        .forEach(name -> layers.put("io.drover." + name.group(1), row.group(1))));

        assertThat(imports(name -> Optional.of(layerOf(name, layers)))).containsExactlyInAnyOrderElementsOf(picture(0));
    }

    @Test
    void thePackagesOfTheCoordinatorAreThoseThatImportsDraw() {
        assertThat(imports(name -> name.startsWith(COORDINATOR)
                        ? Optional.of(name.substring(name.lastIndexOf('.') + 1))
                        : Optional.empty()))
                .containsExactlyInAnyOrderElementsOf(picture(1));
    }

    @Test
    void noTwoProductionClassesShareAName() throws IOException {
        assertThat(sources().stream()
                        .map(file -> file.getFileName().toString())
                        .filter(name -> !name.equals("package-info.java")))
                .doesNotHaveDuplicates();
    }

    private static String layerOf(String name, Map<String, String> layers) {
        if (layers.containsKey(name)) {
            return layers.get(name);
        }
        String parent = name.substring(0, name.lastIndexOf('.'));
        assertThat(parent).as("%s is not on the map", name).isNotEqualTo("io.drover");
        return layers.containsKey(parent + ".*") ? layers.get(parent + ".*") : layerOf(parent, layers);
    }

    private Set<Arrow> picture(int number) {
        Set<Arrow> arrows = new HashSet<>();
        PICTURE.matcher(page).results().toList().get(number).group(1).lines().forEach(line -> {
            String[] boxes = line.replaceAll("\\[.*?]", "").strip().split(" --> | & ", -1);
            Stream.of(boxes).skip(1).forEach(to -> arrows.add(new Arrow(boxes[0], to)));
        });
        return arrows;
    }

    /** Returns the imports between boxes. As on a whiteboard, an arrow is left out where a longer path exists. */
    private static Set<Arrow> imports(Function<String, Optional<String>> boxOf) {
        Set<Arrow> all = new HashSet<>();
        for (JavaClass type : ArchitectureTest.PRODUCTION) {
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                String target = dependency.getTargetClass().getPackageName();
                if (target.startsWith("io.drover.") && !target.startsWith("io.drover.proto")) {
                    boxOf.apply(type.getPackageName())
                            .ifPresent(from -> boxOf.apply(target)
                                    .filter(to -> !to.equals(from))
                                    .ifPresent(to -> all.add(new Arrow(from, to))));
                }
            }
        }
        assertThat(all)
                .as("arrows in a cycle")
                .noneMatch(arrow -> reached(arrow.to(), all).contains(arrow.from()));
        return all.stream()
                .filter(arrow -> reached(arrow.from(), all).stream()
                        .noneMatch(between -> all.contains(new Arrow(between, arrow.to()))))
                .collect(Collectors.toSet());
    }

    private static Set<String> reached(String start, Set<Arrow> arrows) {
        Set<String> reached = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            String box = open.pop();
            for (Arrow arrow : arrows) {
                if (arrow.from().equals(box) && reached.add(arrow.to())) {
                    open.push(arrow.to());
                }
            }
        }
        return reached;
    }

    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of("daemon", "cluster-sim")) {
            try (Stream<Path> files = Files.walk(Documentation.ROOT.resolve(module + "/src/main/java"))) {
                files.filter(Files::isRegularFile).forEach(sources::add);
            }
        }
        return sources;
    }
}
