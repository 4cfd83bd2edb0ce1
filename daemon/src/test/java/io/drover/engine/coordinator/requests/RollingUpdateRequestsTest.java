package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.model.NodeId;
import io.drover.model.update.RollingUpdate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The record of a rolling update. */
class RollingUpdateRequestsTest {

    private static Request set(long revision, String runner) {
        return new Request.SetRollingUpdate(
                Requests.ADMIN,
                new RollingUpdate(
                        revision,
                        runner,
                        List.of(new NodeId("hv1")),
                        RollingUpdate.Stage.DRAINING,
                        0,
                        List.of(),
                        Map.of(),
                        false,
                        0,
                        Optional.empty()));
    }

    @Test
    void onlyOneOfTwoCompetingClientsGoesOnAndItsRetryIsHarmless() {
        ClusterModel cluster = ClusterModel.of(2);
        cluster.ask(set(1, "first"));

        assertThat(cluster.refused(set(1, "second")).why()).isEqualTo("somebody else has just changed it");
        assertThat(cluster.ask(set(1, "first"))).isInstanceOf(Verdict.Accepted.class);
        assertThat(cluster.told())
                .singleElement()
                .asString()
                .contains("maintenance: draining hv1, 0 done, 0 failed, 1 left");
        assertThat(cluster.refused(set(2, "x".repeat(201))).why()).contains("too large");
    }
}
