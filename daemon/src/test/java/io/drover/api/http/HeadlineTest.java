package io.drover.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ReplicaPairModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.WindowsModel;
import io.drover.model.windows.RoleState;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class HeadlineTest {
    @Test
    void countsRolesApartFromTheVmsThatDroverProtectsOrNot() {
        WindowsModel windows = new WindowsModel(3);
        windows.monitorAll();
        windows.role("unmonitored", "HV1", RoleState.ONLINE);
        windows.cluster.running("own", "hv2", 1).ticks(2);

        ObjectNode headline = Headline.of(windows.status());

        assertThat(Stream.of("roles", "guarded", "unguarded", "outside", "problems")
                        .map(key -> headline.get(key).asInt()))
                .containsExactly(4, 1, 0, 0, 0);
    }

    @Test
    void aDeadHostWithReplicatedVmsLeadsWithTheDecision() {
        ReplicaPairModel pair = new ReplicaPairModel(3);
        ObjectNode sound = Headline.of(pair.status());
        assertThat(Stream.of("guarded", "recoverable", "unguarded", "problems")
                        .map(key -> sound.get(key).asInt()))
                .containsExactly(0, 2, 0, 0);

        pair.cluster.host("hv1").powerOff();
        pair.cluster.ticks(60).ask(Requests.confirmDead("hv1", true));
        ObjectNode page = new Selection("hosts", "", "name", 0).of(statusAfterAWhile(pair));
        assertThat(page.at("/causes/0/title").asString()).isEqualTo("hv1 is down: a decision is needed for 2 VMs");
        assertThat(page.at("/hosted/hv1").asInt()).isEqualTo(2);
    }

    @Test
    void isGreenOnlyForAHealthyStatusWithoutAHostThatOnlySeemsEmpty() {
        GetStatusResponse healthy = GetStatusResponse.newBuilder()
                .setHealth(ClusterHealth.CLUSTER_HEALTH_HEALTHY)
                .build();
        GetStatusResponse occupied = healthy.toBuilder()
                .addNodes(NodeStatus.newBuilder().setName("hv1").addStillRunning("web"))
                .build();

        assertThat(Stream.of(healthy, occupied, GetStatusResponse.getDefaultInstance())
                        .map(status -> Headline.of(status).get("mood").asString()))
                .containsExactly("good", "warn", "bad");
    }

    private static GetStatusResponse statusAfterAWhile(ReplicaPairModel pair) {
        pair.cluster.ticks(10);
        return pair.status();
    }
}
