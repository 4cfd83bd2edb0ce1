package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.proto.v1.BlockedMove;
import io.drover.proto.v1.CandidateNode;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.Obstacle;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A client learns what is in a VM's way without reading a sentence. */
class ObstacleResponsesTest {
    private final ClusterModel cluster = cluster(3);

    /** Only hv1 and hv2 have the VM's switch, and hv2 is too small for it. */
    private static ClusterModel cluster(int hosts) {
        ClusterModel cluster = ClusterModel.of(hosts).host("hv2", 2);
        List.of("hv1", "hv2").forEach(host -> cluster.host(host).networks("dmz"));
        return cluster.running(Specs.networks(Specs.of("web", 4), "dmz"), "hv1").ticks(2);
    }

    private static GetStatusResponse status(ClusterModel cluster) {
        return StatusResponses.of(cluster.view(), name -> Optional.empty()).build();
    }

    private static void hasNoHost(Obstacle obstacle) {
        assertThat(obstacle.getKind()).isEqualTo("no_host");
        assertThat(obstacle.getVm()).isEqualTo("web");
        assertThat(obstacle.getRemedy())
                .isNotEmpty()
                .isEqualTo(obstacle.getParts(0).getRemedy());
        areThoseOfTheHosts(obstacle.getPartsList());
    }

    private static void areThoseOfTheHosts(List<Obstacle> obstacles) {
        assertThat(obstacles)
                .extracting(Obstacle::getKind, Obstacle::getVm, Obstacle::getNode, Obstacle::getCause)
                .containsExactly(tuple("no_memory", "web", "hv2", ""), tuple("no_switch", "web", "hv3", "dmz"));
    }

    @Test
    void aDryRunHasTheObstacleBesideItsSentences() {
        Verdict.Planned planned =
                (Verdict.Planned) cluster.ask(new Request.Evacuate(Requests.DRY_RUN, new NodeId("hv1")));

        BlockedMove blocked = RequestCodec.toProto(planned.plan()).getBlocked(0);

        hasNoHost(blocked.getObstacle());
        assertThat(blocked.getReason()).isEqualTo(blocked.getObstacle().getWhy());
    }

    @Test
    void theStatusHasItForTheFailoverAndTheDrain() {
        GetStatusResponse status = status(cluster);

        hasNoHost(status.getVms(0).getFailover().getObstacle());
        hasNoHost(status.getNodes(0).getDrain().getObstacle().getParts(0));
        assertThat(status.getNodes(1).getDrain().hasObstacle()).isFalse();
    }

    @Test
    void anExplanationHasItForEachHost() {
        areThoseOfTheHosts(StatusResponses.explanation(cluster.vm("web"), cluster.view()).getCandidatesList().stream()
                .filter(CandidateNode::hasObstacle)
                .map(CandidateNode::getObstacle)
                .toList());
    }

    @Test
    void anExplanationHasTheFailoverOfTheStatus() {
        assertThat(StatusResponses.explanation(cluster.vm("web"), cluster.view())
                        .getVm()
                        .getFailover())
                .isEqualTo(status(cluster).getVms(0).getFailover());
    }

    @Test
    void aStepHasItWhileItWaits() {
        OperationId drain = cluster.begin(Requests.drain("hv1"));

        hasNoHost(status(cluster.ticks(2)).getOperations(0).getSteps(0).getObstacle());

        cluster.end(drain);
        assertThat(status(cluster).getOperations(0).getSteps(0).hasObstacle()).isFalse();
    }

    @Test
    void itDoesNotGrowWithTheCluster() {
        assertThat(status(cluster(9)).getVms(0).getFailover().getObstacle().getPartsList())
                .extracting(Obstacle::getNode)
                .containsExactly("hv2", "hv3", "hv4", "hv5");
    }
}
