package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.WindowsModel;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultCatalog;
import io.drover.model.problem.FaultGroup;
import io.drover.model.problem.FaultKind;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What hv1 says by itself after it has lost hv2, and with it the coordinator. */
class SurvivorStatusTest {
    private final WindowsModel windows = new WindowsModel(2);
    private final List<Reason> events = new ArrayList<>();
    private final SurvivorStatus survivor = new SurvivorStatus(events::add);

    @BeforeEach
    void readTheRecords() {
        survivor.recordsAre(List.copyOf(windows.cluster.ticks(20).nodes().values()));
    }

    private GetStatusResponse.Builder status() {
        GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
        status.getQuorumBuilder().setAlive(2);
        FaultMessages.setProblems(status, List.of(FaultCatalog.cutOff(new NodeId("hv1"))));
        survivor.observe(windows.cluster.host("hv1").report(), windows.cluster.now());
        survivor.addTo(status, windows.cluster.host("hv1").report(), windows.cluster.now());
        return status;
    }

    @Test
    void aDeadPartnerAndTheFailoverOfItsRolesAreOneCause() {
        windows.node("HV2", WindowsNodeState.DOWN);
        assertThat(FaultMessages.news(status())).map(Fault::cause).containsExactly(Cause.WINDOWS_FAILOVER);
        windows.role("r2", "HV1", RoleState.ONLINE);

        GetStatusResponse.Builder status = status();

        assertThat(FaultGroup.of(FaultMessages.all(status))).singleElement().satisfies(group -> {
            assertThat(group.lead().text()).startsWith("hv2 is down: Windows restarted 1 role; now running on hv1: r2");
            assertThat(group.others()).map(Fault::kind).containsExactly(FaultKind.NO_COORDINATOR, FaultKind.NODE_DOWN);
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
    void aPartnerThatWindowsCountsAsUpIsNotCalledDown() {
        GetStatusResponse.Builder status = status();

        assertThat(FaultMessages.all(status)).containsExactly(FaultCatalog.cutOff(new NodeId("hv1")));
        assertThat(status.getNodesList()).map(NodeStatus::getName).containsExactly("hv1");
    }

    @Test
    void aFailedRoleIsReportedWithoutACoordinator() {
        windows.role("r1", "HV1", RoleState.FAILED);

        assertThat(FaultMessages.problems(status())).map(Fault::cause).contains(Cause.ROLE_FAILED);
    }
}
