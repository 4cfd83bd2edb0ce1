package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code drover inspect} and real agents judge the same emulated hosts, whose Windows cluster each seed changes at random.
 * {@code -Ddrover.inspect.seeds} says how many there are, and {@code -Ddrover.inspect.seed} which is the first.
 */
@WithClusters
@Tag("campaign")
class InspectLabTest {
    private static final int FIRST = Integer.getInteger("drover.inspect.seed", 1);
    private static final int SEEDS = Integer.getInteger("drover.inspect.seeds", 8);
    private static final int ROLES = 6;
    private static final String ON_VOLUME = "&folder=C:\\ClusterStorage\\Volume1\\";

    /** Two large roles fill a host, and two hosts cannot take a third. */
    private static final long LARGE_MIB = 400 << 10;

    private final Set<String> answers = new TreeSet<>();
    private HypervCluster cluster;

    @TempDir
    Path folder;

    @Test
    void inspectAndTheAgentsGiveTheSameVerdicts(Clusters clusters) throws Exception {
        cluster = clusters.hyperv();
        cluster.control("cluster?nodes=hv1,hv2,hv3&version=s2d-2022");
        for (int i = 0; i < ROLES; i++) {
            role("role" + i, i, "");
        }
        cluster.create("loose", "node2", "");
        cluster.create("files", "node1", "&on=false&folder=D:\\vms\\files");
        cluster.control("vm/copy?vm=files&as=replica&to=hv2");
        cluster.awaitUnclustered("loose", "node2");
        cluster.until(() -> cluster.run("vm add files --protection monitor-only"));
        cluster.control("vm/state?vm=loose&to=off");
        cluster.control("vm/checkpoint?vm=role0&days=30");

        for (int seed = FIRST; seed < FIRST + SEEDS; seed++) {
            // Agents read a signal at once, and forget its past, when it is no longer ignored.
            cluster.run("config set health.ignoredSignals=storage,pool,witness,volumes,networks,groups,owners");
            List<String> changes = change(new SplittableRandom(seed), seed, seed == FIRST + SEEDS - 1);
            for (String request : changes) {
                cluster.control(request);
            }
            cluster.run("config set health.ignoredSignals=");
            new InspectVerdicts(cluster, folder)
                    .awaitAgreement("seed " + seed + ": " + changes)
                    .forEach((question, answer) -> answers.add(question.split(" ", 2)[0] + " " + answer));
        }

        assertThat(answers).contains("drain yes", "drain no", "reboot yes", "reboot no", "loss yes", "loss no");
        assertThat(cluster.tryRun("validate").out())
                .contains("advice: old checkpoints slow down the disks of role0 (30 days)");
    }

    private void role(String name, int place, String policy) throws Exception {
        cluster.create(name, HypervCluster.NODES.get(place % 3), ON_VOLUME + name);
        cluster.control("cluster/role?vm=" + name + policy);
    }

    /** Sets every part anew. Only the last seed pauses a node, because agents then overlook some faults for minutes. */
    private List<String> change(SplittableRandom random, int seed, boolean isLast) throws Exception {
        List<String> changes = new ArrayList<>(List.of(
                "cluster/witness?state=" + mostly(random, "online", "failed", "offline", "none"),
                "cluster?forced=" + mostly(random, "false", "true"),
                "cluster/volume?used=" + mostly(random, "40", "95"),
                "cluster/network?name=Second&"
                        + mostly(random, "state=up", "state=down", "state=partitioned", "role=0&state=down"),
                "cluster/interface?host=hv2&state=" + mostly(random, "up", "failed"),
                "cluster/group?name=Files&state=" + mostly(random, "online", "failed", "offline"),
                "cluster/virtual-disk?name=Data&state=" + mostly(random, "healthy", "degraded", "unhealthy", "offline"),
                "cluster/pool?health=" + mostly(random, "0", "1", "2"),
                "class?name=MSFT_StorageJob&fault=" + mostly(random, "none", "denied"),
                "class?name=MSCluster_NetworkInterface&fault=" + mostly(random, "none", "empty"),
                "vm/replication?vm=files&state=" + mostly(random, "3", "7", "8", "9")));
        int largeOfFour = random.nextInt(5);
        for (int i = 0; i < ROLES; i++) {
            changes.add("vm/memory?vm=role" + i + "&mib=" + (random.nextInt(4) < largeOfFour ? LARGE_MIB : 1024));
        }
        if (random.nextInt(3) == 0) {
            int place = random.nextInt(3);
            role("bound" + seed, place, "&possible=hv" + (place + 1) + ",hv" + (random.nextInt(3) + 1));
        }
        if (isLast) {
            changes.addAll(List.of(
                    "cluster/pause?host=hv" + (random.nextInt(3) + 1),
                    "vm/state?vm=loose&to=running",
                    "cluster/role/fail?vm=role1"));
        }
        return changes;
    }

    private static String mostly(SplittableRandom random, String usual, String... others) {
        return random.nextInt(5) > 0 ? usual : others[random.nextInt(others.length)];
    }
}
