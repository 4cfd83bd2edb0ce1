package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Outages that no coordinator sees appear in {@code drover uptime} afterwards. */
@WithClusters
class TotalOutageLabTest {
    private static final String VM = "app";

    /** The test sees the guest's ticks, which also stop while it boots. */
    private static final double TOLERANCE_SECONDS = 10;

    @Test
    void aLostQuorumAndAPowerCutOfAllHostsAreUnplannedDowntime(Clusters clusters) throws IOException {
        Lab lab = clusters.lab(1024, 1024, 1024);
        lab.setLease(Lab.LONG_LEASE);
        lab.awaitVoters();
        String host = lab.status().getCoordinator();
        lab.addGuest(VM, host, 32, 1);
        awaitUnplanned(lab, 0);

        lab.nodesBut(host).forEach(LabNode::crash);
        long pausedAt = awaitLastTick(lab);
        double paused = restart(lab, lab.nodesBut(host), pausedAt);
        double reported = awaitUnplanned(lab, paused);

        lab.nodes().forEach(LabNode::crash);
        for (LabNode node : lab.nodes()) {
            WorkedHosts.forgetBoot(node.dataFolder());
        }
        double off = restart(lab, lab.nodes(), awaitLastTick(lab));
        awaitUnplanned(lab, reported + off);

        assertThat(lab.drover("uptime", "--csv", "outages").out())
                .contains(",unplanned,paused," + host, ",unplanned,host_lost," + host);
        assertThat(lab.drover("incident").out()).contains("1 VM stopped");
    }

    /** Waits until the guest has stood still for longer than the tolerance, and returns when it stopped. */
    private static long awaitLastTick(Lab lab) {
        AtomicLong ticks = new AtomicLong(-1);
        AtomicLong tickedAt = new AtomicLong();
        await().atMost(Lab.LIMIT).until(() -> {
            long found = Guests.counter(lab, VM);
            if (ticks.getAndSet(found) != found) {
                tickedAt.set(System.nanoTime());
            }
            return secondsSince(tickedAt.get()) > TOLERANCE_SECONDS;
        });
        return tickedAt.get();
    }

    /** Returns the length of the outage in seconds. */
    private static double restart(Lab lab, List<LabNode> nodes, long stoppedAt) {
        long ticks = Guests.counter(lab, VM);
        nodes.forEach(LabNode::startAgent);
        await().atMost(Lab.LIMIT).until(() -> Guests.counter(lab, VM) > ticks);
        double seconds = secondsSince(stoppedAt);
        lab.awaitAllUp();
        return seconds;
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    @CanIgnoreReturnValue
    private static double awaitUnplanned(Lab lab, double seconds) {
        return await().atMost(Lab.LIMIT)
                .ignoreExceptions()
                .until(
                        () -> new ObjectMapper()
                                .readTree(lab.drover("uptime", "-o", "json").out())
                                .at("/vms/0/all"),
                        all -> all.path("up").asDouble() > 5
                                && Math.abs(all.path("unplanned").asDouble() - seconds) < TOLERANCE_SECONDS)
                .path("unplanned")
                .asDouble();
    }
}
