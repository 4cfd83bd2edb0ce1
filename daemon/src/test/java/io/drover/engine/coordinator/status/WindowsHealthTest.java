package io.drover.engine.coordinator.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.WindowsModel;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Topic;
import io.drover.model.operation.OperationState;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultGroup;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedies;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.problem.UpdateFaults;
import io.drover.model.report.FailoverFacts;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.Space;
import io.drover.model.report.StorageFacts;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.HostTurn;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateLead;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmState;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import io.drover.platform.messages.FaultMessages;
import io.drover.platform.messages.RemedyText;
import io.drover.proto.v1.WindowsClusterPart;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the status says about a Windows failover cluster. */
class WindowsHealthTest {
    private final WindowsModel windows = new WindowsModel(3);
    private final ClusterModel cluster = windows.cluster;

    private List<Fault> problems() {
        return FaultMessages.problems(windows.status()).toList();
    }

    private List<String> keys() {
        return problems().stream().map(Fault::key).toList();
    }

    private List<String> news() {
        return FaultMessages.news(windows.status()).map(Fault::text).toList();
    }

    private List<WindowsClusterPart> roles() {
        return windows.status().getWindowsClusters(0).getRolesList();
    }

    @Test
    void aNodeWithoutAnAgentIsAProblemAndItsRolesAreCountedAndUnknown() {
        windows.monitorAll();
        windows.node("HV4", WindowsNodeState.UP);
        windows.role("r1", "HV4", RoleState.ONLINE);
        cluster.put(cluster.vm("r1").takenAwayFrom(new NodeId("hv1"), false)).ticks(3);

        assertThat(problems()).singleElement().satisfies(fault -> {
            assertThat(fault.cause()).isEqualTo(Cause.NO_AGENT);
            assertThat(fault.toDo().toString()).contains("INVITE_NODE", "hv4", "-Join");
        });
        assertThat(roles()).hasSize(3);
        assertThat(VmStates.of(cluster.vm("r1"), cluster.view()).state()).isEqualTo(VmState.UNMONITORED);
        assertThat(VmStates.of(cluster.vm("r2"), cluster.view()).state()).isEqualTo(VmState.RUNNING);
        assertThat(UpdateFaults.rollingUpdateEnded(
                                RollingUpdate.NONE,
                                cluster.settings().updateHistory(),
                                WindowsClusters.withoutAgent(cluster.view()),
                                cluster.now())
                        .text())
                .endsWith("not patched, for lack of an agent: HV4");
    }

    @Test
    void aHostThatLeavesDroverKeepsItsRolesAndIsNotPausedInWindows() {
        windows.monitorAll();
        NodeId leaving = new NodeId("hv3");
        DrainPolicy policy = new DrainPolicy(false, false, Immovable.FAIL, false, true, false);

        OperationId drain =
                cluster.begin(new Request.Drain(Requests.ADMIN, leaving, Optional.empty(), Optional.empty(), policy));

        assertThat(cluster.end(drain).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(cluster.node("hv3").windowsPause()).isEmpty();
        cluster.host("hv3").powerOff();
        cluster.until(() -> cluster.view().vms().on(leaving).isEmpty(), Duration.ofMinutes(5));
    }

    @Test
    void anOfflineRoleARedirectedVolumeAndAPausedNodeAreNoProblems() {
        windows.monitorAll();
        windows.role("r1", "HV2", RoleState.OFFLINE);
        windows.volume(VolumeState.REDIRECTED);
        windows.node("HV1", WindowsNodeState.DRAINED);
        cluster.put(cluster.vm("r1").takenAwayFrom(new NodeId("hv1"), false)).ticks(2);

        assertThat(problems()).isEmpty();
        assertThat(windows.status().getVms(0).getMessage())
                .isEqualTo("its Windows cluster reports it as offline on HV2");
    }

    @Test
    void aNodeWithoutAnAgentAVolumeAndARoleAreOneProblemEach() {
        windows.monitorAll();
        windows.node("HV4", WindowsNodeState.DOWN);
        windows.volume(VolumeState.NO_ACCESS);
        windows.role("r2", "HV2", RoleState.FAILED);
        cluster.ticks(2);

        assertThat(problems())
                .extracting(Fault::key, Fault::isCritical, Fault::remedy)
                .containsExactly(
                        tuple("windows_cluster_degraded/node HV4 of WIN", false, FaultRemedy.CHECK_WINDOWS_NODE),
                        tuple("windows_cluster_degraded/role r2 group of WIN", true, FaultRemedy.START_ROLE),
                        tuple("windows_cluster_degraded/volume csv1 of WIN", true, FaultRemedy.CHECK_VOLUME));
    }

    @Test
    void aGuestThatStandsStillIsAProblemWhoeverManagesIt() {
        cluster.host("hv2").guest("other", GuestState.RUNNING, 1).guest("bare", GuestState.RUNNING, 1);
        cluster.ticks(2);
        assertThat(keys()).as("a guest that never had a heartbeat").isEmpty();

        cluster.host("hv1").vitals("r1", Vitals.STALLED);
        cluster.host("hv2").vitals("other", Vitals.SILENT);
        cluster.ticks(2);
        assertThat(problems())
                .extracting(Fault::key, Fault::cause, Fault::isCritical)
                .containsExactlyInAnyOrder(
                        tuple("vm_hung/r1", Cause.DISKS_STALLED, true),
                        tuple("vm_hung/other", Cause.NO_HEARTBEAT, true));

        cluster.host("hv2").powerOff();
        cluster.skip(Duration.ofMinutes(1)).ticks(2);
        assertThat(keys()).as("the last report of a dead host").doesNotContain("vm_hung/other");
    }

    @Test
    void aFullLocalVolumeIsAProblemAndUnmergedDisksAreAdvice() {
        StorageFacts storage = StorageFacts.UNKNOWN
                .withUnmerged(List.of("erp"))
                .withVolumes(List.of(
                        new StorageFacts.LocalVolume("C:\\", new Space(90, 100), List.of("web")),
                        new StorageFacts.LocalVolume("D:\\", new Space(91, 100), List.of("erp"))));
        cluster.host("hv1")
                .offers(HostAbilities.UNKNOWN.withFailover(new FailoverFacts(Duration.ZERO, false, storage)));
        cluster.ticks(2);

        assertThat(keys()).containsExactly("local_volume_full/D:\\ of hv1");
        assertThat(RemedyText.of(Advice.of(cluster.view()))).anyMatch(advice -> advice.contains("erp are .avhdx"));
    }

    @Test
    void aVmThatADrainWouldLeaveOnANodeIsToBecomeARole() {
        cluster.host("hv2").guest("other", GuestState.RUNNING, 1);
        cluster.ticks(2);

        assertThat(OtherVms.left(cluster.view(), new NodeId("hv2")))
                .singleElement()
                .satisfies(obstacle ->
                        assertThat(obstacle.remedy().withoutActions()).contains("Add-ClusterVirtualMachineRole"));
    }

    @Test
    void theRolesThatStandStillFollowFromTheirVolume() {
        windows.monitorAll();
        windows.volume(VolumeState.NO_ACCESS);
        cluster.host("hv1").vitals("r1", Vitals.STALLED);
        cluster.ticks(2);

        assertThat(FaultGroup.of(problems())).singleElement().satisfies(group -> {
            assertThat(group.title()).isEqualTo("The volume csv1 of WIN is inaccessible");
            assertThat(group.effects()).containsExactly("r1 is Paused-Critical");
        });
    }

    @Test
    void aRoleThatLeavesAQuarantinedNodeLiveHasNotRestarted() {
        windows.monitorAll();
        windows.node("HV2", WindowsNodeState.QUARANTINED);
        cluster.ticks(2);
        assertThat(problems()).singleElement().satisfies(fault -> {
            assertThat(fault.text()).contains("HV2 as quarantined");
            assertThat(RemedyText.of(fault.toDo())).endsWith("Start-ClusterNode -ClearQuarantine");
        });

        cluster.host("hv2").forget("r2");
        cluster.ticks(2);
        windows.role("r2", "HV3", RoleState.ONLINE);
        cluster.ticks(2);

        assertThat(news()).isEmpty();
        assertThat(cluster.node("hv2").windows().loss()).isEmpty();
        assertThat(cluster.reasons())
                .extracting(Reason::kind)
                .doesNotContain(EventKind.VM_LOST_ITS_HOST, EventKind.VM_WORKS_AGAIN);
    }

    @Test
    void aRoleThatStopsOnAQuarantinedNodeHasRestarted() {
        windows.node("HV2", WindowsNodeState.QUARANTINED);
        windows.role("r2", "HV2", RoleState.OFFLINE);
        cluster.ticks(2);
        windows.role("r2", "HV3", RoleState.ONLINE);
        cluster.ticks(2);

        assertThat(FaultMessages.news(windows.status())).singleElement().satisfies(fault -> {
            assertThat(fault.text()).contains("Windows restarted 1 role");
            assertThat(fault.remedy()).isEqualTo(FaultRemedy.CLEAR_WINDOWS_QUARANTINE);
        });
    }

    @Test
    void anIsolatedNodeHasItsOwnRemedy() {
        windows.node("HV2", WindowsNodeState.ISOLATED);
        cluster.ticks(2);

        assertThat(problems()).extracting(Fault::remedy).containsExactly(FaultRemedy.RECONNECT_WINDOWS_NODE);
    }

    @ParameterizedTest
    @CsvSource({"DRAINED, true, node_away/hv2", "DRAINED, false, node_down/hv2", "UP, true, node_down/hv2"})
    void onlyANodeThatWasDrainedInWindowsAndShutDownInOrderIsAPlannedAbsence(
            WindowsNodeState before, boolean isOrderly, String problem) {
        windows.role("r2", "HV3", RoleState.ONLINE);
        windows.node("HV2", before);
        cluster.ticks(2);

        if (isOrderly) {
            cluster.host("hv2").leaving(true).gone();
        } else {
            cluster.host("hv2").powerOff();
        }
        windows.node("HV2", WindowsNodeState.DOWN);
        cluster.ticks(90).newCoordinator().ticks(30);

        assertThat(keys()).contains(problem);
    }

    @Test
    void aStoppedClusterServiceIsOneProblem() {
        windows.awaitSettledCoordinator();
        windows.node("HV2", WindowsNodeState.DOWN);
        cluster.ticks(2);

        assertThat(keys()).containsExactly("windows_cluster_degraded/node HV2 of WIN");
        assertThat(news()).as("its role still runs").isEmpty();

        windows.role("r2", "HV3", RoleState.ONLINE);
        cluster.ticks(2);
        assertThat(news())
                .containsExactly("hv2 is out of its Windows cluster: Windows restarted 1 role; now running on hv3: r2");

        windows.node("HV2", WindowsNodeState.UP);
        cluster.ticks(2);
        assertThat(keys()).isEmpty();
        assertThat(news()).singleElement().asString().startsWith("hv2 was out of its Windows cluster");

        List<String> told = news();
        windows.role("r2", "HV1", RoleState.OFFLINE);
        cluster.ticks(2);
        assertThat(news()).isEqualTo(told);
    }

    @Test
    void theHostOfARollingUpdateIsExpectedToBeOutAfterItsReboot() {
        NodeId host = new NodeId("hv2");
        RollingUpdate run = new RollingUpdate(
                1,
                "me",
                List.of(host),
                RollingUpdate.Stage.WORKING,
                1,
                List.of(),
                Map.of(),
                false,
                0,
                Optional.empty());
        RollingUpdateLead lead = RollingUpdateLead.NONE.withTurn(Optional.of(new HostTurn(
                host,
                new OperationId("op1"),
                Optional.of(new HostTurn.OrderedReboot(cluster.now(), "")),
                List.of(),
                List.of())));
        windows.role("r2", "HV1", RoleState.ONLINE);
        windows.node("HV2", WindowsNodeState.JOINING);
        cluster.hear();
        assertThat(keys()).containsExactly("windows_cluster_degraded/node HV2 of WIN");

        cluster.settings(cluster.settings().withRollingUpdate(run, lead));

        assertThat(FaultMessages.problems(windows.status())).singleElement().matches(Fault::isPlanned);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeadHostIsOneProblemAndItsRolesAreNewsToTheNextCoordinatorToo(boolean areMonitored) {
        windows.role("r4", "HV2", RoleState.ONLINE);
        if (areMonitored) {
            windows.monitorAll();
        }
        cluster.ticks(2).host("hv2").powerOff();
        windows.node("HV2", WindowsNodeState.DOWN);
        cluster.newCoordinator().ticks(60);
        assertThat(news()).containsExactly("hv2 is down: 2 roles not started yet; not started yet: r2, r4");
        assertThat(roles())
                .extracting(WindowsClusterPart::getState)
                .containsExactly("online", "unknown", "online", "unknown");

        windows.role("r2", "HV3", RoleState.ONLINE);
        windows.role("r4", "HV1", RoleState.FAILED);
        cluster.newCoordinator().ticks(30);

        assertThat(news())
                .containsExactly(
                        "hv2 is down: Windows restarted 1 role, 1 role still down; still down: r4; now running on hv3:"
                                + " r2");
        assertThat(keys()).containsExactlyInAnyOrder("node_down/hv2", "windows_cluster_degraded/role r4 group of WIN");
        assertThat(windows.status().getNodes(1).getMessage()).isEqualTo("it failed, and Windows fails its roles over");
        assertThat(windows.status().getNodes(1).getOtherVmsList()).isEmpty();
        assertThat(cluster.reasons())
                .filteredOn(event -> event.topic() == Topic.VM && event.kind() != EventKind.VM_ADDED)
                .extracting(Reason::kind, Reason::subject)
                .containsExactly(
                        tuple(EventKind.VM_LOST_ITS_HOST, "r2"),
                        tuple(EventKind.VM_LOST_ITS_HOST, "r4"),
                        tuple(EventKind.VM_WORKS_AGAIN, "r2"));
    }

    @Test
    void theLastReportOfADeadHostDoesNotCount() {
        cluster.host("hv1").powerOff();
        windows.node("HV1", WindowsNodeState.DOWN);
        windows.role("r1", "HV3", RoleState.ONLINE);
        cluster.tick();

        assertThat(roles())
                .extracting(WindowsClusterPart::getName, WindowsClusterPart::getHost)
                .containsExactly(tuple("r1", "hv3"), tuple("r2", "hv2"), tuple("r3", "hv3"));
        assertThat(windows.status().getNodes(0).getWindows().getStateInCluster())
                .isEqualTo("down");
        assertThat(windows.status().getNodes(2).getWindows().getRolesList()).containsExactly("r1", "r3");
    }

    @Test
    void aRoleThatTwoHostsListIsWhereItsGuestRuns() {
        WindowsCluster earlier = windows.seenBy("HV1");
        windows.role("r1", "HV2", RoleState.ONLINE);
        cluster.host("hv1").windows(new WindowsMembership(earlier, Optional.empty(), ""));
        cluster.tick();

        assertThat(roles()).extracting(WindowsClusterPart::getOwner).containsExactly("HV2", "HV2", "HV3");
    }

    @Test
    void aLiveMigrationBeforeAShutdownIsNoFailover() {
        windows.node("HV1", WindowsNodeState.DRAINING);
        windows.role("r1", "HV2", RoleState.ONLINE);
        cluster.tick();
        cluster.host("hv1").powerOff();
        windows.node("HV1", WindowsNodeState.DOWN);
        cluster.ticks(60);

        assertThat(keys()).contains("node_down/hv1");
        assertThat(news()).isEmpty();
    }

    @Test
    void aHostWhoseAgentAloneIsSilentKeepsItsRoles() {
        cluster.host("hv2").cut(true);
        cluster.ticks(90);

        assertThat(problems())
                .filteredOn(problem -> problem.kind() == FaultKind.NODE_DOWN)
                .extracting(Fault::cause, Fault::vms)
                .containsExactly(tuple(Cause.HOST_MAY_BE_RUNNING, List.of(new VmId("r2"))));
        assertThat(roles())
                .extracting(WindowsClusterPart::getName, WindowsClusterPart::getState)
                .contains(tuple("r2", "unknown"));
        assertThat(news()).isEmpty();
    }

    @Test
    void aRoleCanFailOverWhileAnotherNodeIsUp() {
        windows.monitorAll();
        assertThat(windows.status().getVmsList())
                .hasSize(3)
                .allMatch(vm -> vm.getWindowsRole()
                        && vm.getFailover().getPossible()
                        && vm.getFailover().getByWindows());

        windows.node("HV2", WindowsNodeState.PAUSED);
        windows.node("HV3", WindowsNodeState.PAUSED);
        cluster.tick();

        assertThat(windows.status().getVmsList())
                .extracting(vm -> vm.getFailover().getPossible())
                .containsExactly(false, true, true);
    }

    @Test
    void twoHostsNeedAWitnessOnlyForVmsOfDroversOwn() {
        WindowsModel pair = new WindowsModel(2);
        assertThat(pair.status().getAdviceList())
                .doesNotContain(RemedyText.of(FaultRemedies.NO_WITNESS))
                .noneMatch(advice -> advice.contains("vm add"));

        pair.monitorAll();
        assertThat(pair.status().getProblemsList()).isEmpty();
        assertThat(pair.status().getQuorum().getUnneeded()).isTrue();
        assertThat(pair.status().getAdviceList())
                .noneMatch(advice -> advice.contains("witness") || advice.contains("--care"));

        pair.cluster.running("own", "hv1", 1);
        assertThat(pair.status().getQuorum().getUnneeded()).isFalse();
        assertThat(pair.status().getAdviceList()).contains(RemedyText.of(FaultRemedies.NO_WITNESS));
    }
}
