package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.cli.command.Lookup;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.RecoveryView;
import io.drover.cli.output.StatusView;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.ReplicaPairModel;
import io.drover.engine.coordinator.WindowsModel;
import io.drover.engine.coordinator.status.LastKnown;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.history.SurvivorEvents;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeMode;
import io.drover.model.problem.Cause;
import io.drover.model.problem.CoordinatorFaults;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultGroup;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.report.NodeReport;
import io.drover.model.report.NodeReportBuilder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import io.drover.platform.messages.FaultMessages;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import io.drover.runtime.LastKnownFile;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a host says by itself while there is no coordinator. */
class SurvivorStatusTest {
    private static final NodeId HV1 = new NodeId("hv1");
    private static final NodeId HV2 = new NodeId("hv2");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final List<Reason> events = new ArrayList<>();

    /** Returns the records as they are now, with the sessions of all but these nodes. */
    private static LastKnown read(ClusterModel cluster, NodeId... gone) {
        ClusterView view = cluster.view();
        SortedMap<NodeId, NodeView> nodes = new TreeMap<>(view.nodes());
        nodes.replaceAll((id, node) -> new NodeView(
                node.record(), node.live().filter(live -> !Set.of(gone).contains(id)), Optional.empty()));
        return new LastKnown(view.withNodes(nodes), Optional.of(cluster.now()));
    }

    private static Fault silent(NodeId node) {
        return CoordinatorFaults.noServerMajority(List.of(node.value()), List.of())
                .affecting(List.of(node), List.of());
    }

    @Nested
    class OfTwoHostsWithReplicas {
        private final ClusterModel cluster = new ReplicaPairModel(2)
                .cluster
                .running(ReplicaPairModel.local("dc", 1), "hv2")
                .ticks(3);
        private final LastKnown known = read(cluster);
        private final Instant now = cluster.now().plus(MINUTE);
        private final NodeReport own = NodeReportBuilder.builder(
                        cluster.host(HV2).report())
                .ensembleSize(2)
                .lease(cluster.host(HV2).report().lease().withState(LeaseState.NONE))
                .build();

        private GetStatusResponse status(LastKnown records, Optional<NodeReport> report) {
            return new SurvivorStatus(HV2, records, report, now)
                    .of(silent(HV1), Optional.empty())
                    .build();
        }

        @Test
        void allHostsAndVmsAreShownWithTheirAge() {
            GetStatusResponse status = status(known, Optional.of(own));

            assertThat(status.getNodesList())
                    .extracting(NodeStatus::getName, NodeStatus::getState)
                    .containsExactly(
                            tuple("hv1", NodeState.NODE_STATE_ISOLATED), tuple("hv2", NodeState.NODE_STATE_UP));
            assertThat(status.getNodes(1).getLease()).isEqualTo(io.drover.proto.v1.LeaseState.LEASE_STATE_NONE);
            assertThat(status.getVmsList())
                    .extracting(VmStatus::getName, VmStatus::getState, VmStatus::getNode)
                    .containsExactly(
                            tuple("app", VmState.VM_STATE_UNMONITORED, "hv1"),
                            tuple("db", VmState.VM_STATE_UNMONITORED, "hv1"),
                            tuple("dc", VmState.VM_STATE_RUNNING, "hv2"));
            assertThat(StatusView.age(status))
                    .isEqualTo("showing the last stored state, of " + Quantities.duration(MINUTE) + " ago");
        }

        @Test
        void theLossOfDataIsKnownBeforeQuorumIsForced() {
            GetStatusResponse status = status(known, Optional.of(own));

            assertThat(RecoveryView.withoutQuorum(status)).hasSize(2).allSatisfy(replica -> {
                assertThat(replica.getObstaclesList()).isEmpty();
                assertThat(Times.fromProto(replica.getSafeUntil()))
                        .isEqualTo(now.minus(ReplicaPairModel.DATA_AGE).truncatedTo(ChronoUnit.SECONDS));
            });
            assertThat(FaultMessages.all(status)).singleElement().satisfies(fault -> {
                assertThat(fault.remedy()).isEqualTo(FaultRemedy.FORCE_QUORUM_FOR_REPLICAS);
                assertThat(fault.nodes()).containsExactly(HV1);
                assertThat(fault.vms()).map(VmId::value).containsExactly("app", "db");
            });
        }

        @Test
        void anAgentThatStartsAloneHasTheRecordsFromItsFile(@TempDir Path folder) {
            new LastKnownFile(folder).update(known, now);

            GetStatusResponse status = status(new LastKnownFile(folder).read(), Optional.empty());

            assertThat(Times.fromProto(status.getKnownAt())).isEqualTo(cluster.now());
            assertThat(status.getNodesList())
                    .map(NodeStatus::getState)
                    .containsExactly(NodeState.NODE_STATE_ISOLATED, NodeState.NODE_STATE_JOINING);
            assertThat(status.getVmsList()).hasSize(3).allMatch(vm -> vm.getState() == VmState.VM_STATE_UNMONITORED);
        }

        @Test
        void anAgentWithADamagedFileDoesNotSayThatThereAreNoVms(@TempDir Path folder) throws IOException {
            Files.writeString(folder.resolve("records"), "not the records");

            GetStatusResponse status = status(new LastKnownFile(folder).read(), Optional.empty());

            assertThat(new StatusView(status, false).lines()).contains("vms          not known");
            assertThat(catchThrowableOfType(CommandException.class, () -> Lookup.nodeToFence(status, "hv1"))
                            .code())
                    .isEqualTo(ExitCode.NO_COORDINATOR);
        }

        @Test
        void theLossIsLoggedOnceWhenItHasLasted() {
            SurvivorEvents survivor = new SurvivorEvents(HV2, events::add, _ -> {});

            survivor.observe(known, own, Optional.of(silent(HV1)), cluster.now().plusSeconds(10));
            assertThat(events).isEmpty();
            survivor.observe(known, own, Optional.of(silent(HV1)), now);
            survivor.observe(known, own, Optional.of(silent(HV1)), now.plus(MINUTE));

            assertThat(events).map(Reason::kind).containsExactly(EventKind.QUORUM_LOST);
        }
    }

    @Nested
    class OfTwoWindowsNodes {
        private final WindowsModel windows = new WindowsModel(2);
        private final SurvivorEvents survivor = new SurvivorEvents(HV1, events::add, _ -> {});
        private LastKnown known = read(windows.cluster.ticks(20));

        private GetStatusResponse.Builder status() {
            NodeReport own = windows.cluster.host(HV1).report();
            Instant now = windows.cluster.now();
            known = survivor.observe(known, own, Optional.empty(), now);
            return new SurvivorStatus(HV1, known, Optional.of(own), now)
                    .of(CoordinatorFaults.cutOff(HV1), Optional.of(HV2));
        }

        @Test
        void aDeadPartnerAndTheFailoverOfItsRolesAreOneCause() {
            windows.node("HV2", WindowsNodeState.DOWN);
            assertThat(FaultMessages.news(status())).map(Fault::cause).containsExactly(Cause.WINDOWS_FAILOVER);
            windows.role("r2", "HV1", RoleState.ONLINE);

            GetStatusResponse.Builder status = status();

            assertThat(FaultGroup.of(FaultMessages.all(status))).singleElement().satisfies(group -> {
                assertThat(group.lead().text())
                        .startsWith("hv2 is down: Windows restarted 1 role; now running on hv1: r2");
                assertThat(group.others())
                        .map(Fault::kind)
                        .containsExactly(FaultKind.NO_COORDINATOR, FaultKind.NODE_DOWN);
            });
            assertThat(status.getNodesList())
                    .map(node -> node.getWindows().getStateInCluster())
                    .containsExactly("up", "down");
            assertThat(status.getNodes(0).getWindows().getRolesList()).containsExactly("r1", "r2");
            assertThat(status.getToDoList()).noneMatch(advice -> advice.contains("confirm-dead"));
            assertThat(status.hasQuorum()).isFalse();
            assertThat(events).map(Reason::kind).containsExactly(EventKind.VM_LOST_ITS_HOST, EventKind.VM_WORKS_AGAIN);
        }

        @Test
        void aMonitoredRoleRunsWhereWindowsHasStartedIt() {
            windows.monitorAll();
            known = read(windows.cluster);
            windows.node("HV2", WindowsNodeState.DOWN);
            windows.role("r2", "HV1", RoleState.ONLINE);

            assertThat(status().getVmsList())
                    .extracting(VmStatus::getState, VmStatus::getNode)
                    .containsExactly(tuple(VmState.VM_STATE_RUNNING, "hv1"), tuple(VmState.VM_STATE_RUNNING, "hv1"));
        }

        @Test
        void aPartnerThatWindowsCountsAsUpIsNotCalledDown() {
            GetStatusResponse.Builder status = status();

            assertThat(FaultMessages.all(status))
                    .map(Fault::text)
                    .containsExactly(CoordinatorFaults.cutOff(HV1).text() + "; Windows still fails its roles over");
            assertThat(status.getNodes(1).getMessage()).isEqualTo("its state is not known without a coordinator");
        }

        @Test
        void aFailedRoleIsReportedWithoutACoordinator() {
            windows.role("r1", "HV1", RoleState.FAILED);

            assertThat(FaultMessages.problems(status())).map(Fault::cause).contains(Cause.ROLE_FAILED);
        }
    }

    @Nested
    class OfThreeHosts {
        private static final NodeId HV3 = new NodeId("hv3");

        private final ClusterModel cluster =
                ClusterModel.of(3).running("web", "hv2", 4).ticks(4);

        private Fault why(LastKnown known) {
            return known.whyNoCoordinator(HV3, Optional.empty(), cluster.now(), cluster.now());
        }

        private GetStatusResponse.Builder status(LastKnown known, Fault why, Optional<NodeId> recent) {
            return new SurvivorStatus(HV3, known, Optional.empty(), cluster.now()).of(why, recent);
        }

        private void leave(String node) {
            cluster.put(
                    cluster.node(node).withMode(NodeMode.LEAVING, DrainStatus.NOT_INITIATED, Optional.empty(), "", ""));
        }

        @Test
        void anElectionNeitherStartsVmsNorMakesHostsJoin() {
            cluster.put(cluster.node("hv3").joined());
            LastKnown known = read(cluster, HV1);

            GetStatusResponse.Builder status = status(known, why(known), Optional.of(HV1));

            assertThat(status.getNodesList())
                    .allMatch(NodeStatus::getVoter)
                    .map(NodeStatus::getState)
                    .containsExactly(
                            NodeState.NODE_STATE_ISOLATED, NodeState.NODE_STATE_UP, NodeState.NODE_STATE_JOINING);
            assertThat(status.getVms(0).getState()).isEqualTo(VmState.VM_STATE_UNMONITORED);
            assertThat(FaultMessages.all(status)).containsExactly(CoordinatorFaults.election());
        }

        @Test
        void withoutMostVotersTheHostsHaveToComeBackAndNoElectionIsPromised() {
            Fault why = why(read(cluster, HV1, HV2));

            assertThat(why.remedy()).isEqualTo(FaultRemedy.BRING_HOSTS_BACK);
            assertThat(Forwarding.refusal(why).toString()).doesNotContain("seconds");
        }

        @Test
        void aCoordinatorThatShutsDownHandsOverWithoutAnAlarm() {
            leave("hv1");

            assertThat(FaultMessages.all(status(read(cluster), silent(HV1), Optional.of(HV1))))
                    .singleElement()
                    .matches(fault -> fault.isPlanned() && !fault.isCritical());
        }

        @Test
        void aHandoverThatTakesTooLongIsAnAlarm() {
            leave("hv1");

            assertThat(FaultMessages.all(status(read(cluster), silent(HV1), Optional.empty())))
                    .containsExactly(silent(HV1));
        }

        @Test
        void aFailureWhileAnotherHostShutsDownIsAnAlarm() {
            leave("hv1");

            assertThat(FaultMessages.all(status(read(cluster), silent(HV2), Optional.of(HV1))))
                    .containsExactly(silent(HV2));
            assertThat(FaultMessages.all(status(read(cluster, HV2), CoordinatorFaults.election(), Optional.of(HV2))))
                    .containsExactly(CoordinatorFaults.election());
        }
    }
}
