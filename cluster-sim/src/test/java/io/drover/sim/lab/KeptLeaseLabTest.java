package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Agents and networks that are away for less than a lease, and coordination services for longer: no guest notices. */
@WithClusters
class KeptLeaseLabTest {
    private static final List<String> VMS = List.of("vm1", "vm2", "vm3");

    /** Of an agent or of the network, short enough that nobody is suspected. */
    private static final Duration INTERRUPTION = Duration.ofMillis(1500);

    /** Holding and letting go takes longer than that; a busy machine takes its time too. */
    private static final Duration UNNOTICED = Duration.ofSeconds(1);

    /** Whatever comes of an interruption has come by then. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(5);

    /** Longer than a session with ZooKeeper lives. */
    private static final Duration AWAY = Duration.ofSeconds(8);

    private static Lab lab;

    @BeforeAll
    static void start(Clusters clusters) {
        lab = clusters.lab(LabNode::setProxied, 1024, 1024, 1024);
        lab.awaitVoters();
        lab.setLease(Lab.LONG_LEASE);
        // A busy machine stretches an interruption past the default of 2 s.
        lab.setSetting("failover.suspectAfter", "10s");
        lab.nodes().forEach(node -> lab.addGuest("vm" + node.number(), node.name(), 48, 16));
    }

    @BeforeEach
    void repair() {
        lab.setCut(false);
        lab.reviveNodes();
        lab.awaitReady(VMS);
    }

    @Test
    void agentThatHangsForLessThanItsLeaseHarmsNoGuest() throws InterruptedException {
        String victim = lab.nodeWithGuests();
        List<Integer> boots = lab.boots(VMS);
        try (CopyWatch watch = new CopyWatch(lab, VMS)) {
            lab.node(victim).freezeAgent();
            TimeUnit.NANOSECONDS.sleep(INTERRUPTION.toNanos());
            lab.node(victim).thawAgent();

            awaitRenewals(AFTERWARDS);
            lab.awaitAllUp();
            assertThat(lab.boots(VMS)).isEqualTo(boots);
            assertNobodyPaused(watch);
        }
    }

    @Test
    void cutOfTheNetworkThatIsShorterThanTheLeaseIsNoticedByNoGuest() throws InterruptedException {
        List<Integer> boots = lab.boots(VMS);
        try (CopyWatch watch = new CopyWatch(lab, VMS)) {
            lab.setCut(true);
            TimeUnit.NANOSECONDS.sleep(INTERRUPTION.toNanos());
            lab.setCut(false);

            awaitRenewals(AFTERWARDS);
            lab.awaitAllUp();
            assertThat(lab.boots(VMS)).isEqualTo(boots);
            assertNobodyPaused(watch);
        }
    }

    @Test
    void guestsKeepRunningWithoutZooKeeperEvenIfAnAgentRestarts() {
        String victim = lab.nodeWithGuests();
        List<Integer> boots = lab.boots(VMS);
        List<ProcessHandle> servers =
                lab.nodes().stream().map(node -> node.zookeeper().orElseThrow()).toList();
        try (CopyWatch watch = new CopyWatch(lab, VMS)) {
            Signals.send("STOP", servers);
            awaitRenewals(AWAY);
            lab.node(victim).killAgent();
            lab.node(victim).startAgent();
            awaitRenewals(AWAY);

            assertNobodyPaused(watch);
            Signals.send("CONT", servers);
            lab.awaitAllUp();
            assertThat(lab.boots(VMS)).isEqualTo(boots);
            Guests.assertCounting(lab, VMS);
            assertThat(watch.faults()).isEmpty();
        }
    }

    @Test
    void guestsRunOnWhenAllServersOfTheCoordinationServiceAreKilled() {
        List<Integer> boots = lab.boots(VMS);
        try (CopyWatch watch = new CopyWatch(lab, VMS)) {
            lab.nodes().forEach(node -> node.zookeeper().ifPresent(ProcessHandle::destroyForcibly));

            awaitRenewals(AFTERWARDS);
            lab.awaitAllUp();
            assertThat(lab.boots(VMS)).isEqualTo(boots);
            assertNobodyPaused(watch);
        }
    }

    /** Waits until the lease of every node ends so much later than it does now. */
    private void awaitRenewals(Duration later) {
        List<Long> ends = leaseEnds();
        await("all leases are renewed for " + later).atMost(Lab.LIMIT).until(() -> {
            List<Long> now = leaseEnds();
            for (int i = 0; i < now.size(); i++) {
                if (now.get(i) - ends.get(i) < later.toNanos()) {
                    return false;
                }
            }
            return true;
        });
    }

    private List<Long> leaseEnds() {
        return lab.nodes().stream()
                .map(node -> System.nanoTime() + node.leaseLeft().toNanos())
                .toList();
    }

    private void assertNobodyPaused(CopyWatch watch) {
        assertThat(watch.faults()).isEmpty();
        for (String vm : VMS) {
            assertThat(watch.longestSilence(vm)).as("silence of %s", vm).isLessThan(UNNOTICED);
        }
    }
}
