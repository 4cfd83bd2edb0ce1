package io.drover;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import java.io.File;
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

/** Compares the map with the code: docs/develop.md, and the package-info files that it leads to. */
@Tag("structure")
class MapTest {
    private static final String COORDINATOR = "io.drover.engine.coordinator.";
    private static final Pattern PICTURE = Pattern.compile("(?s)flowchart TD\\R(.*?)```");
    private static final Pattern LAYER = Pattern.compile("(?m)^\\| (\\w+) \\| (`.*)$");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Path MAIN = Documentation.ROOT.resolve("daemon/src/main/java");
    private static final Pattern LINK = Pattern.compile("\\{@link(?:plain)?[\\s*]+([\\w.]+)");
    /** A class that a package may not import or cannot see is written as code, with its package. */
    private static final Pattern NAMED_CLASS =
            Pattern.compile("\\{@code[\\s*]+(?:io\\.drover\\.)?((?:[a-z]+\\.)+[A-Z]\\w+)}");

    private static final Pattern NAMED_TEST = Pattern.compile("\\{@code[\\s*]+(\\w+Test)}");
    private static final Pattern NAMED_PAGE = Pattern.compile("([\\w/-]+\\.md)\\b");
    private static final Pattern PACKAGE_LINK = Pattern.compile("\\]\\(\\.\\./([\\w/-]+/package-info\\.java)\\)");

    private static final Pattern CLASS_LINK = Pattern.compile("/([A-Z]\\w+)\\.java\\)");
    private static final String DECISIONS = "<h2>Where is it decided?</h2>";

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

    @Test
    void whatAPackageDescriptionNamesExists() throws IOException {
        Set<String> classes = sources().stream().map(MapTest::classIn).collect(Collectors.toSet());
        List<String> tests =
                files("src/test/java").stream().map(MapTest::simpleNameOf).toList();

        descriptions().forEach((file, text) -> {
            String ownPackage = classIn(file).replace("package-info", "");
            assertThat(found(LINK, text))
                    .as("links in %s", file)
                    .allMatch(name -> classes.contains(name) || classes.contains(ownPackage + name));
            assertThat(found(NAMED_CLASS, text))
                    .as("classes in %s", file)
                    .allMatch(name -> classes.contains("io.drover." + name));
            assertThat(found(NAMED_TEST, text)).as("tests in %s", file).allMatch(tests::contains);
            assertThat(found(NAMED_PAGE, text))
                    .as("pages in %s", file)
                    .allMatch(name -> Files.exists(Documentation.ROOT.resolve(name)));
        });
    }

    @Test
    void thePageLeadsToThePackagesThatListTheirDecisions() throws IOException {
        String section = page.split("## Where is the rest decided\\?", -1)[1].split("\\R## ", -1)[0];
        List<Path> listing = descriptions().entrySet().stream()
                .filter(each -> each.getValue().contains(DECISIONS))
                .map(Map.Entry::getKey)
                .toList();

        assertThat(found(PACKAGE_LINK, section).stream().map(Documentation.ROOT::resolve))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(listing);
    }

    @Test
    void theAgentsPackageDescribesEachRuleAndEachPartOfAVm() throws IOException {
        JavaClass vm = ArchitectureTest.PRODUCTION.get("io.drover.engine.agent.TrackedVm");
        Stream<JavaClass> rules =
                ArchitectureTest.PRODUCTION.get("io.drover.engine.agent.VmRule").getAllSubclasses().stream();
        Stream<JavaClass> parts = vm.getFields().stream().map(JavaField::getRawType);
        List<String> names = Stream.concat(rules, parts)
                .filter(type -> type.isTopLevelClass() && type.getPackageName().equals(vm.getPackageName()))
                .map(JavaClass::getSimpleName)
                .toList();

        assertThat(names).contains("DesiredStates", "KnownRecord");
        assertThat(found(LINK, Files.readString(MAIN.resolve("io/drover/engine/agent/package-info.java"))))
                .containsAll(names);
    }

    /** Returns the simple names of the classes that the page links to, or that a package lists as deciding. */
    static Set<String> namedClasses() throws IOException {
        Set<String> names =
                new HashSet<>(found(CLASS_LINK, Files.readString(Documentation.ROOT.resolve("docs/develop.md"))));
        descriptions().values().stream()
                .filter(text -> text.contains(DECISIONS))
                .map(text -> text.substring(text.indexOf(DECISIONS)))
                .flatMap(list -> Stream.concat(found(LINK, list).stream(), found(NAMED_CLASS, list).stream()))
                .forEach(name -> names.add(name.substring(name.lastIndexOf('.') + 1)));
        return names;
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(each -> each.group(1)).toList();
    }

    private static Map<Path, String> descriptions() throws IOException {
        Map<Path, String> texts = new HashMap<>();
        for (Path file : sources()) {
            if (file.endsWith("package-info.java")) {
                texts.put(file, Files.readString(file));
            }
        }
        return texts;
    }

    private static String simpleNameOf(Path source) {
        return source.getFileName().toString().replace(".java", "");
    }

    /** Returns the qualified name of the class in a source file. */
    private static String classIn(Path source) {
        String dotted = Documentation.ROOT.relativize(source).toString().replace(File.separatorChar, '.');
        return dotted.substring(dotted.indexOf("io.drover."), dotted.lastIndexOf('.'));
    }

    private static String layerOf(String name, Map<String, String> layers) {
        if (layers.containsKey(name)) {
            return layers.get(name);
        }
        String parent = name.substring(0, name.lastIndexOf('.'));
        assertThat(parent).as("%s is not on the map", name).isNotEqualTo("io.drover");
        return layerOf(parent, layers);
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
        return files("src/main/java");
    }

    private static List<Path> files(String folder) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of("daemon", "cluster-sim")) {
            try (Stream<Path> files = Files.walk(Documentation.ROOT.resolve(module + "/" + folder))) {
                files.filter(Files::isRegularFile).forEach(sources::add);
            }
        }
        return sources;
    }
}
