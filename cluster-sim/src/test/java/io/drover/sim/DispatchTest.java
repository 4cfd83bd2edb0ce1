package io.drover.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.drover.config.ProbeConfig;
import io.drover.engine.agent.Duty;
import io.drover.engine.agent.NodeDecision;
import io.drover.engine.agent.NodeEvent;
import io.drover.engine.coordinator.failover.FencingDuty;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.migration.MigrationAction;
import io.drover.engine.migration.MigrationEvent;
import io.drover.engine.update.RollingUpdateStep;
import io.drover.sim.scenario.Act;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Java 17 cannot check that a chain of {@code instanceof} covers a sealed type, so this test does. */
class DispatchTest {
    /** A method that tests for this many subtypes of one sealed type counts as a dispatch. */
    private static final int BRANCHES = 5;

    private static final JavaClasses PRODUCTION = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("/drover/proto/") && !location.contains("-tests.jar"))
            .importPackages("io.drover");

    /** These pick some subtypes on purpose, and treat all others alike. */
    private static final Set<String> SELECTIONS = Set.of(
            "AwaitedReports.choosesHosts",
            "HypervActs.perform",
            "LabStage.perform",
            "Refusals.why",
            "Stage.isPartOfGoodUpdate");

    /**
     * @param methods together they handle each subtype
     * @param others the subtypes that they do not name, because those never reach them or get the last branch
     */
    private record Dispatch(Class<?> type, List<String> methods, List<String> others) {
        Dispatch except(String... names) {
            return new Dispatch(type, methods, List.of(names));
        }
    }

    private static Dispatch of(Class<?> type, String... methods) {
        return new Dispatch(type, List.of(methods), List.of());
    }

    static Stream<Dispatch> dispatches() {
        String[] neverSent = {
            "Commit",
            "ReadRecord",
            "MarkHold",
            "Act",
            "Finish",
            "CutStream",
            "SendOffer",
            "StartSending",
            "CancelSending",
            "RenewPromise",
            "ReleasePromise"
        };
        return Stream.of(
                of(Request.class, "Intake.decide", "Intake.membership"),
                of(NodeEvent.class, "NodeCore.take", "NodeCore.takeOfTheNode"),
                of(NodeDecision.class, "GuestKeeper.carryOut", "ActionRunner.carryOut"),
                of(Duty.class, "DutyDispatch.begin"),
                of(FencingDuty.class, "FencingRunner.perform"),
                of(Proposal.Put.class, "KnownRecords.change", "KnownRecords.changes"),
                of(Proposal.Put.class, "Proposal.appliedTo").except("Unchanged"),
                of(ProbeConfig.Check.class, "Probes.check"),
                of(MigrationEvent.class, "SourceMigration.handle", "SourceMigration.handleOutcome")
                        .except("HandedOver", "Prepared", "ProgressReported", "SourceFailed", "CancelReported"),
                of(MigrationEvent.class, "TargetMigration.handle")
                        .except(
                                "Accepted",
                                "TargetAlive",
                                "Rejected",
                                "Progressed",
                                "GuestPaused",
                                "GuestDeparted",
                                "GuestStayed",
                                "Unclear",
                                "ResumedAtTarget",
                                "CommittedAtTarget",
                                "TargetFailed",
                                "CancelAsked",
                                "AgentStops"),
                of(MigrationAction.class, "MigrationCodec.request", "MigrationCodec.response")
                        .except(neverSent),
                of(MigrationAction.class, "AgentStreams.heard").except(neverSent),
                of(MigrationAction.class, "MoveSession.run", "MigrationCodec.request", "MigrationCodec.response")
                        .except("SendOffer", "StartSending", "CancelSending", "RenewPromise", "ReleasePromise"),
                of(RollingUpdateStep.class, "OrchestratedRun.carryOut", "StepRequest.of"),
                of(RollingUpdateStep.class, "RollingUpdateNight.carryOut", "StepRequest.of"),
                of(
                                RollingUpdateStep.class,
                                "RollingUpdateRunner.carryOut",
                                "RollingUpdateRunner.call",
                                "RollingUpdateRunner.proceed")
                        .except("Store"),
                of(PRODUCTION.get("io.drover.sim.hyperv.wql.Condition").reflect(), "Matching.holds"),
                of(Act.Command.class, "OperatorCall.of", "OperatorCall.aboutVm", "OperatorCall.aboutCluster"),
                of(
                        Act.class,
                        "Stage.perform",
                        "Stage.performOnNetwork",
                        "Stage.performOnPart",
                        "Stage.performOutside",
                        "OperatorCall.of",
                        "OperatorCall.aboutVm",
                        "OperatorCall.aboutCluster"));
    }

    @ParameterizedTest
    @MethodSource("dispatches")
    void everySubtypeHasABranch(Dispatch dispatch) {
        Set<Class<?>> named = methods()
                .filter(method -> dispatch.methods.contains(nameOf(method)))
                .flatMap(DispatchTest::testedTypes)
                .collect(Collectors.toSet());

        assertThat(subtypes(dispatch.type).filter(type -> !named.contains(type)).map(Class::getSimpleName))
                .as("subtypes of %s without a branch in %s", dispatch.type.getSimpleName(), dispatch.methods)
                .containsExactlyInAnyOrderElementsOf(dispatch.others);
    }

    @Test
    void everyLongChainIsListed() {
        Set<String> listed =
                dispatches().flatMap(dispatch -> dispatch.methods.stream()).collect(Collectors.toSet());

        assertThat(methods()
                        .filter(DispatchTest::isLongChain)
                        .map(DispatchTest::nameOf)
                        .filter(name -> !listed.contains(name)))
                .hasSameElementsAs(SELECTIONS);
    }

    private static boolean isLongChain(JavaCodeUnit method) {
        return method.getInstanceofChecks().size() >= BRANCHES
                && testedTypes(method)
                        .distinct()
                        .filter(type -> familyOf(type) != type)
                        .collect(Collectors.groupingBy(DispatchTest::familyOf, Collectors.counting()))
                        .values()
                        .stream()
                        .anyMatch(count -> count >= BRANCHES);
    }

    private static Stream<JavaCodeUnit> methods() {
        return PRODUCTION.stream().flatMap(type -> type.getCodeUnits().stream());
    }

    private static String nameOf(JavaCodeUnit method) {
        return method.getOwner().getSimpleName() + "." + method.getName();
    }

    private static Stream<Class<?>> testedTypes(JavaCodeUnit method) {
        return method.getInstanceofChecks().stream()
                .map(check -> check.getRawType().reflect());
    }

    private static Stream<Class<?>> subtypes(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses())
                        .flatMap(DispatchTest::subtypes)
                        .distinct()
                : Stream.of(type);
    }

    /** Returns the outermost sealed interface of a type, or else the type. */
    private static Class<?> familyOf(Class<?> type) {
        return Stream.of(type.getInterfaces())
                .filter(Class::isSealed)
                .findFirst()
                .<Class<?>>map(DispatchTest::familyOf)
                .orElse(type);
    }
}
