package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.proto.v1.NodeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code drover rolling-update}, {@code capacity} and {@code rack} on real agents and guests. */
@WithClusters
@SharesCluster
class RollingUpdateLabTest {
    private static final List<String> VMS = List.of("vm1", "vm2");

    private static Lab lab;

    @BeforeAll
    static void start(Clusters clusters) {
        lab = clusters.shared();
        lab.addGuest("vm1", "node1", 32, 1);
        lab.addGuest("vm2", "node2", 32, 1);
    }

    @BeforeEach
    void allIsWell() {
        lab.awaitAllUp();
        lab.awaitVoters();
    }

    /** The command notes its host, and waits until the test has done the work. */
    private static String command() {
        return "cd '" + lab.root()
                + "'; echo $DROVER_NODE >>worked; until test -e done.$DROVER_NODE; do sleep 0.1; done";
    }

    private static void awaitWorkOn(String node) {
        Path worked = lab.root().resolve("worked");
        await("the work on " + node)
                .atMost(Lab.LIMIT)
                .until(() -> Files.exists(worked) && Files.readAllLines(worked).contains(node));
        assertThat(Statuses.on(lab.status(), node)).isEmpty();
    }

    private static void restart(String node) throws IOException {
        lab.node(node).killAgent();
        Files.createFile(lab.root().resolve("done." + node));
        lab.node(node).startAgent();
    }

    @Test
    void runOutlivesTheCoordinatorAndIsPausedAndResumed() throws IOException {
        String first = lab.status().getCoordinator();
        String second = lab.nodesBut(first).get(0).name();
        List<String> homes = Statuses.on(lab.status(), first);

        Command run = lab.begin(
                "maintenance", "run", "--nodes", first + "," + second, "--reboots", "--command", command(), "--yes");
        awaitWorkOn(first);
        assertThat(lab.drover("maintenance", "resume", "--command", "true").all())
                .contains("the rolling update is orchestrated by");
        lab.succeeds("maintenance", "pause");
        restart(first);
        assertThat(run.result().out()).containsPattern(first + " +Done").containsPattern(second + " +Waiting .*paused");
        assertThat(Statuses.on(lab.awaitAllUp(), first)).isEqualTo(homes);

        Command rest = lab.begin("maintenance", "resume", "--reboots", "--command", command(), "--yes");
        awaitWorkOn(second);
        restart(second);
        assertThat(rest.result().code()).as(rest.result().all()).isZero();

        assertThat(Files.readAllLines(lab.root().resolve("worked"))).containsExactly(first, second);
        lab.awaitAllUp();
        Guests.assertCounting(lab, VMS);
        Guests.assertUnharmed(lab, VMS);
    }

    @Test
    @Tag("release")
    void runStopsAfterTooManyFailuresAndLeavesThoseHostsDrained() {
        Command.Result run = lab.drover(
                "maintenance",
                "run",
                "--nodes",
                "node3,node2,node1",
                "--max-failures",
                "1",
                "--limit",
                "30s",
                "--command",
                "test $DROVER_NODE = node3 && exit 7; sleep 600");

        assertThat(run.code()).isOne();
        assertThat(run.out())
                .containsPattern("node3 +Failed +the command exited with 7")
                .containsPattern("node2 +Failed +the command did not end within 30")
                .containsPattern("node1 +Waiting");
        assertThat(Statuses.node(lab.status(), "node3").getState()).isEqualTo(NodeState.NODE_STATE_PAUSED);
        assertThat(lab.drover("maintenance", "run", "--command", "true").all()).contains("has 1 host left");

        lab.succeeds("maintenance", "cancel");
        lab.succeeds("node", "resume", "node3");
        lab.succeeds("node", "resume", "node2", "--failback", "immediate", "--wait");
        lab.succeeds("rolling-update", "dismiss", "node1,node2,node3");
    }

    @Test
    void capacityAndRacksAreShownAndRacksAreRestored() {
        assertThat(lab.drover("capacity").out())
                .startsWith("1 host may fail at once: the spare capacity covers 2, and the quorum tolerates 1");

        String backup = lab.root().resolve("racks.backup").toString();
        lab.succeeds("rack", "set", "r1", "node1,NODE2", "--site", "north", "--uplink", "40Gbit");
        lab.succeeds("backup", backup);
        lab.succeeds("rack", "remove", "r1");
        assertThat(lab.drover("rack", "list").out()).doesNotContain("r1");
        lab.succeeds("restore", backup);
        assertThat(lab.drover("rack", "list").out()).containsPattern("r1 +north .* 40 Gbit/s +node1, node2");
    }
}
