package io.drover.sim;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.AnnotationSupport.findRepeatableAnnotations;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks which package may import which, and what deciding code may not touch. docs/develop.md has the map. */
@Tag("structure")
class ArchitectureTest {
    private static final JavaClasses PRODUCTION = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.drover.sim");

    /** The same seed gives the same run, byte for byte: no clock, no thread and no chance of their own in these. */
    private static final String[] VIRTUAL = {
        "io.drover.sim.kernel..",
        "io.drover.sim.world..",
        "io.drover.sim.shell..",
        "io.drover.sim.checks..",
        "io.drover.sim.fuzz..",
        "io.drover.sim.model.."
    };

    /** What of the daemon a simulated world may use: what decides, the node itself, and the ports that it stands in for. */
    private static final String[] DECIDING = {
        "io.drover.model..",
        "io.drover.engine..",
        "io.drover.node..",
        "io.drover.coordination",
        "io.drover.hypervisor",
        "io.drover.hyperv.files",
        "io.drover.hyperv.failover"
    };

    /** How the ports answer. These have no threads and do no I/O. */
    private static final Class<?>[] ANSWERS = {
        CompletableFuture.class,
        CompletionException.class,
        CompletionStage.class,
        TimeoutException.class,
        IOException.class,
        NoSuchFileException.class,
        StandardCharsets.class,
        Charset.class
    };

    /** Each package, and the other packages of this module that it may import. */
    static Stream<Arguments> packages() {
        return Stream.of(
                imports("kernel.."),
                imports("world..", "kernel.."),
                imports("shell..", "world..", "kernel.."),
                imports("checks..", "shell..", "world..", "kernel.."),
                imports("scenario..", "checks..", "shell..", "world..", "kernel.."),
                imports("fuzz..", "scenario..", "checks..", "shell..", "world..", "kernel.."),
                imports("model.."),
                imports("client.."),
                imports("os.."),
                imports("samba..", "os.."),
                imports(
                        "lab..",
                        "samba..",
                        "os..",
                        "client..",
                        "hyperv..",
                        "scenario..",
                        "checks..",
                        "shell..",
                        "world..",
                        "kernel.."),
                imports("hyperv..", "samba.."),
                imports("plan.."),
                imports(
                        "bench..",
                        "lab..",
                        "samba..",
                        "client..",
                        "plan..",
                        "hyperv..",
                        "fuzz..",
                        "scenario..",
                        "checks..",
                        "shell..",
                        "world..",
                        "kernel.."));
    }

    @ParameterizedTest(name = "{0} imports only {1}")
    @MethodSource("packages")
    void aPackageImportsOnlyWhatItMay(String name, List<String> allowed) {
        String[] known = Stream.concat(Stream.of(name), allowed.stream())
                .map(ArchitectureTest::inSim)
                .toArray(String[]::new);
        classes()
                .that()
                .resideInAPackage(inSim(name))
                .should()
                .onlyDependOnClassesThat(
                        resideOutsideOfPackages("io.drover.sim..").or(resideInAnyPackage(known)))
                .allowEmptyShould(true)
                .check(PRODUCTION);
    }

    @Test
    void everyPackageHasItsRule() {
        String[] known = packages().map(each -> inSim((String) each.get()[0])).toArray(String[]::new);
        assertThat(PRODUCTION.stream()
                        .filter(not(resideInAnyPackage(known)))
                        // The commands.
                        .filter(each -> !each.getPackageName().equals("io.drover.sim"))
                        .map(JavaClass::getName))
                .as("classes in packages that this test does not know: say there what they may depend on")
                .isEmpty();
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.drover.sim.(*)..")
                .should()
                .beFreeOfCycles()
                .allowEmptyShould(true)
                .check(PRODUCTION);
    }

    @Test
    void virtualWorldsUseOnlyWhatDecidesOfTheDaemon() {
        String[] known = Stream.concat(Arrays.stream(DECIDING), Stream.of("io.drover.sim.."))
                .toArray(String[]::new);
        classes()
                .that()
                .resideInAnyPackage(VIRTUAL)
                .should()
                .onlyDependOnClassesThat(resideOutsideOfPackages("io.drover..").or(resideInAnyPackage(known)))
                .allowEmptyShould(true)
                .check(PRODUCTION);
    }

    @Test
    void virtualWorldsHaveNoClockAndNoThreads() {
        noClasses()
                .that()
                .resideInAnyPackage(VIRTUAL)
                .should()
                .accessTargetWhere(describe(
                        "a clock or chance",
                        access -> (access.getTargetOwner().getPackageName().equals("java.time")
                                        && access.getTarget().getName().equals("now"))
                                || (access.getTargetOwner().isEquivalentTo(System.class)
                                        && !access.getTarget().getName().equals("arraycopy"))
                                || access.getTarget().getFullName().equals("java.util.Random.<init>()")
                                || access.getTarget().getFullName().equals("java.util.SplittableRandom.<init>()")
                                || access.getTarget().getName().equals("randomUUID")))
                .allowEmptyShould(true)
                .check(PRODUCTION);
        noClasses()
                .that()
                .resideInAnyPackage(VIRTUAL)
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage("java.util.concurrent..", "java.net..", "java.nio..", "java.io..")
                                .and(not(belongToAnyOf(ANSWERS))))
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(Thread.class, Process.class, ProcessBuilder.class)
                .allowEmptyShould(true)
                .check(PRODUCTION);
    }

    @Test
    void onlyMainClassesEndTheProcess() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.drover.sim")
                .should()
                .callMethod(System.class, "exit", int.class)
                .allowEmptyShould(true)
                .check(PRODUCTION);
    }

    /** All other tests would take the time from processes that live against the clock. */
    @Test
    void testsOnWholeClustersRunApartFromAllOthers() {
        assertThat(new ClassFileImporter().importPackages("io.drover.sim.lab"))
                .filteredOn(each -> each.getSimpleName().endsWith("Test"))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(Stream.concat(
                                        Stream.of(each.reflect()),
                                        Stream.of(each.reflect().getDeclaredMethods()))
                                .flatMap(part -> findRepeatableAnnotations(part, Tag.class).stream()))
                        .as("tags of " + each.getName())
                        .extracting(Tag::value)
                        .contains("laboratory"));
    }

    @Test
    void everyPackageSaysThatNullIsMarked() {
        assertThat(PRODUCTION.stream()
                        .map(JavaClass::getPackage)
                        .filter(each -> !each.isAnnotatedWith(NullMarked.class))
                        .map(each -> each.getName())
                        .distinct())
                .isEmpty();
    }

    private static Arguments imports(String name, String... allowed) {
        return Arguments.of(name, List.of(allowed));
    }

    private static String inSim(String name) {
        return "io.drover.sim." + name;
    }
}
