package io.drover.engine.windows;

import static io.drover.model.Grade.NO;
import static io.drover.model.Grade.NOT_CHECKED;
import static io.drover.model.Grade.YES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.model.Finding;
import io.drover.model.Grade;
import io.drover.model.settings.Signal;
import io.drover.model.text.SizeText;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.SignalReport.Course;
import io.drover.model.windows.WindowsNodeState;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClearanceTest {
    private static final long GIB = 1L << 30;

    private final PictureDraft draft = new PictureDraft("hv1", "hv2");

    private Clearance hv1() {
        return Clearance.of(draft.picture(), "HV1");
    }

    @Test
    void aSoundClusterHasNoConcern() {
        draft.role("web", "hv1", GIB, "hv1", "hv2").with(PartState.SPACES_DIRECT, "");

        assertThat(hv1().concerns()).isEmpty();
        assertThat(hv1().canBeEmptied().grade()).isEqualTo(YES);
        assertThat(hv1().mayGoDown().grade()).isEqualTo(YES);
        assertThat(hv1().roles()).singleElement().extracting(RoleFit::target).isEqualTo(Optional.of("hv2"));
    }

    @ParameterizedTest
    @CsvSource({
        "VIRTUAL_DISK_INACCESSIBLE, NO, NO, NO",
        "POOL_READ_ONLY, NO, NO, NO",
        "VIRTUAL_DISK_DEGRADED, NO, NO, NOT_CHECKED",
        "REPAIR_RUNNING, NO, NO, NOT_CHECKED",
        "REPAIR_WAITING, NO, NO, NOT_CHECKED",
        "POOL_DISK_LOST, YES, NO, YES",
        "POOL_DISK_IN_MAINTENANCE, NO, NO, YES",
        "POOL_WARNING, YES, YES, YES",
        "WITNESS_NOT_ONLINE, YES, NO, NO",
        "NO_WITNESS, YES, YES, NO",
        "QUORUM_FORCED, YES, NO, YES",
        "NETWORK_DOWN, YES, NO, YES",
        "NETWORK_PARTITIONED, YES, NO, YES",
        "INTERFACE_DOWN, YES, NO, YES",
        "UNUSED_NETWORK_DOWN, YES, YES, YES",
        "GROUP_FAILED, YES, YES, YES",
        "ROUTINE_JOB, YES, YES, YES",
        "VIRTUAL_DISK_OFFLINE, YES, YES, YES"
    })
    void eachStateHasItsEffectOnTwoNodes(PartState state, Grade emptied, Grade down, Grade failover) {
        draft.role("web", "hv1", GIB, "hv1", "hv2")
                .with(PartState.SPACES_DIRECT, "")
                .with(state, "part");

        assertThat(hv1().canBeEmptied().grade()).isEqualTo(emptied);
        assertThat(hv1().mayGoDown().grade()).isEqualTo(down);
        assertThat(hv1().failsOver(hv1().roles().get(0)).grade()).isEqualTo(failover);
    }

    @Test
    void threeNodesNeedTheirWitnessOnlyWhileOneIsOut() {
        PictureDraft three = new PictureDraft("hv1", "hv2", "hv3").with(PartState.WITNESS_NOT_ONLINE, "share");
        assertThat(Clearance.of(three.picture(), "hv1").mayGoDown().grade()).isEqualTo(YES);

        three.node("hv3", WindowsNodeState.DOWN);
        assertThat(Clearance.of(three.picture(), "hv1").mayGoDown().reasons())
                .extracting(Finding::kind)
                .containsExactly(ConcernKind.NODE_OUT, ConcernKind.NEEDED_WITNESS_FAILED);
    }

    @Test
    void aDrainedNodeMayGoDownAlthoughItsOwnDisksAreOut() {
        draft.with(PartState.SPACES_DIRECT, "")
                .with(PartState.VIRTUAL_DISK_DEGRADED, "v1")
                .with(PartState.REPAIR_WAITING, "v1-Repair")
                .with(PartState.POOL_DISK_IN_MAINTENANCE, "d1")
                .course(Course.AFTER_PAUSE)
                .node("hv1", WindowsNodeState.DRAINED);

        assertThat(hv1().mayGoDown().grade()).isEqualTo(YES);
        assertThat(Clearance.of(draft.picture(), "hv2").canBeEmptied().why())
                .contains("the storage of CL lacks redundancy on v1 while hv1 is paused");
    }

    @Test
    void aDrainedNodeWaitsForARepairThatRuns() {
        draft.with(PartState.SPACES_DIRECT, "")
                .with(ObservedPart.of(PartState.REPAIR_RUNNING, "v1-Repair").withBytes(GIB, 4 * GIB))
                .course(Course.AFTER_PAUSE)
                .node("hv1", WindowsNodeState.DRAINED);

        assertThat(hv1().mayGoDown().why())
                .contains(
                        "the storage of CL lacks redundancy, and its repair has " + SizeText.format(3 * GIB) + " left");
    }

    @ParameterizedTest
    @CsvSource({"SPACES_DIRECT, CHANGING", "SPACES_DIRECT, AFTER_PAUSE", "SPACES_DIRECT_BEFORE_2022, AFTER_PAUSE"})
    void damageThatIsNotADrainedNodesOwnHoldsItUp(PartState version, Course course) {
        draft.with(version, "")
                .with(PartState.VIRTUAL_DISK_DEGRADED, "v1")
                .course(course)
                .node("hv1", WindowsNodeState.DRAINED);

        assertThat(hv1().mayGoDown().grade()).isEqualTo(NO);
    }

    @Test
    void aPauseDoesNotExplainWhatASecondNodeHasMissed() {
        draft.with(PartState.VIRTUAL_DISK_DEGRADED, "v1")
                .with(PartState.POOL_DISK_IN_MAINTENANCE, "d1")
                .course(Course.AFTER_ABSENCE)
                .node("hv1", WindowsNodeState.DRAINED);

        assertThat(new ClusterConcerns(draft.picture()).all())
                .extracting(Finding::kind)
                .containsExactly(ConcernKind.REDUNDANCY_LOST);
        assertThat(hv1().mayGoDown().grade())
                .as("its own disks are out already")
                .isEqualTo(YES);
    }

    @ParameterizedTest
    @CsvSource({
        "NETWORK_PARTITIONED, NETWORK_PARTITIONED, NETWORK_NEVER_UP",
        "NETWORK_PARTITIONED, NETWORK_WAS_UP, SPARE_NETWORK_LOST",
        "NETWORK_DOWN, NETWORK_DOWN, SPARE_NETWORK_LOST"
    })
    void aNetworkHoldsUpARebootOnlyIfTheNodeThatRemainsLacksASecond(
            PartState state, PartState remark, ConcernKind kind) {
        draft.with(ObservedPart.of(PartState.NETWORK_UP, "a", "hv1", "hv2"))
                .with(ObservedPart.of(PartState.NETWORK_UP, "b", "hv1", "hv2"))
                .with(state, "c")
                .with(remark, "c");
        assertThat(hv1().concerns()).extracting(Finding::kind).containsExactly(kind);
        assertThat(hv1().mayGoDown().grade()).isEqualTo(YES);

        draft.with(ObservedPart.of(PartState.NETWORK_UP, "b", "hv1"));
        assertThat(hv1().mayGoDown().grade()).isEqualTo(NO);
        assertThat(Clearance.of(draft.picture(), "hv2").mayGoDown().grade()).isEqualTo(YES);
    }

    @Test
    void aNodesOwnInterfaceHoldsUpOnlyTheOthers() {
        draft.with(ObservedPart.of(PartState.INTERFACE_DOWN, "hv1 - LAN", "hv1"));

        assertThat(hv1().mayGoDown().grade()).isEqualTo(YES);
        assertThat(Clearance.of(draft.picture(), "hv2").mayGoDown().grade()).isEqualTo(NO);
    }

    @ParameterizedTest
    @CsvSource({"STORAGE, NOT_CHECKED", "POOL, NOT_CHECKED", "WITNESS, NOT_CHECKED", "NETWORKS, YES", "GROUPS, YES"})
    void anUnknownSignalIsNamedAndCanBeIgnored(Signal signal, Grade grade) {
        draft.unreadable(signal, "access denied");
        assertThat(hv1().mayGoDown().grade()).isEqualTo(grade);
        assertThat(hv1().concerns())
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .endsWith("access denied");

        draft.ignoring(signal);
        assertThat(hv1().mayGoDown().grade()).isEqualTo(YES);
        assertThat(hv1().concerns())
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .contains("ignoredSignals");
    }

    @Test
    void anEarlierReadingShowsFaultsButNotThatAllIsWell() {
        assertThat(Clearance.of(draft.picture().at("reboot"), "hv1").mayGoDown().grade())
                .isEqualTo(NOT_CHECKED);

        draft.with(PartState.WITNESS_NOT_ONLINE, "share");
        assertThat(Clearance.of(draft.picture().at("reboot"), "hv1").mayGoDown().grade())
                .isEqualTo(NO);
    }

    @Test
    void aRoleWithOneOwnerKeepsItsNodeFromBeingEmptied() {
        draft.role("licence", "hv1", GIB, "hv1");

        assertThat(hv1().canBeEmptied().grade()).isEqualTo(NO);
        assertThat(hv1().canBeEmptied().why()).contains("role licence would stay: hv1 is its only possible owner");
    }

    @Test
    void rolesShareTheMemoryOfTheOtherNodes() {
        draft.role("a", "hv1", 40 * GIB, "hv1", "hv2").role("b", "hv1", 30 * GIB, "hv1", "hv2");

        assertThat(hv1().canBeEmptied().reasons())
                .extracting(Finding::kind, Finding::subject)
                .containsExactly(tuple(ConcernKind.ROLE_WITHOUT_MEMORY, "role b"));
    }

    @Test
    void aRoleWithFewOwnersChoosesFirst() {
        PictureDraft three = new PictureDraft("hv1", "hv2", "hv3")
                .role("large", "hv1", 60 * GIB, "hv1", "hv2", "hv3")
                .role("bound", "hv1", 10 * GIB, "hv1", "hv2");

        assertThat(Clearance.of(three.picture(), "hv1").roles())
                .extracting(fit -> fit.target().orElseThrow())
                .containsExactly("hv3", "hv2");
    }

    @Test
    void aRoleThatFitsOnlyInSomeOrdersIsNoYes() {
        PictureDraft three = new PictureDraft("hv1", "hv2", "hv3")
                .role("large", "hv1", 60 * GIB, "hv1", "hv2", "hv3")
                .role("a", "hv1", 10 * GIB, "hv1", "hv2", "hv3");
        assertThat(Clearance.of(three.picture(), "hv1").canBeEmptied().grade()).isEqualTo(YES);

        three.role("b", "hv1", 10 * GIB, "hv1", "hv2", "hv3");
        assertThat(Clearance.of(three.picture(), "hv1").allFailOver().reasons())
                .extracting(Finding::kind, Finding::subject)
                .containsExactly(tuple(ConcernKind.ROLE_UNKNOWN, "role large"));
    }

    @Test
    void unknownOwnersOrMemoryAreNoYes() {
        draft.role("web", "hv1", GIB, "hv1", "hv2").withoutAgent("hv2");
        assertThat(hv1().canBeEmptied().grade()).isEqualTo(NOT_CHECKED);

        PictureDraft denied = new PictureDraft("hv1", "hv2")
                .role("web", "hv1", GIB, "hv1", "hv2")
                .unreadable(Signal.OWNERS, "access denied");
        assertThat(Clearance.of(denied.picture(), "hv1").canBeEmptied().why())
                .contains("role web may stay: its possible owners have not been read: access denied");
    }
}
