package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.Care;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.NodeWindowsStatus;
import io.drover.proto.v1.VmStatus;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code drover host verify} asks of the nodes of a Windows cluster. */
class HostVerifyCommandTest {
    private static final String SKIPPED = "its live migration was not checked";

    @TempDir
    private Path home;

    private final GetStatusResponse.Builder status = GetStatusResponse.newBuilder()
            .addNodes(windowsNode("hv1"))
            .addNodes(windowsNode("hv2"))
            .addNodes(node("fs").setWitness(true))
            .addVms(VmStatus.newBuilder().setName("role").setCare(Care.CARE_WATCHED));

    private static NodeStatus.Builder node(String name) {
        return NodeStatus.newBuilder().setName(name).setState(NodeState.NODE_STATE_UP);
    }

    private static NodeStatus.Builder windowsNode(String name) {
        return node(name).setWindows(NodeWindowsStatus.newBuilder().setCluster("WINCLUSTER"));
    }

    private Run.Result drover(String... arguments) throws IOException {
        try (FakeCluster agent = new FakeCluster().status(status.build())) {
            return new Run(home).agents(agent.address()).drover(arguments);
        }
    }

    /** The fake agent has no verification service, so a command that asks it for one fails. */
    private static void assertAskedTheAgents(Run.Result result) {
        assertThat(result.exit()).isNotZero();
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).doesNotContain(SKIPPED);
    }

    @Test
    void nodesWithOnlyRolesNeedOnlyTheAnswerOfTheirCluster() throws IOException {
        Run.Result result = drover("host", "verify", "--all");

        assertThat(result.exit()).isZero();
        assertThat(result.out()).contains("hv2: Windows cluster: WINCLUSTER answers", "2 checks passed, 0 to review");
        assertThat(result.err()).contains(SKIPPED, "--own-vms");
    }

    @Test
    void aSilentWindowsClusterFailsItsNode() throws IOException {
        status.getNodesBuilder(1).getWindowsBuilder().setTrouble("the service is stopped");

        Run.Result result = drover("host", "verify");

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.out()).contains("blocked: hv2", "the service is stopped");
        assertThat(drover("host", "verify", "--node", "hv1").exit()).isZero();
    }

    @Test
    void aNodeThatIsDownFailsDespiteItsLastReport() throws IOException {
        status.getNodesBuilder(1).setState(NodeState.NODE_STATE_DOWN);

        Run.Result result = drover("host", "verify");

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.out()).contains("blocked: hv2: answer");
    }

    @Test
    void liveMigrationIsVerifiedOnRequest() throws IOException {
        assertAskedTheAgents(drover("host", "verify", "--own-vms"));
    }

    @Test
    void liveMigrationIsVerifiedOnceDroverHasAVmOfItsOwn() throws IOException {
        status.addVms(VmStatus.newBuilder().setName("own").setCare(Care.CARE_MOVED));

        assertAskedTheAgents(drover("host", "verify"));
    }

    @Test
    void liveMigrationIsVerifiedWithAStandaloneHost() throws IOException {
        status.addNodes(node("hv3"));

        assertAskedTheAgents(drover("host", "verify"));
    }
}
