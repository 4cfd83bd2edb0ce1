package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import org.junit.jupiter.api.Test;

class StartObstaclesTest {
    @Test
    void aVmThatWaitsForACopySaysHowFarItIs() {
        VmId vm = NodeWorld.vm(1);
        NodeWorld world = new NodeWorld().started();
        world.change(world.added(vm).assignedTo(NodeWorld.SELF));

        long start = world.await(GuestCall.Kind.START).id();
        world.give(new NodeEvent.Failed(vm, start, FailureKind.COPYING, "1 GiB of 4 GiB copied", ""));

        assertThat(world.core.facts().waitsFor(vm).text()).contains("1 GiB of 4 GiB copied");
    }
}
