package io.drover.sim.lab;

import static io.drover.sim.lab.QemuCluster.vmOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.proto.v1.HealthLevel;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts are emptied because they are unhealthy, shut down or updated. */
interface QemuMaintenanceSteps extends QemuSteps {

    @Test
    @Tag("long")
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
    @Tag("long")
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

    @Test
    @Tag("long")
    default void aShutdownGoesOnAfterItsLimitWhileNobodyCanEmptyTheHost() {
        LabNode host = lab().node("node2");
        Signals.send("STOP", cluster().servers());

        assertThat(leave(TIMED_OUT, host, "--limit", "2s"))
                .contains("node2 is not drained after 2 s", "VMs still on this host: vm2");

        Signals.send("CONT", cluster().servers());
        leave(0, host, "--stay");
        awaitReturn(host);
    }

    @Test
    @Tag("long")
    default void aRollingUpdateOutlivesTheCoordinatorAndIsPausedAndResumed() throws IOException {
        LabNode first = cluster().coordinator();
        LabNode second = cluster().others().getFirst();
        Path worked = lab().root().resolve("worked");
        Path finished = lab().root().resolve("finished");
        String command = "echo $DROVER_NODE >>'%s'; until test -e '%s'; do sleep 0.1; done".formatted(worked, finished);
        String nodes = first + "," + second;

        try (Command run =
                lab().begin("rolling-update", "run", "--nodes", nodes, "--reboots", "--command", command, "--yes")) {
            await("the work on " + first).atMost(Lab.LIMIT).until(() -> Files.exists(worked));
            assertThat(Statuses.on(lab().status(), first.name())).isEmpty();
            assertThat(lab().drover("rolling-update", "resume", "--command", "true")
                            .all())
                    .contains("the rolling update is orchestrated by");
            done("rolling-update", "pause");
            first.killAgent();
            Files.createFile(finished);
            first.startAgent();

            assertThat(run.result().all())
                    .containsPattern(first + " +Done")
                    .containsPattern(second + " +Waiting .*paused");
        }
        assertThat(Statuses.on(lab().awaitAllUp(), first.name())).containsExactly(vmOf(first));

        done("rolling-update", "resume", "--command", command, "--yes");

        assertThat(Files.readAllLines(worked)).containsExactly(first.name(), second.name());
        cluster().assertUnharmed();
    }

    @Test
    default void aFailedCommandStopsTheRollingUpdateAndLeavesItsHostDrained() {
        assertThat(exits(1, "rolling-update", "run", "--nodes", "node3,node2", "--command", "exit 7", "--yes")
                        .out())
                .containsPattern("node3 +Failed +the command exited with 7")
                .containsPattern("node2 +Waiting");

        assertThat(Statuses.node(lab().status(), "node3").getState()).isEqualTo(NodeState.NODE_STATE_PAUSED);
        assertThat(lab().drover("rolling-update", "run", "--command", "true").all())
                .contains("has 1 host left");
        done("rolling-update", "cancel");
        done("node", "resume", "node3", "--failback", "immediate", "--wait");
        done("rolling-update", "dismiss", "node2,node3");
        cluster().awaitHealthy();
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
