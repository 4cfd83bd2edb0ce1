package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.MigrateVmRequest;
import io.drover.proto.v1.MoveKind;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Hosts as Debian's installer leaves them, each with its own name at 127.0.1.1, and a configuration that names hosts and
 * nothing else: every server has to listen where the others look for it.
 */
@WithClusters
@Isolated("it measures time")
class OwnNameLabTest {
    private static final Set<String> ALL = Set.of("node1", "node2", "node3");

    /** By then a ZooKeeper server left to itself asks the others every 13 s, and is away for at least 8 s more. */
    private static final Duration OUTAGE = Duration.ofSeconds(20);

    private static final Duration BACK = Duration.ofSeconds(7);

    private static LabCluster cluster;

    @BeforeAll
    static void start(Clusters clusters) {
        cluster = clusters.configureInNamespaces(512, 512, 512);
        ALL.forEach(cluster::powerOn);
        cluster.awaitAllWell(ALL);
    }

    @Test
    void guestArrivesUnderTheNameOfItsHost() {
        VmSpec spec = VmSpec.newBuilder()
                .setName("vm1")
                .setMemory(48L << 20)
                .setCpus(1)
                .setPriority(VmPriority.VM_PRIORITY_MEDIUM)
                .setLiveMigratable(true)
                .setFailback(FailbackMode.FAILBACK_MODE_POLICY)
                .build();
        cluster.addGuest(spec, "node1", DesiredState.DESIRED_STATE_RUNNING);
        cluster.awaitStatus("vm1 runs on node1", status -> runsOn(status, "node1"));

        var _ = cluster.ask(stub -> stub.migrateVm(MigrateVmRequest.newBuilder()
                .setContext(LabCluster.context())
                .setVm("vm1")
                .setTarget("node2")
                .setKind(MoveKind.MOVE_KIND_LIVE)
                .build()));

        cluster.awaitStatus("vm1 runs on node2", status -> runsOn(status, "node2"));
        assertThat(cluster.truth("vm1").said().boots()).isEqualTo(1);
    }

    private static boolean runsOn(GetStatusResponse status, String node) {
        return status.getVmsList().stream()
                .anyMatch(vm -> vm.getNode().equals(node) && vm.getState() == VmState.VM_STATE_RUNNING);
    }

    @Test
    void allIsWellSoonAfterTheNetworkIsBack() {
        cluster.plug("node3", false);
        Waits.pass(OUTAGE);
        cluster.plug("node3", true);

        long back = System.nanoTime();
        cluster.awaitAllWell(ALL);
        Waits.until("the ZooKeeper server of node3 serves", LabCluster.LIMIT, () -> serves(cluster.node("node3")));
        assertThat(Duration.ofNanos(System.nanoTime() - back)).isLessThan(BACK);
    }

    private static boolean serves(LabNode node) {
        try (Socket socket = new Socket(node.site().address(), node.zookeeperPort())) {
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).contains("Mode: ");
        } catch (IOException e) {
            return false;
        }
    }
}
