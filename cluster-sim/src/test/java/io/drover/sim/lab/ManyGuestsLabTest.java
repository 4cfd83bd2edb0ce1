package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.model.settings.LeaseTerms;
import io.drover.sim.hyperv.storage.GuestTicks;
import io.drover.sim.hyperv.storage.Tick;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** By their own disks, all guests of a full Hyper-V host stand still before other hosts may start them. */
@WithClusters
@Tag("campaign")
@Isolated("it measures time")
class ManyGuestsLabTest {
    /** A running guest writes to its disk several times within this time. */
    private static final Duration QUIET = Duration.ofSeconds(3);

    private HypervCluster cluster;

    @BeforeEach
    void start(Clusters clusters) throws IOException {
        cluster = clusters.hypervWithDefaultLease(0);
    }

    @Test
    void whenItsAgentHangs() throws IOException, InterruptedException {
        freezeAgent(fill(25));
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 200})
    void whenTheAgentOfALargeHostHangs(int guests) throws IOException, InterruptedException {
        freezeAgent(fill(guests));
    }

    @Test
    void whenItIsCutOff() throws IOException, InterruptedException {
        cutOff(fill(25));
    }

    @Test
    void whenALargeHostIsCutOff() throws IOException, InterruptedException {
        cutOff(fill(100));
    }

    private void freezeAgent(List<String> vms) throws IOException {
        Instant frozen = Instant.now();
        cluster.silence("node1");
        Instant fenced = await("the fencing")
                .atMost(Lab.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> fencedAt().filter(frozen::isBefore), Optional::isPresent)
                .orElseThrow();
        assertStoppedBefore(fenced, vms);
    }

    /** The other agents are frozen, so the moment is computed: no proof comes sooner than the kill time after the lease. */
    private void cutOff(List<String> vms) throws IOException {
        cluster.silence("node2", "node3");
        // A renewal that was answered just before the freeze may still extend the lease.
        Duration half = LeaseTerms.DEFAULTS.duration().dividedBy(2);
        Instant leaseEnd = await("half of the last lease has passed")
                .atMost(Lab.LIMIT)
                .ignoreException(NoSuchElementException.class)
                .until(
                        () -> cluster.leaseEnd("node1"),
                        end -> end.isBefore(Instant.now().plus(half)));
        assertStoppedBefore(leaseEnd.plus(LeaseTerms.UNSTORED.killTime()), vms);
    }

    /** Creates protected guests on the first host, and returns them once they run. */
    private List<String> fill(int guests) throws IOException, InterruptedException {
        for (int number = 1; number <= guests; number++) {
            cluster.control("vm/create?host=hv1&vm=vm" + number);
        }
        await(guests + " protected guests")
                .atMost(Lab.LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> addAll() == guests);
        return await(guests + " guests on HV1")
                .atMost(Lab.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> running(), vms -> vms.size() == guests);
    }

    /** Adds the VMs that the first host has seen by now, and returns how many its lease covers. */
    private long addAll() throws IOException {
        cluster.drover("vm", "add", "--all", "--yes");
        return cluster.log("node1")
                .lines()
                .filter(line -> line.endsWith(": is highly available"))
                .count();
    }

    private List<String> running() {
        Instant lately = Instant.now().minus(QUIET);
        GuestTicks truth = cluster.truth();
        return truth.vms().stream()
                .filter(vm -> lastTick(truth, vm).isAfter(lately))
                .toList();
    }

    private static Instant lastTick(GuestTicks truth, String vm) {
        return truth.ticks(vm).stream()
                .filter(tick -> tick.host().equals("HV1"))
                .map(Tick::at)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
    }

    private Optional<Instant> fencedAt() throws IOException {
        return (cluster.log("node2") + cluster.log("node3"))
                .lines()
                .filter(line -> line.contains("node1: is fenced"))
                .map(line -> OffsetDateTime.parse(line.substring(0, line.indexOf(' ')))
                        .toInstant())
                .max(Comparator.naturalOrder());
    }

    private void assertStoppedBefore(Instant moment, List<String> vms) {
        // Reading all disks any sooner would take the processor from the host while it pauses its guests.
        await("a guest that still runs has written")
                .atMost(Lab.LIMIT)
                .until(() -> Instant.now().isAfter(moment.plus(QUIET)));
        GuestTicks truth = cluster.truth();
        assertThat(vms).allSatisfy(vm -> assertThat(lastTick(truth, vm)).as(vm).isBefore(moment));
        assertThat(truth.doubles()).isEmpty();
    }
}
