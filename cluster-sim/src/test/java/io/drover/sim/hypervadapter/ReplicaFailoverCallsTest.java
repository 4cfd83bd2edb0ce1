package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.HostReplicas;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.model.report.AutomaticSettings;
import io.drover.model.vm.BootChange;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.StartAction;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.EmulatedReplication;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.RolePolicy;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.host.WindowsSetup;
import io.drover.sim.hyperv.storage.Tick;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The adapter's failover to a replica. */
@Tag("integration")
class ReplicaFailoverCallsTest extends ReplicaFixture {
    private void failOver() {
        replicas.failOver(GUID);
    }

    private ReplicationRole polledRole() {
        return EstateFixture.polled(adapter).replicationRole();
    }

    private Replication surveyed() {
        return Objects.requireNonNull(EstateFixture.management(adapter)
                .survey(false)
                .abilities()
                .replications()
                .get(GUID));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDelayedPrimaryStartsLateUnlessThatIsCalledOff(boolean isCalledOff) throws IOException {
        HostReplicas primary = site.one.replicas().orElseThrow();
        primary.delayAutomaticStart(GUID, Optional.empty());
        site.hosts.powerOff("HV1");
        site.hosts.powerOn("HV1");
        site.hosts.advance(Duration.ofMinutes(4));
        Vm vm = hv1.vm(GUID).orElseThrow();
        assertThat(vm.state()).isEqualTo(EnabledState.OFF);

        if (isCalledOff) {
            primary.disableAutomaticStart(GUID);
        }
        site.hosts.advance(Duration.ofMinutes(2));

        assertThat(vm.state()).isEqualTo(isCalledOff ? EnabledState.OFF : EnabledState.RUNNING);
    }

    @Test
    void eachChangeOfThePrimarysStartCanBeUndone() {
        HostManagement host = EstateFixture.management(site.one);
        Supplier<StartAction> action = () -> Objects.requireNonNull(
                        host.survey(false).abilities().replications().get(GUID))
                .startAction();
        VmId vm = EstateFixture.polled(site.one).vm();
        StartAction former = action.get();
        site.one.replicas().orElseThrow().delayAutomaticStart(GUID, Optional.empty());
        site.one.replicas().orElseThrow().disableAutomaticStart(GUID);
        assertThat(automatic().changes()).containsExactly(BootChange.values());

        host.undo(vm, BootChange.ACTIONS);
        assertThat(action.get()).isEqualTo(StartAction.DELAYED);
        host.undo(vm, BootChange.DELAY);

        assertThat(action.get()).isEqualTo(former).matches(StartAction::isImmediate);
        assertThat(automatic().changes()).isEmpty();
    }

    private AutomaticSettings automatic() {
        return Objects.requireNonNull(
                EstateFixture.management(site.one).survey(false).automatic().get(GUID));
    }

    private void replaceNotes() {
        new WindowsSetup(hv1).change(GUID, Optional.empty(), Optional.empty(), Optional.of("Owner: accounting"));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 120, 300, 14_400})
    void fiveMinutesAreAddedOnceToAnyDelayEvenIfTheNotesAreReplaced(long seconds) {
        Duration own = Duration.ofSeconds(seconds);
        new WindowsSetup(hv1).delayStart(GUID, own);
        HostReplicas primary = site.one.replicas().orElseThrow();
        VmId vm = EstateFixture.polled(site.one).vm();

        primary.delayAutomaticStart(GUID, Optional.empty());
        primary.delayAutomaticStart(GUID, Optional.empty());
        replaceNotes();
        primary.delayAutomaticStart(GUID, Optional.of(own));

        assertThat(automatic().current().delay()).contains(own.plusMinutes(5));
        EstateFixture.management(site.one).undo(vm, BootChange.DELAY);
        assertThat(automatic().current().delay()).contains(own);
    }

    @Test
    void changesCanBeUndoneOnceReplacedNotesAreWrittenAgain() {
        HostManagement host = EstateFixture.management(site.one);
        VmId vm = EstateFixture.polled(site.one).vm();
        BootValues own = automatic().current();
        site.one.replicas().orElseThrow().delayAutomaticStart(GUID, Optional.empty());
        site.one.replicas().orElseThrow().disableAutomaticStart(GUID);
        replaceNotes();

        host.noteAgain(vm, own);
        host.undo(vm, BootChange.ACTIONS);
        host.undo(vm, BootChange.DELAY);

        assertThat(automatic()).isEqualTo(new AutomaticSettings(own, BootValues.NONE, false));
        assertThat(new WindowsSetup(hv1).vms().getFirst().get("Notes"))
                .asString()
                .contains("Owner: accounting");
    }

    @Test
    void aVmThatHasJustBecomeARoleDoesNotGetItsStartBack() {
        HostManagement host = EstateFixture.management(site.one);
        VmId vm = EstateFixture.polled(site.one).vm();
        site.one.replicas().orElseThrow().disableAutomaticStart(GUID);
        site.hosts.site().cluster().join(hv1);
        site.hosts.site().cluster().addRole("web", hv1, hv1.vm(GUID).orElseThrow(), RolePolicy.USUAL);

        assertFails(Kind.REFUSED, "it is a role", () -> host.undo(vm, BootChange.ACTIONS));

        assertThat(automatic().changes()).containsExactly(BootChange.ACTIONS);
    }

    @Test
    void theReplicaStartsFromItsLastCopyAndThePreparedPrimaryStaysOff() throws IOException {
        site.one.replicas().orElseThrow().disableAutomaticStart(GUID);
        Instant begun = site.hosts.now();
        site.hosts.advance(Duration.ofSeconds(40));
        site.hosts.powerOff("HV1");
        Vm old = hv1.vm(GUID).orElseThrow();
        List<Tick> written = hv1.ticksOf(old);
        assertThat(hv2.ticksOf(copy)).isNotEmpty().isSubsetOf(written).hasSizeLessThan(written.size());
        assertThat(surveyed().arrivedAt()).contains(begun.plusSeconds(30));

        whileTimePasses(this::failOver);
        failOver();
        assertThat(copy.state()).isEqualTo(EnabledState.OFF);
        whileTimePasses(() -> adapter.start(TwoHosts.spec()));
        site.hosts.powerOn("HV1");
        site.hosts.advance(Duration.ofMinutes(1));

        assertThat(session.calls("InitiateFailover")).isOne();
        assertThat(site.hosts.truth().hosts(GUID)).containsExactly("HV1", "HV2");
        assertThat(hv1.ticksOf(old)).isEqualTo(written);
    }

    @Test
    void anUnpreparedPrimaryStartsWithItsHost() throws IOException {
        site.hosts.powerOff("HV1");
        site.hosts.powerOn("HV1");
        site.hosts.advance(Duration.ofSeconds(5));

        assertThat(TwoHosts.state(site.one)).contains(GuestState.RUNNING);
    }

    @Test
    void aSavedOldCopyDoesNotStartWithItsHost() throws IOException {
        HostReplicas old = site.one.replicas().orElseThrow();

        whileTimePasses(() -> old.saveOldCopy(GUID));
        old.saveOldCopy(GUID);
        site.hosts.powerOff("HV1");
        site.hosts.powerOn("HV1");
        site.hosts.advance(Duration.ofSeconds(5));

        assertThat(TwoHosts.state(site.one)).contains(GuestState.SAVED);
    }

    @Test
    void preparingNotesTheFormerStartAction() {
        assertThat(surveyed().startAction()).isEqualTo(StartAction.START);

        replicas.disableAutomaticStart(GUID);

        assertThat(surveyed().startAction()).isEqualTo(StartAction.NOTHING);
        assertThat(new WindowsSetup(hv2).vms().get(0).get("Notes")).asString().contains("start action was 4");
    }

    @Test
    void aNewAgentWaitsForTheJobOfAnUnansweredFailover() {
        loseAnswer("InitiateFailover", this::failOver);
        restartAgent();

        assertThat(polledRole()).isEqualTo(ReplicationRole.STANDBY);
        assertFails(Kind.FAILED, "has not finished", this::failOver);

        site.hosts.advance(Duration.ofSeconds(5));
        failOver();
        assertThat(polledRole()).isEqualTo(ReplicationRole.PROMOTED);
        assertThat(session.calls("InitiateFailover")).isZero();
    }

    @Test
    void aFailoverWhoseJobWasLostIsRepeated() {
        loseAnswer("InitiateFailover", this::failOver);
        hv2.restartService();
        assertThat(polledRole()).isEqualTo(ReplicationRole.STANDBY);

        whileTimePasses(this::failOver);

        assertThat(polledRole()).isEqualTo(ReplicationRole.PROMOTED);
    }

    @Test
    void unreadableJobsDoNotHideAPersonsFailover() {
        replica.perform(EmulatedReplication.Action.FAILOVER);
        hv2.misbehaviours().setMissing(Set.of("Msvm_AffectedJobElement", "Msvm_ConcreteJob"));

        assertThat(polledRole()).isEqualTo(ReplicationRole.PROMOTED);
    }

    @Test
    void aReplicaInAnotherStateIsRefused() {
        Map.of(
                        2,
                        ReplicationState.INITIAL_IN_PROGRESS,
                        9,
                        ReplicationState.RESYNC_REQUIRED,
                        99,
                        ReplicationState.UNKNOWN)
                .forEach((number, state) -> {
                    replica.setState(number);
                    assertFails(Kind.REFUSED, state.label(), this::failOver);
                });
        replica.setState(12);
        assertFails(Kind.FAILED, "has not finished", this::failOver);
        replica.setState(6);
        failOver();
        assertFails(
                Kind.REFUSED,
                "not a replica",
                () -> site.one.replicas().orElseThrow().failOver(GUID));
        assertFails(
                Kind.NO_SUCH_GUEST,
                "no such",
                () -> replicas.failOver(EmulatedHosts.spec("other").id()));

        assertThat(site.hosts.site().touches().all()).isEmpty();
    }

    @Test
    void aClusterRoleIsReportedAndRefused() {
        assertThat(surveyed().isClusterRole()).isFalse();

        site.hosts.site().cluster().join(hv2);
        site.hosts.site().cluster().addRole("web", hv2, copy, RolePolicy.USUAL);
        restartAgent();
        assertFails(Kind.REFUSED, "Windows failover cluster", this::failOver);

        assertThat(surveyed().isClusterRole()).isTrue();
    }

    @Test
    void aRejectedCallCanBeRepeated() {
        hv2.nextFailures().answer("InitiateFailover", 32775);
        assertFails(Kind.FAILED, "32775", this::failOver);
        hv2.nextFailures().answer("InitiateFailover", 32779);
        assertFails(Kind.STORAGE_UNREACHABLE, "32779", this::failOver);
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 10})
    void aPausedOrResynchronizingReplicaIsResumedAndFailedOver(int state) {
        replica.setState(state);
        site.hosts.powerOff("HV1");

        whileTimePasses(this::failOver);

        assertThat(polledRole()).isEqualTo(ReplicationRole.PROMOTED);
    }

    @Test
    void theFirstReplicaOfAnExtendedReplicationIsFailedOver() {
        assertThat(surveyed().isExtended()).isFalse();
        replica.perform(EmulatedReplication.Action.EXTEND);
        assertThat(surveyed()).returns(true, Replication::isExtended).returns(false, Replication::isExtendedReplica);
        site.hosts.powerOff("HV1");

        whileTimePasses(this::failOver);

        assertThat(polledRole()).isEqualTo(ReplicationRole.PROMOTED);
    }

    @Test
    void aForgottenTestFailoverIsReportedAndNamedWithItsRemedy() {
        assertThat(surveyed().hasTestCopy()).isFalse();

        new OtherHands(hv2, copy).copyTo(hv2, OtherHands.Copy.TEST_REPLICA, "D:\\drill");

        assertThat(surveyed().hasTestCopy()).isTrue();
        assertFails(Kind.REFUSED, "test failover", this::failOver);
        assertThat(session.calls("InitiateFailover")).isZero();
    }

    @Test
    void droversOwnTestCopyIsNotReportedAndOnlyDelaysAFailover() {
        whileTimePasses(() -> replicas.runTestCopy(GUID));

        assertThat(surveyed().hasTestCopy()).isFalse();
        assertFails(Kind.FAILED, "is being removed", this::failOver);
    }

    @Test
    void aCopyIsConfirmedOffOnlyOnceItHasLostItsMemory() throws IOException {
        HostReplicas primary = site.one.replicas().orElseThrow();
        assertFails(Kind.FAILED, "is running", () -> primary.confirmOff(GUID));

        new OtherHands(hv1, hv1.vm(GUID).orElseThrow()).stallStorage();
        assertFails(Kind.FAILED, "is running", () -> primary.confirmOff(GUID));

        whileTimePasses(() -> site.one.turnOff(TwoHosts.VM, () -> true));
        primary.confirmOff(GUID);
    }
}
