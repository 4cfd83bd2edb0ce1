package io.drover;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.drover.api.ClusterAccess;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import io.drover.platform.polling.MonotonicClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which package may import which, and what deciding code may not touch. docs/develop.md has the map. */
@Tag("structure")
class ArchitectureTest {
    private static final ImportOption HAND_WRITTEN = location -> !location.contains("/proto/");
    static final JavaClasses PRODUCTION = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(HAND_WRITTEN)
            .importPackages("io.drover");

    /** Packages that decide or only describe: the same input gives the same output, on every machine, at any time. */
    private static final String[] PURE = {"io.drover.model..", "io.drover.engine.."};

    /** Runs on every host and in every simulated world: all that it does to its surroundings goes through its ports. */
    private static final String NODE = "io.drover.node..";

    /** What the JDK offers to a pure package. No files, no network, no threads. */
    private static final String[] PURE_LIBRARY = {
        "java.lang..",
        "java.math..",
        "java.text..",
        "java.time..",
        "java.util",
        "java.util.function..",
        "java.util.regex..",
        "java.util.stream..",
        "org.jspecify.annotations..",
        "com.google.errorprone.annotations.."
    };

    /** Each package, and the other packages that it may import. A name that ends in two dots includes subpackages. */
    static Stream<Arguments> packages() {
        return Stream.of(
                imports("model.."),
                imports("engine..", "model.."),
                imports("config..", "platform.files", "tls", "model.."),
                imports("coordination", "model.."),
                imports("codec..", "coordination", "platform.messages", "model..", "proto.."),
                imports(
                        "zookeeper",
                        "tls",
                        "coordination",
                        "codec..",
                        "platform.messages",
                        "model..",
                        "config",
                        "proto.."),
                imports(
                        "zookeeper.ensemble..",
                        "platform.files",
                        "platform.supervision",
                        "engine.ensemble",
                        "codec..",
                        "platform.messages",
                        "proto..",
                        "zookeeper",
                        "tls",
                        "coordination",
                        "model..",
                        "config"),
                imports("platform..", "engine.update", "model..", "proto.."),
                imports("platform.messages", "platform..", "model..", "proto.."),
                imports("platform.files", "platform..", "model.."),
                imports("platform.remote", "platform..", "model.."),
                imports("platform.supervision", "platform..", "model.."),
                imports("tls..", "platform.files"),
                imports("fencing", "platform.files", "model..", "config"),
                imports("fencing.redfish..", "tls", "fencing", "model..", "config", "platform.remote"),
                imports("fencing.fenceagent..", "platform.supervision", "fencing", "model..", "config"),
                imports("hypervisor", "model.."),
                imports("witness..", "hypervisor", "model.."),
                imports("qemu..", "platform.supervision", "tls", "platform.files", "hypervisor", "model..", "config"),
                imports("local", "client", "shell", "platform..", "tls", "config", "model..", "proto.."),
                imports("local.guest", "model.."),
                imports("local.simulated..", "hypervisor", "model..", "config"),
                imports("shell", "platform..", "config", "model..", "proto.."),
                imports("client", "shell", "platform..", "tls", "config", "model..", "proto.."),
                imports("hyperv..", "platform.files", "platform.remote", "hypervisor", "model..", "config", "tls"),
                imports("hyperv.wsman", "platform.remote"),
                imports("hyperv.setup", "config", "model", "model.text"),
                imports("node..", "coordination", "hypervisor", "engine..", "model.."),
                imports(
                        "disk..",
                        "platform.files",
                        "config",
                        "node..",
                        "codec..",
                        "platform.messages",
                        "engine.watchdog..",
                        "engine.lease..",
                        "model..",
                        "proto.."),
                imports(
                        "transport..",
                        "tls",
                        "node..",
                        "coordination",
                        "codec..",
                        "platform.messages",
                        "hypervisor",
                        "engine.migration..",
                        "engine.lease..",
                        "model..",
                        "proto.."),
                imports("health..", "platform.supervision", "hypervisor", "engine.agent..", "model..", "config"),
                imports(
                        "metrics..",
                        "platform.messages",
                        "coordination",
                        "hypervisor",
                        "fencing",
                        "node.port",
                        "engine..",
                        "model..",
                        "proto.."),
                imports(
                        "api..",
                        "tls",
                        "platform.backup",
                        "platform.json",
                        "platform.update",
                        "platform.files",
                        "platform.remote",
                        "node.port..",
                        "coordination",
                        "codec..",
                        "platform.messages",
                        "engine.coordinator..",
                        "engine.history",
                        "engine.placement",
                        "engine.windows",
                        "engine.update",
                        "metrics..",
                        "model..",
                        "config",
                        "proto.."),
                imports("platform.json..", "proto.."),
                imports("platform.backup..", "platform.files", "model.settings", "proto.."),
                imports("platform.update..", "engine.update", "platform.messages", "model..", "proto.."),
                imports(
                        "cli..",
                        "client",
                        "shell",
                        "local",
                        "engine.update",
                        "tls",
                        "config",
                        "platform..",
                        "model..",
                        "proto.."));
    }

    @ParameterizedTest(name = "{0} imports only {1}")
    @MethodSource("packages")
    void aPackageImportsOnlyWhatItMay(String name, List<String> allowed) {
        String[] known = Stream.concat(Stream.of(name, "platform.polling"), allowed.stream())
                .map(ArchitectureTest::inDrover)
                .toArray(String[]::new);
        classes()
                .that()
                .resideInAPackage(inDrover(name))
                .should()
                .onlyDependOnClassesThat(resideOutsideOfPackages("io.drover..").or(resideInAnyPackage(known)))
                .allowEmptyShould(true)
                .check(PRODUCTION);
    }

    @Test
    void everyPackageHasItsRule() {
        DescribedPredicate<JavaClass> listed = resideInAnyPackage(packages()
                        .map(each -> (String) each.get()[0])
                        .map(ArchitectureTest::inDrover)
                        .toArray(String[]::new))
                .or(resideInAPackage("io.drover.runtime.."));
        assertThat(PRODUCTION.stream().filter(not(listed)).map(JavaClass::getName))
                .as("classes in packages that this test does not know: say there what they may depend on")
                .isEmpty();
    }

    @Test
    void onlyTheRuntimeKnowsTheRuntime() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.drover.runtime..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.drover.runtime..")
                .check(PRODUCTION);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.drover.(*)..").should().beFreeOfCycles().check(PRODUCTION);
    }

    @Test
    void servicesStartOtherProgramsAtNormalPriority() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        inDrover("cli.."), inDrover("shell"), inDrover("local"), inDrover("platform.supervision"))
                .should()
                .callConstructor(ProcessBuilder.class, List.class)
                .orShould()
                .callConstructor(ProcessBuilder.class, String[].class)
                .because("ProcessPriority.normal keeps a program from inheriting the agent's priority")
                .check(PRODUCTION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"model", "engine", "cli", "runtime", "platform"})
    void subpackagesHaveNoCycles(String parent) {
        slices().matching(inDrover(parent) + ".(*)..").should().beFreeOfCycles().check(PRODUCTION);
    }

    /** Unlike the test above, this one also refuses a subpackage that imports the adapter's main class. */
    @ParameterizedTest
    @ValueSource(strings = {"hyperv", "qemu"})
    void thePackagesOfAnAdapterHaveNoCycles(String adapter) {
        slices().matching("io.drover.(**)")
                .should()
                .beFreeOfCycles()
                .check(PRODUCTION.that(resideInAPackage(inDrover(adapter) + "..")));
    }

    /** A drain passes through most of these classes, and can be read from top to bottom only while this holds. */
    @Test
    void theClassesOfSchedulingHaveNoCycles() {
        slices().assignedFrom(new SliceAssignment() {
                    @Override
                    public SliceIdentifier getIdentifierOf(JavaClass type) {
                        return type.getPackageName().startsWith(inDrover("engine.coordinator.scheduling"))
                                ? SliceIdentifier.of(type.getName().replaceFirst("\\$.*", ""))
                                : SliceIdentifier.ignore();
                    }

                    @Override
                    public String getDescription() {
                        return "the classes of scheduling";
                    }
                })
                .should()
                .beFreeOfCycles()
                .check(PRODUCTION);
    }

    @Test
    void purePackagesUseNeitherInputNorOutputNorThreadsNorLibraries() {
        classes()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(PURE).or(resideInAnyPackage(PURE_LIBRARY)))
                .check(PRODUCTION);
    }

    @Test
    void purePackagesHaveNoClockNoChanceAndNoSurroundings() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .accessTargetWhere(READS_CLOCK_OR_CHANCE)
                .check(PRODUCTION);
        noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Thread.class, ThreadLocal.class, Process.class, ProcessBuilder.class, Runtime.class)
                .check(PRODUCTION);
    }

    @Test
    void nodeReachesItsSurroundingsThroughItsPortsOnly() {
        classes()
                .that()
                .resideInAPackage(NODE)
                .should()
                .onlyDependOnClassesThat(resideInAPackage("io.drover..")
                        .or(resideInAnyPackage(PURE_LIBRARY))
                        .or(belongToAnyOf(
                                ByteBuffer.class,
                                ByteOrder.class,
                                CompletableFuture.class,
                                CompletionException.class,
                                CompletionStage.class,
                                IOException.class)))
                .check(PRODUCTION);
        noClasses()
                .that()
                .resideInAPackage(NODE)
                .should()
                .accessTargetWhere(READS_CLOCK_OR_CHANCE)
                .orShould()
                .accessTargetWhere(describe(
                        "a wait for an answer, or a thread of its own",
                        access -> isIn(access, CompletableFuture.class)
                                && (Set.of("get", "join")
                                                .contains(access.getTarget().getName())
                                        || access.getTarget().getName().endsWith("Async"))))
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(Thread.class, ThreadLocal.class, Process.class, ProcessBuilder.class, Runtime.class)
                .check(PRODUCTION);
    }

    /**
     * Decisions belong in the engine, so a reader looks for none in {@code api} and {@code cli} unless the map says so. A
     * class there decides if it {@linkplain #refuses refuses a request}, {@linkplain #submits submits one to the
     * coordinator}, or {@linkplain #combinesChanges combines several changes}.
     */
    @Test
    void theMapNamesEachDecidingClassOfTheApiAndTheCommand() throws IOException {
        Set<String> named = MapTest.namedClasses();

        assertThat(PRODUCTION.that(resideInAnyPackage(inDrover("api.."), inDrover("cli.."))).stream()
                        .filter(type -> refuses(type) || submits(type) || combinesChanges(type))
                        .map(ArchitectureTest::topLevelName)
                        .distinct())
                .contains("VmMoves", "Authorization", "NodeRemoval")
                .filteredOn(name -> !named.contains(name))
                .as("move the decision to the engine, or list it under \"Where is it decided?\" in its package-info")
                .isEmpty();
    }

    /** Returns whether one of a class's methods makes an error, and names the kind {@code REFUSED}. */
    private static boolean refuses(JavaClass type) {
        return type.getCodeUnits().stream()
                .map(JavaCodeUnit::getAccessesFromSelf)
                .anyMatch(accesses -> accesses.stream().anyMatch(access -> is(access, ErrorKind.class, "REFUSED"))
                        && accesses.stream()
                                .anyMatch(access -> is(access, RequestError.class, "of")
                                        || is(access, RequestError.class, JavaConstructor.CONSTRUCTOR_NAME)));
    }

    private static boolean submits(JavaClass type) {
        return type.getAccessesFromSelf().stream()
                .anyMatch(access ->
                        isIn(access, ClusterAccess.class) && access.getName().startsWith("submit"));
    }

    /** Returns whether a class builds two or more kinds of changing request, which are those that have a context. */
    private static boolean combinesChanges(JavaClass type) {
        return type.getAccessesFromSelf().stream()
                        .filter(access -> access.getName().equals("setContext"))
                        .map(access -> access.getTargetOwner().getName())
                        .filter(owner -> owner.startsWith(inDrover("proto")))
                        // The request about several VMs is of the same kind as that about one.
                        .map(owner -> owner.replace("VmsRequest", "VmRequest"))
                        .distinct()
                        .count()
                > 1;
    }

    @Test
    void wallClockIsReadOnlyThroughAnInjectedSource() {
        noClasses()
                .should()
                .accessTargetWhere(describe(
                        "the wall clock read in passing",
                        access -> isNow(access) || is(access, System.class, "currentTimeMillis")))
                .check(PRODUCTION);
    }

    @Test
    void timeIsMeasuredOnlyByTheOneClock() {
        assertThat(classesWith(access -> is(access, System.class, "nanoTime")))
                .containsExactlyInAnyOrder(
                        "MonotonicClock",
                        // These make the clocks of the loops and of the lease.
                        "AgentClock",
                        "EventLoop",
                        "HostTime",
                        "WindowsSleep",
                        // These share their readings with another process.
                        "LeaseWiring",
                        "WatchdogMemory",
                        "WatchdogProcess");
    }

    @Test
    void nothingSleepsInsteadOfWaitingForACondition() {
        assertThat(classesWith(access -> is(access, Thread.class, "sleep")
                        || is(access, TimeUnit.class, "sleep")
                        || is(access, LockSupport.class, "parkNanos")))
                // The watchdog process goes on whatever happens to its threads.
                .containsExactlyInAnyOrder("MonotonicClock", "WatchdogProcess");
        noClasses()
                .that()
                .resideInAnyPackage("io.drover.model..", "io.drover.engine..", NODE)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(inDrover("platform.polling"))
                .check(PRODUCTION);
    }

    /** Sockets and the other adapters are tested against real programs, whose time no test can hasten. */
    @Test
    void theHypervAdapterWaitsOnTheClockThatItIsGiven() {
        assertThat(classesWith(access -> is(access, MonotonicClock.class, "SYSTEM")
                        && access.getOriginOwner().getPackageName().matches(inDrover("hyperv(?!.wsman).*"))))
                .containsExactlyInAnyOrder(
                        // These choose the clock for a real host.
                        "FailoverParts",
                        "HostCalls",
                        // These wait for another thread, or for the operating system.
                        "SharedListings",
                        "SmbFileServer",
                        "Win32FileCalls");
    }

    /** Returns the simple names of the top-level classes that have such an access, also as a method reference. */
    private static List<String> classesWith(Predicate<JavaAccess<?>> isMeant) {
        return PRODUCTION.stream()
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(isMeant))
                .map(ArchitectureTest::topLevelName)
                .distinct()
                .toList();
    }

    private static String topLevelName(JavaClass type) {
        return type.getName().replaceAll(".*\\.|\\$.*", "");
    }

    @Test
    void noClassOfTheEngineAssignsTheFieldOfAnother() {
        noClasses()
                .that()
                .resideInAPackage("io.drover.engine..")
                .should()
                .setFieldWhere(describe(
                        "a field that another file declares",
                        access -> !topLevelName(access.getOriginOwner()).equals(topLevelName(access.getTargetOwner()))))
                .because("a reader must find all changes of a state beside that state")
                .check(PRODUCTION);
    }

    @Test
    void backgroundWorkNamesItsExecutor() {
        noClasses()
                .should()
                .callMethodWhere(describe(
                        "a stage that runs in the common pool",
                        call -> call.getTargetOwner().isAssignableTo(CompletionStage.class)
                                && call.getName().endsWith("Async")
                                && call.getTarget().getRawParameterTypes().stream()
                                        .noneMatch(type -> type.isEquivalentTo(Executor.class))))
                .because("the end of a process and the answer of a fencing device would wait for it")
                .check(PRODUCTION);
    }

    @Test
    void unixSocketsAreKnownToTheQemuAdapterOnly() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.drover.qemu..")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.net.UnixDomainSocketAddress")
                .check(PRODUCTION);
    }

    @Test
    void onlyMainClassesEndTheProcess() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "io.drover.cli..",
                        "io.drover.runtime..",
                        // The main part of a process of its own: a ZooKeeper server with a failing disk must not go on.
                        "io.drover.zookeeper.ensemble..")
                .should()
                .accessTargetWhere(describe(
                        "an end of the process",
                        access -> is(access, System.class, "exit")
                                || is(access, Runtime.class, "exit")
                                || is(access, Runtime.class, "halt")))
                .check(PRODUCTION);
    }

    @Test
    void onlyTheCommandPrints() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.drover.cli..", "io.drover.shell", "io.drover.runtime..")
                .should()
                .accessTargetWhere(describe(
                        "standard output or error",
                        access -> is(access, System.class, "out") || is(access, System.class, "err")))
                .check(PRODUCTION);
    }

    /** A new way to stop a VM needs a {@code TemporaryStop}, and so a column in that class's test. */
    @Test
    void onlyKnownRulesAskForAStop() {
        List<String> afterAskingTemporaryStop =
                List.of("KeptSteps", "PlannedFailoverStages", "Preemptions", "RestartRequests", "RestartSteps");
        // SlowShutdowns only amends a stop that is under way.
        List<String> withoutARestart = List.of("ClusterStop", "OldCopyRelease", "SlowShutdowns", "VmRequests");

        assertThat(
                        PRODUCTION
                                .get(VmRecord.class)
                                .getMethod("withStopRequest", StopRequest.class)
                                .getCallsOfSelf()
                                .stream()
                                .map(call -> call.getOriginOwner().getSimpleName())
                                .filter(caller -> !withoutARestart.contains(caller)))
                .hasSameElementsAs(afterAskingTemporaryStop);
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

    private static final Set<String> RANDOM_WITHOUT_SEED =
            Set.of("java.util.Random.<init>()", "java.util.SplittableRandom.<init>()");

    private static final DescribedPredicate<JavaAccess<?>> READS_CLOCK_OR_CHANCE = describe(
            "a clock, chance, or the process's surroundings",
            access -> isNow(access)
                    || (isIn(access, System.class)
                            && !access.getTarget().getName().equals("arraycopy"))
                    || is(access, Math.class, "random")
                    || is(access, java.util.UUID.class, "randomUUID")
                    || (access.getTarget().getName().startsWith("system")
                            && access.getTargetOwner().getPackageName().equals("java.time"))
                    || RANDOM_WITHOUT_SEED.contains(access.getTarget().getFullName()));

    /** Any {@code now} of java.time that is not told the time: {@code Instant.now()}, {@code LocalTime.now(zone)}. */
    private static boolean isNow(JavaAccess<?> access) {
        if (!access.getTargetOwner().getPackageName().equals("java.time")
                || !access.getTarget().getName().equals("now")) {
            return false;
        }
        return !(access.getTarget() instanceof AccessTarget.CodeUnitAccessTarget method)
                || method.getRawParameterTypes().stream().noneMatch(each -> each.isAssignableTo(java.time.Clock.class));
    }

    private static boolean is(JavaAccess<?> access, Class<?> owner, String name) {
        return isIn(access, owner) && access.getTarget().getName().equals(name);
    }

    private static boolean isIn(JavaAccess<?> access, Class<?> owner) {
        return access.getTargetOwner().isEquivalentTo(owner);
    }

    private static Arguments imports(String name, String... allowed) {
        return Arguments.of(name, List.of(allowed));
    }

    private static String inDrover(String name) {
        return "io.drover." + name;
    }
}
