package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.proto.v1.ArmRequest;
import io.drover.proto.v1.DisarmRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.VmState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Leases that end, since hosts die, agents hang and networks go away: a guest never executes twice, and nobody else
 * notices.
 */
@WithClusters
class LeaseLabTest {
    private static final List<String> VMS = List.of("vm1", "vm2", "vm3");

    private static Lab lab;

    @BeforeAll
    static void start(Clusters clusters) {
        lab = clusters.lab(LabNode::setProxied, 1024, 1024, 1024);
        lab.awaitVoters();
        lab.setLease(Lab.SHORT_LEASE);
        // On a busy machine a guest takes longer to be held, and the watchdog process ends those that are not held by
        // then.
        lab.setSetting("lease.pauseBefore", "2s");
        lab.nodes().forEach(node -> lab.addGuest("vm" + node.number(), node.name(), 48, 16));
    }

    @BeforeEach
    void repair() {
        lab.setCut(false);
        lab.reviveNodes();
        lab.awaitReady(VMS);
    }

    @Test
    void vmsOfAHostThatCrashedRunElsewhereOnceAndTheOthersDoNotNotice() {
        GetStatusResponse before = lab.status();
        String victim = before.getCoordinator();
        List<String> lost = Statuses.on(before, victim);
        List<Integer> boots = lab.boots(VMS);
        try (CopyWatch watch = new CopyWatch(lab, VMS)) {
            lab.node(victim).crash();

            awaitAllRunningElsewhere(victim);
            Guests.assertCounting(lab, VMS);
            assertThat(watch.faults()).isEmpty();
            for (int i = 0; i < VMS.size(); i++) {
                boolean isLost = lost.contains(VMS.get(i));
                assertThat(lab.truth(VMS.get(i)).said().boots())
                        .as("starts of %s", VMS.get(i))
                        .isEqualTo(boots.get(i) + (isLost ? 1 : 0));
            }
        }
        lab.node(victim).startAgent();
        lab.awaitStatus(
                "the host is back", status -> Statuses.node(status, victim).getState() == NodeState.NODE_STATE_UP);
        Guests.assertCounting(lab, VMS);
    }

    @Test
    void guestsOfAnAgentThatHangsAreHeldByTheWatchdogAndRunElsewhere() throws InterruptedException {
        String victim = lab.nodeWithGuests();
        List<String> lost = Statuses.on(lab.status(), victim);
        try (CopyWatch watch = new CopyWatch(lab, VMS)) {
            lab.node(victim).freezeAgent();
            lab.node(victim).forbidStandIn();

            awaitAllRunningElsewhere(victim);
            assertThat(lab.node(victim).watchdogLog()).contains("is paused, because the node's lease");
            Guests.assertCounting(lab, VMS);
            lab.node(victim).thawAgent();
            lab.awaitStatus(
                    "the agent is back", status -> Statuses.node(status, victim).getState() == NodeState.NODE_STATE_UP);
            // Whatever the agent still had in hand when it was stopped, it has done by now.
            TimeUnit.SECONDS.sleep(3);
            Guests.assertCounting(lab, VMS);
            assertThat(watch.faults()).isEmpty();
            assertThat(lost)
                    .allSatisfy(vm -> assertThat(lab.node(victim).guest(vm)).isEmpty());
        }
    }

    @Test
    void guestsThatTheWatchdogHeldGoOnWhenTheirAgentComesBackInTime() {
        // On a busy machine, an agent needs longer to start than paused guests are kept by default.
        lab.setSetting("lease.keepPaused", "1m");
        lab.awaitStatus(
                "the setting",
                status -> status.getSettings().getLease().getKeepPaused().getSeconds() == 60);
        String victim = lab.nodeWithGuests();
        List<String> held = Statuses.on(lab.status(), victim);
        List<Integer> boots = lab.boots(VMS);
        var _ = lab.ask(stub -> stub.disarm(
                DisarmRequest.newBuilder().setContext(LabCluster.context()).build()));
        try (CopyWatch watch = new CopyWatch(lab, VMS)) {
            int before = heldTimes(victim);
            lab.node(victim).killAgent();
            lab.node(victim).forbidStandIn();
            await("the guard holds " + held)
                    .atMost(Lab.LIMIT)
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> heldTimes(victim) >= before + held.size());
            lab.node(victim).startAgent();

            lab.awaitAllUp();
            Guests.assertCounting(lab, VMS);
            assertThat(lab.boots(VMS)).isEqualTo(boots);
            assertThat(watch.faults()).isEmpty();
        } finally {
            lab.setSetting("lease.keepPaused", "");
            var enabled = lab.ask(stub -> stub.arm(
                    ArmRequest.newBuilder().setContext(LabCluster.context()).build()));
            assertThat(enabled.isInitialized()).isTrue();
        }
    }

    @Test
    void cutOfTheWholeNetworkPausesGuestsAndNobodyIsRestarted() throws InterruptedException {
        List<Integer> boots = lab.boots(VMS);
        try (CopyWatch watch = new CopyWatch(lab, VMS)) {
            lab.setCut(true);
            await("all leases end")
                    .atMost(Lab.LIMIT)
                    .until(() -> lab.nodes().stream()
                            .allMatch(node -> node.leaseLeft().isZero()));
            TimeUnit.SECONDS.sleep(1);
            long paused = VMS.stream().mapToLong(vm -> Guests.counter(lab, vm)).sum();
            TimeUnit.MILLISECONDS.sleep(500);
            assertThat(VMS.stream().mapToLong(vm -> Guests.counter(lab, vm)).sum())
                    .as("nobody executes without a lease")
                    .isEqualTo(paused);
            lab.setCut(false);

            lab.awaitAllUp();
            Guests.assertCounting(lab, VMS);
            assertThat(lab.boots(VMS)).isEqualTo(boots);
            assertThat(watch.faults()).isEmpty();
        }
    }

    private int heldTimes(String node) {
        return lab.node(node).watchdogLog().split("is paused, because the node's lease", -1).length - 1;
    }

    private void awaitAllRunningElsewhere(String victim) {
        lab.awaitStatus(
                "all VMs run, none on " + victim,
                status -> status.getVmsList().stream()
                        .allMatch(vm -> vm.getState() == VmState.VM_STATE_RUNNING
                                && !vm.getNode().equals(victim)));
    }
}
