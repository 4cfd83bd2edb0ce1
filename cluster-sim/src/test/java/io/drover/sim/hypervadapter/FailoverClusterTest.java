package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.Inventory;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.Signal;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.Priority;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.PowerAnswer;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.RoleRemoval;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import io.drover.model.windows.WindowsRole;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.EmulatedCluster;
import io.drover.sim.hyperv.host.Fitting;
import io.drover.sim.hyperv.host.NextFailures;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.RolePolicy;
import io.drover.sim.hyperv.host.Touches;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The adapter on a host that is a node of an emulated Windows failover cluster. */
@Tag("integration")
class FailoverClusterTest extends EstateFixture {
    private static final String ROLE = "Tom's shop";
    private static final OperationId OPERATION = new OperationId("op-1");
    private static final WindowsOrder DRAIN = WindowsOrder.drain(OPERATION);

    private EmulatedCluster cluster() {
        return site.hosts.site().cluster();
    }

    /** Makes a role that the adapter has not polled yet. */
    private void unseenRole(RolePolicy policy) {
        cluster().join(hv1);
        cluster().join(hv2);
        cluster().addRole(ROLE, hv1, running("C:\\ClusterStorage\\Volume1\\web", "9.0"), policy);
    }

    private void role(RolePolicy policy) {
        unseenRole(policy);
        await().atMost(LIMIT)
                .until(() ->
                        poll().roles().equals(List.of(new WindowsCluster.Role("web", ROLE, "hv1", RoleState.ONLINE))));
    }

    private WindowsCluster poll() {
        var _ = site.one.guests();
        return management(site.one).windowsCluster().orElseThrow();
    }

    private void awaitState(WindowsNodeState state) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(poll().ownState()).isEqualTo(state));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRoleIsFoundByItsGuidWithItsPolicies(boolean spellsOtherwise) {
        site.hosts.misbehave("HV1", Misbehaviour.CLUSTER_SPELLS_OTHERWISE, spellsOtherwise);
        cluster().setAntiAffinityEnforced(true);
        role(new RolePolicy(3000, List.of("hv2", "hv1"), List.of("hv1"), List.of("shops"), true));

        assertThat(surveyed(site.one).traits().mobilityLimits()).containsExactly(MobilityLimit.ROLE);
        assertThat(surveyed(site.one).role())
                .contains(new WindowsRole(ROLE, Priority.HIGH, List.of("shops"), true, FailbackMode.IMMEDIATE));
        WindowsRole.Owners owners = management(site.one).roleOwners(ROLE);
        assertThat(owners.preferred()).containsExactly("hv2", "hv1");
        assertThat(owners.possible()).containsExactly("hv1");
        assertThat(RoleRemoval.of(ROLE, owners.resources())).isEqualTo(new RoleRemoval.Allowed(ROLE, GUID));
        assertThat(management(site.one).readSignal(Signal.OWNERS).parts())
                .containsExactly(
                        ObservedPart.of(PartState.ROLE_OWNERS, ROLE, "hv1").withBytes(TwoHosts.MEMORY_MIB << 20, 0));
        assertThat(poll().volumes())
                .containsExactly(new WindowsCluster.Volume("C:\\ClusterStorage\\Volume1", VolumeState.ONLINE));
        assertThat(smokeTest())
                .containsEntry("a Windows failover cluster", "2 nodes, 1 role, 1 volume")
                .containsEntry("the states in that cluster", "nodes {UP=2}, roles {ONLINE=1}, volumes {ONLINE=1}")
                .containsEntry("the marks of clustered VMs", "1 VM")
                .containsEntry(
                        "its signal networks",
                        "{NETWORK_UP=1} from 1 MSCluster_Network Role=3 State=3; 2 MSCluster_NetworkInterface State=3")
                .hasEntrySatisfying(
                        "the numbers of its nodes and volumes",
                        text -> assertThat(text).contains("StatusInformation=0", "WillOfflineLoseQuorum [false]"))
                .allSatisfy((question, answer) -> assertThat(answer).doesNotStartWith("FAILED"));
    }

    @Test
    void aFailedSwitchIsCriticalForAHostThatHasOnlyRoles() {
        role(RolePolicy.USUAL);

        site.hosts.misbehave("HV1", Misbehaviour.SWITCHES_FAILED, true);

        assertThat(site.one.inspect(HostAspect.SWITCHES, Set.of())).anySatisfy(finding -> {
            assertThat(finding.level()).isEqualTo(HealthLevel.CRITICAL);
            assertThat(finding.text()).endsWith("VMs that use it: web");
        });
    }

    @Test
    void volumesThatCannotBeReadAreUnknownAndTheNodesAreStillRead() {
        role(RolePolicy.USUAL);
        hv1.misbehaviours().setMissing(Set.of("MSCluster_ClusterSharedVolume"));
        assertThat(poll().ownState()).isEqualTo(WindowsNodeState.UP);
        assertThat(poll().volumes()).extracting(WindowsCluster.Volume::state).containsExactly(VolumeState.UNKNOWN);
    }

    @Test
    void aNodeWithoutItsFlagsIsNotKnownToBeUp() {
        role(RolePolicy.USUAL);
        hv1.misbehaviours().setMissing(Set.of("MSCluster_Node.StatusInformation"));
        assertThat(poll().ownState()).isEqualTo(WindowsNodeState.UNKNOWN);
        assertThat(poll().roles()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneRoleMigratesLiveAndKeepsItsUptimeWhichAFailoverResets(boolean takesControlCode) {
        if (takesControlCode) {
            site.hosts.misbehave("HV1", Misbehaviour.CLUSTER_TAKES_MIGRATION_CODE, true);
            hv1.misbehaviours().setMissing(Set.of("MSCluster_ResourceGroup.MoveToNewNodeParams"));
        }
        role(RolePolicy.USUAL);
        cluster().setResiliency(Duration.ZERO);
        Instant booted = site.hosts.now();

        if (takesControlCode) {
            management(site.one).migrateRole(ROLE, "hv2");
        } else {
            assertFault(() -> management(site.one).migrateRole(ROLE, "hv2"), HypervisorException.Kind.FAILED);
        }

        awaitOwner("HV2");
        assertThat(site.hosts.truth().restarts(GUID)).isZero();
        assertThat(poll().ownState()).isEqualTo(WindowsNodeState.UP);
        Duration sinceBoot = Duration.between(booted, site.hosts.now());
        assertThat(uptimeOn("HV2")).isGreaterThanOrEqualTo(sinceBoot.minusMillis(1));

        Instant died = site.hosts.now();
        site.hosts.powerOff("HV2");
        awaitOwner("HV1");
        assertThat(uptimeOn("HV1")).isLessThanOrEqualTo(Duration.between(died, site.hosts.now()));
    }

    private static void assertFault(ThrowingCallable call, HypervisorException.Kind kind) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        HypervisorException.class,
                        fault -> assertThat(fault.kind()).isEqualTo(kind));
    }

    @Test
    void onlyAFaultWithTheCodeOfAReasonIsARefusal() {
        role(new RolePolicy(2000, List.of(), List.of("hv1"), List.of(), false));
        site.hosts.misbehave("HV1", Misbehaviour.CLUSTER_PAUSE_FAILS_FALSELY, true);
        site.hosts.misbehave("HV1", Misbehaviour.FAULTS_WITH_EXTENDED_STATUS, true);

        assertFault(() -> management(site.one).migrateRole(ROLE, "hv2"), HypervisorException.Kind.REFUSED);
        assertFault(() -> management(site.one).obey(DRAIN), HypervisorException.Kind.FAILED);

        awaitState(WindowsNodeState.DRAIN_FAILED);
    }

    private void awaitOwner(String host) {
        await().atMost(LIMIT).until(() -> cluster().describe().contains("role " + ROLE + " " + host + " ONLINE"));
    }

    private Duration uptimeOn(String host) {
        try (HookedSession session = site.session(host)) {
            return Duration.ofMillis(new Inventory(new HostCalls(session))
                    .systems()
                    .get(0)
                    .uptime()
                    .orElseThrow());
        }
    }

    @Test
    void aMigrationThatWindowsRefusesGivesItsReason() {
        role(new RolePolicy(2000, List.of(), List.of("hv1"), List.of(), false));

        assertThatThrownBy(() -> management(site.one).migrateRole(ROLE, "hv2")).hasMessageContaining("possible owner");
        assertThatThrownBy(() -> management(site.one).migrateRole("other", "hv2"))
                .hasMessageContaining("'other'");
        cluster().pause(hv2, false);
        assertThatThrownBy(() -> management(site.one).migrateRole(ROLE, "hv2")).hasMessageContaining("not available");
    }

    @Test
    void aFailedMigrationLeavesTheErrorOfHyperVUntilTheNextBegins() {
        role(RolePolicy.USUAL);
        assertThat(management(site.one).roleMigrationError(ROLE)).isEmpty();
        hv1.nextFailures().fail(NextFailures.Work.MOVE, "21024", 0x80070534L, "No such account");

        management(site.one).obey(DRAIN);

        awaitState(WindowsNodeState.DRAIN_FAILED);
        assertThat(management(site.one).roleMigrationError(ROLE))
                .hasValueSatisfying(error -> assertThat(error).startsWith("No such account (0x80070534)"));
        assertFault(() -> management(site.one).migrateRole(ROLE, "hv2"), HypervisorException.Kind.FAILED);
        awaitOwner("HV2");
        assertThat(management(site.one).roleMigrationError(ROLE)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"CLUSTER_SILENT", "CLUSTER_HIDES_PROPERTIES"})
    void aRoleIsKnownByItsMarkWhileTheClusterDoesNotSay(Misbehaviour which) {
        unseenRole(RolePolicy.USUAL);

        site.hosts.misbehave("HV1", which, true);

        assertThat(surveyed(site.one).traits().mobilityLimits()).containsExactly(MobilityLimit.ROLE);
        assertThat(surveyed(site.one).role()).isEmpty();
        assertThat(poll().isEmptied()).isFalse();
        assertThat(smokeTest().get("a Windows failover cluster")).startsWith("FAILED");
    }

    @Test
    void aHostWithTheFeatureAndNoClusterIsNoNode() {
        site.hosts.misbehave("HV1", Misbehaviour.CLUSTER_FEATURE, true);
        running();

        assertThat(management(site.one).windowsCluster()).isEmpty();
        assertThat(surveyed(site.one).traits().mobilityLimits()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"IMMEDIATE, false, HV1", "POLICY, true, HV1", "POLICY, false, HV2", "NONE, true, HV2"})
    void aDrainMovesItsRolesLiveAndAResumeFailsBackAsAsked(FailbackMode mode, boolean failsBack, String owner) {
        role(new RolePolicy(2000, List.of(), List.of(), List.of(), failsBack));

        management(site.one).obey(DRAIN);
        awaitState(WindowsNodeState.DRAINED);
        assertThat(poll().isEmptied()).isTrue();
        WindowsOrder resume = new WindowsOrder(OPERATION, Optional.of(mode));
        management(site.one).obey(resume);
        management(site.one).obey(resume);

        awaitState(WindowsNodeState.UP);
        Instant settled = site.hosts.now().plusSeconds(5);
        await().atMost(LIMIT)
                .until(() ->
                        site.hosts.now().isAfter(settled) && cluster().owners().equals(Map.of(ROLE, owner)));
        assertThat(site.hosts.truth().restarts(GUID)).isZero();
        assertThat(site.hosts.site().touches().all().keySet()).allMatch(touch -> touch.hand() == Touches.Hand.CLUSTER);
    }

    @Test
    void aRoleThatMayRunNowhereElseFailsTheDrain() {
        role(new RolePolicy(2000, List.of(), List.of("hv1"), List.of(), false));

        management(site.one).obey(DRAIN);

        awaitState(WindowsNodeState.DRAIN_FAILED);
        assertThat(poll().isEmptied()).isFalse();
    }

    @Test
    void aRoleThatIsOffMayStayUnlessAnotherGroupHasStayedToo() {
        role(new RolePolicy(2000, List.of(), List.of("hv1"), List.of(), false));
        site.one.stop(new VmId("web"), Duration.ZERO);

        management(site.one).obey(DRAIN);

        awaitState(WindowsNodeState.DRAIN_FAILED);
        assertThat(poll().isEmptied()).isTrue();
        cluster().pause(hv2, false);
        assertThat(poll().isEmptied()).as("with the core group").isFalse();
    }

    private PowerAnswer.Course change(PowerOrder.Change change) {
        return management(site.one).changeRolePower(new PowerOrder(OPERATION, ROLE, change));
    }

    private void awaitRole(RoleState state, GuestState guest) {
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(poll().roles())
                    .singleElement()
                    .extracting(WindowsCluster.Role::state)
                    .isEqualTo(state);
            assertThat(site.one.guests())
                    .singleElement()
                    .extracting(found -> found.state())
                    .isEqualTo(guest);
        });
    }

    @ParameterizedTest
    @CsvSource({"SAVE, SAVED", "SHUT_DOWN, OFF"})
    void aRoleStopsAsAskedAlthoughWindowsWouldTurnItOff(PowerOrder.Change way, GuestState stopped) {
        role(RolePolicy.USUAL);
        cluster().setStopActions(ROLE, 0, false);
        cluster().pause(hv1, false);

        await().atMost(LIMIT).ignoreExceptions().until(() -> change(way) == PowerAnswer.Course.ACCEPTED);

        awaitRole(RoleState.OFFLINE, stopped);
        assertThatThrownBy(() -> change(PowerOrder.Change.START)).hasMessageContaining("paused");
        cluster().resume(hv1, 0);
        assertThat(change(PowerOrder.Change.START)).isEqualTo(PowerAnswer.Course.ACCEPTED);
        awaitRole(RoleState.ONLINE, GuestState.RUNNING);
        assertThat(change(PowerOrder.Change.START)).isEqualTo(PowerAnswer.Course.NEEDLESS);
    }

    @Test
    void aGuestIsNotShutDownIfWindowsWouldRestartIt() {
        role(RolePolicy.USUAL);
        cluster().setStopActions(ROLE, 1, true);

        assertThatThrownBy(() -> change(PowerOrder.Change.SHUT_DOWN))
                .hasMessageContaining("Set-ClusterParameter ShutdownAction 0");
        assertThat(site.hosts.site().touches().all()).isEmpty();
    }

    @Test
    void aRoleThatIsOffOnAnotherNodeIsBroughtOnlineOnThisOne() {
        role(RolePolicy.USUAL);
        change(PowerOrder.Change.SAVE);
        awaitRole(RoleState.OFFLINE, GuestState.SAVED);
        management(site.one).obey(DRAIN);
        awaitState(WindowsNodeState.DRAINED);
        cluster().resume(hv1, 0);

        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(() -> change(PowerOrder.Change.START) == PowerAnswer.Course.NEEDLESS);

        awaitRole(RoleState.ONLINE, GuestState.RUNNING);
    }

    @Test
    void aRoleWithADeviceComesHomeAfterWindowsHasGivenItToAnotherNode() {
        cluster().join(hv1);
        cluster().join(hv2);
        cluster().addRole(ROLE, hv1, running("C:\\ClusterStorage\\Volume1\\web", "9.0", Fitting.DDA), RolePolicy.USUAL);
        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(() -> change(PowerOrder.Change.SHUT_DOWN) == PowerAnswer.Course.ACCEPTED);
        awaitRole(RoleState.OFFLINE, GuestState.OFF);
        cluster().setResiliency(Duration.ZERO);
        cluster().setServiceStopped(hv1, true);
        await().atMost(LIMIT).until(() -> cluster().owners().equals(Map.of(ROLE, "HV2")));
        cluster().setServiceStopped(hv1, false);

        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(() -> change(PowerOrder.Change.START) == PowerAnswer.Course.NEEDLESS);

        awaitRole(RoleState.ONLINE, GuestState.RUNNING);
    }

    @Test
    void aPauseIsRefusedDuringAStorageRepairExceptOnANodeThatIsDrainedAlready() {
        role(RolePolicy.USUAL);
        cluster().pool().setRepairTime(Duration.ofDays(1));
        management(site.one).obey(DRAIN);
        awaitState(WindowsNodeState.DRAINED);

        cluster().setServiceStopped(hv1, true);
        cluster().setServiceStopped(hv1, false);

        management(site.one).obey(DRAIN);
        assertThatThrownBy(() -> management(site.two).obey(DRAIN))
                .hasMessage("A clustered space is in a degraded condition. (MSCluster_Node.Pause)");
        assertThat(poll().stateOf("hv2")).isEqualTo(WindowsNodeState.UP);
    }

    @Test
    void aNodeThatAPersonHasOnlyPausedIsStillDrained() {
        role(RolePolicy.USUAL);
        cluster().pause(hv1, false);

        management(site.one).obey(DRAIN);

        awaitState(WindowsNodeState.DRAINED);
    }

    @Test
    void theOtherNodeReportsADeadNodeWithItsRoles() {
        role(RolePolicy.USUAL);
        cluster().setResiliency(Duration.ofDays(1));

        site.hosts.powerOff("HV1");

        WindowsCluster seen = management(site.two).windowsCluster().orElseThrow();
        assertThat(seen.stateOf("hv1")).isEqualTo(WindowsNodeState.ISOLATED);
        assertThat(seen.otherRoles()).extracting(WindowsCluster.Role::group).containsExactly(ROLE);
        assertThat(smokeTest(Emulated.config(site.hosts, "HV2", folder)))
                .containsEntry("the roles of all its nodes", "0 of 1 here; by the state of their node: {ISOLATED=1}");
    }

    @Test
    void aQuarantinedNodeIsOutWhateverItsStateSays() {
        role(RolePolicy.USUAL);

        site.hosts.misbehave("HV2", Misbehaviour.CLUSTER_QUARANTINED, true);

        assertThat(poll().stateOf("hv2")).isEqualTo(WindowsNodeState.QUARANTINED);
        assertThat(smokeTest().get("the states in that cluster")).contains("QUARANTINED=1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeWithoutItsProviderIsStillANode(boolean isAgentNew) {
        role(RolePolicy.USUAL);

        (isAgentNew ? hv2 : hv1).misbehaviours().setMissing(Set.of("root/MSCluster"));

        assertThat(management(isAgentNew ? site.two : site.one).windowsCluster())
                .hasValueSatisfying(seen -> assertThat(seen.trouble()).contains("lists no cluster"));
        assertThat(surveyed(site.one).traits().mobilityLimits()).containsExactly(MobilityLimit.ROLE);
    }

    @Test
    void aHostThatHasNeverAnsweredMayBeANode() throws IOException {
        site.hosts.powerOff("HV1");
        assertThat(management(site.one).windowsCluster())
                .hasValueSatisfying(seen -> assertThat(seen.trouble()).isNotEmpty());

        site.hosts.powerOn("HV1");
        assertThat(management(site.one).windowsCluster()).isEmpty();
        site.hosts.powerOff("HV1");

        assertThat(management(site.one).windowsCluster()).isEmpty();
    }

    @Test
    void aBadPoolDiskIsAFaultOfNoNodeEvenWhileTheClusterIsSilent() {
        role(RolePolicy.USUAL);
        cluster().pool().setDisk(hv1, 2, false);
        cluster().pool().setDisk(hv2, 1, false);
        assertThat(site.one.inspect(HostAspect.DISKS, Set.of())).isEmpty();
        assertThat(smokeTest()).containsEntry("the disks in storage pools", "2 of 3 disks");

        cluster().setServiceStopped(hv2, true);
        hv1.healthRecords().setDiskHealth(2);

        assertThat(site.two.inspect(HostAspect.DISKS, Set.of())).isEmpty();
        assertThat(site.one.inspect(HostAspect.DISKS, Set.of()))
                .containsExactly(new HostFinding(HealthLevel.CRITICAL, "disk 0 (Emulated disk) is unhealthy"));
    }

    @Test
    void aBadDiskInThePoolOfAStandaloneHostIsItsFault() {
        site.hosts.misbehave("HV1", Misbehaviour.CLUSTER_FEATURE, true);
        hv1.healthRecords().setDiskInPool(true);
        hv1.healthRecords().setDiskHealth(2);

        assertThat(site.one.inspect(HostAspect.DISKS, Set.of()))
                .extracting(HostFinding::level)
                .containsExactly(HealthLevel.CRITICAL);
    }

    @Test
    void aRefusedCallThrowsAndChangesNothing() {
        role(RolePolicy.USUAL);
        site.hosts.misbehave("HV1", Misbehaviour.CLUSTER_REFUSES, true);

        assertThatThrownBy(() -> management(site.one).obey(DRAIN)).hasMessageContaining("Pause");
        assertThatThrownBy(() -> management(site.one).removeRole(ROLE)).hasMessageContaining("DestroyGroup");

        assertThat(poll().ownState()).isEqualTo(WindowsNodeState.UP);
        assertThat(poll().roles()).hasSize(1);
    }

    @Test
    void aRemovedRoleRunsOnAndTheClusterOverrulesItsMark() {
        site.hosts.misbehave("HV1", Misbehaviour.CLUSTER_MARK_STAYS, true);
        role(RolePolicy.USUAL);

        management(site.one).removeRole(ROLE);

        assertThat(surveyed(site.one).traits().mobilityLimits()).isEmpty();
        assertThat(surveyed(site.one).state()).isEqualTo(GuestState.RUNNING);
        assertThat(objections()).isEmpty();
    }

    @Test
    void aNewGroupUnderAnOldNameIsNotTakenForTheOldVm() {
        role(RolePolicy.USUAL);
        management(site.one).removeRole(ROLE);
        Vm other = hv1.create(EmulatedHosts.spec(7));
        cluster().addRole(ROLE, hv1, other, RolePolicy.USUAL);

        assertThat(poll().roles()).extracting(WindowsCluster.Role::name).containsExactly(other.name());
        assertThat(surveyed(site.one).role()).isEmpty();
    }

    @Test
    void aVmWhoseRoleAnotherNodeOwnsIsStillARole() {
        role(RolePolicy.USUAL);
        Vm vm = hv1.vms().getFirst();
        var _ = new OtherHands(hv1, vm).copyTo(hv2, OtherHands.Copy.RESTORED, "C:\\left-over");

        assertThat(surveyed(site.two).role()).map(WindowsRole::name).contains(ROLE);
    }

    @Test
    void aGroupThatHoldsADiskIsNotDestroyed() {
        role(RolePolicy.USUAL);
        cluster().addDisk(ROLE, "Cluster Disk 2");

        assertThatThrownBy(() -> management(site.one).removeRole(ROLE)).hasMessageContaining("Cluster Disk 2");

        assertThat(cluster().owners()).containsKey(ROLE);
    }
}
