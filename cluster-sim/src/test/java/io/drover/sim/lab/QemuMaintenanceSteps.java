package io.drover.sim.lab;

import static io.drover.sim.lab.QemuCluster.vmOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.proto.v1.HealthLevel;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Hosts are emptied because they are unhealthy, shut down or updated. */
interface QemuMaintenanceSteps extends QemuSteps {

    @Test
    default void aCriticalProbeEvacuatesItsNodeUntilItHasRecovered() {
        lab().node("node2").setProbe("2", "fan 3 has stopped");

        lab().awaitStatus(
                        "node2 is empty", status -> Statuses.on(status, "node2").isEmpty());
        NodeStatus critical = Statuses.node(cluster().awaitIdle(), "node2");
        assertThat(critical.getHealth()).isEqualTo(HealthLevel.HEALTH_LEVEL_CRITICAL);
        assertThat(critical.getMessage()).contains("fan 3 has stopped");
        assertThat(cluster().events())
                .anySatisfy(event -> assertThat(event.getText())
                        .contains("evacuating its 1 VM", "health check lab is critical: fan 3 has stopped"));
        assertThat(refusal(REFUSED, "vm", "migrate", "vm2", "--to", "node2", "--yes"))
                .contains("is unhealthy", "fan 3 has stopped");

        lab().node("node2").setProbe("0", "all fans turn");

        cluster().awaitHealthy();
        cluster().assertUnharmed();
    }

    @Test
    default void aGuestLeavesAHostThatShutsDownAndReturnsAfterTheReboot() throws IOException {
        LabNode host = cluster().others().getLast();

        assertThat(leave(0, host, "--limit", "80s")).contains(host + ": the host is drained");
        assertThat(host.guest(vmOf(host))).isEmpty();
        assertThat(Statuses.node(lab().status(), host.name()).getState()).isEqualTo(NodeState.NODE_STATE_PAUSED);

        host.crash();
        WorkedHosts.forgetBoot(host.dataFolder());
        host.startAgent();

        awaitReturn(host);
    }

    @Test
    default void aHostWhoseShutdownIsCalledOffIsInServiceAgain() {
        LabNode host = lab().node("node2");
        leave(0, host, "--limit", "80s");

        leave(0, host, "--stay");

        awaitReturn(host);
    }

    /** Does what the host's shutdown hook does, and returns its messages. */
    @CanIgnoreReturnValue
    private String leave(int code, LabNode host, String... options) {
        Stream<String> command =
                Stream.of("node", "leave", "--config", host.config().toString());
        return exits(code, Stream.concat(command, Stream.of(options)).toArray(String[]::new))
                .err();
    }

    private void awaitReturn(LabNode host) {
        lab().awaitStatus(
                        host + " is in service with its VM",
                        status -> Statuses.isAllUp(status, 3)
                                && Statuses.on(status, host.name()).contains(vmOf(host)));
        cluster().assertUnharmed();
    }
}
