package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SurveysTest {
    @Test
    void whatVmsNeedIsUnknownAfterTwoSurveysWithoutAnAnswer() {
        NodeWorld world = new NodeWorld();
        world.hasRegistrations = true;
        world.runsHere(NodeWorld.vm(1));
        world.pass(Duration.ofSeconds(12));
        assertThat(world.core.abilities().unread()).isEmpty();

        world.pass(Duration.ofSeconds(12));

        assertThat(world.core.abilities().unread()).hasSize(1);
    }

    @Test
    void theReplicationOfAPrimaryIsUnknownWhileSurveysFail() {
        NodeWorld world = new NodeWorld();
        world.hasRegistrations = true;
        world.runsHere(NodeWorld.vm(1));
        world.namesakes.add(new GuestStatus(new VmId("files"), GuestState.RUNNING, 1, false, "", "A", "a.vmcx", false)
                .withReplicationRole(ReplicationRole.PRIMARY));

        world.pass(Duration.ofSeconds(24));

        assertThat(world.core.abilities().replications())
                .isEqualTo(Map.of("A", Replication.unknown(ReplicationRole.PRIMARY)));
    }
}
