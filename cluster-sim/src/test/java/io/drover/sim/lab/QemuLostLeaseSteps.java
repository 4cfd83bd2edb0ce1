package io.drover.sim.lab;

import static io.drover.sim.lab.QemuCluster.VMS;
import static io.drover.sim.lab.QemuCluster.vmOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.proto.v1.VmState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Leases end. No guest executes without one, and none executes twice. */
interface QemuLostLeaseSteps extends QemuSteps {
    String PAUSED_BY_AGENT = "is paused because the lease";
    String PAUSED_BY_WATCHDOG = "is paused, because the node's lease";

    /** One agent is dead, one hangs, and the third has thus lost its voters. */
    @Test
    default void guestsArePausedWithoutALeaseAndGoOnWhenItReturns() {
        LabNode dead = cluster().others().getFirst();
        LabNode hung = cluster().others().getLast();
        int logged = dead.watchdogLog().length();
        done("config", "set", "lease.keepPaused=2m");
        // Otherwise the node that is back last would be fenced.
        done("failover", "suspend", "--reason", "a test of leases");
        // The nodes have the setting by then.
        cluster().awaitRenewals(Duration.ofSeconds(1));

        try (CopyWatch watch = new CopyWatch(lab(), VMS)) {
            dead.killAgent();
            dead.forbidStandIn();
            hung.freezeAgent();
            hung.forbidStandIn();

            await("all guests stand still")
                    .atMost(Lab.LIMIT)
                    .pollInterval(Duration.ofMillis(250))
                    .until(() -> VMS.stream().allMatch(vm -> watch.silence(vm).toSeconds() >= 2)
                            && lab().nodes().stream()
                                    .allMatch(node -> node.leaseLeft().isZero()));

            dead.startAgent();
            hung.thawAgent();
            cluster().awaitRestartedAgents();
            lab().awaitAllUp();
            cluster().assertUnharmed();
            assertThat(watch.faults()).isEmpty();
        } finally {
            lab().reviveNodes();
            done("failover", "resume", "--yes");
        }
        assertThat(dead.watchdogLog().substring(logged)).contains(PAUSED_BY_WATCHDOG);
    }

    @Test
    default void theGuestOfAHungAgentIsPausedByTheWatchdogProcessAndRestartsElsewhere() {
        LabNode hung = cluster().others().getLast();
        String vm = vmOf(hung);
        int logged = hung.watchdogLog().length();
        done("config", "set", "lease.keepPaused=1s");

        try (CopyWatch watch = new CopyWatch(lab(), VMS)) {
            hung.freezeAgent();
            hung.forbidStandIn();

            lab().awaitStatus(
                            vm + " runs elsewhere",
                            status -> Statuses.vm(status, vm).getState() == VmState.VM_STATE_RUNNING
                                    && !Statuses.on(status, hung.name()).contains(vm));
            assertThat(hung.watchdogLog().substring(logged)).contains(PAUSED_BY_WATCHDOG);
            Guests.assertCounting(lab(), VMS);

            hung.thawAgent();
            lab().awaitAllUp();
            // By then the agent has done whatever it had in hand when it was frozen.
            cluster().awaitRenewals(Duration.ofSeconds(2));
            assertThat(watch.faults()).isEmpty();
        }
        assertThat(hung.guest(vm)).isEmpty();
        cluster().assertUnharmedBut(vm);
    }
}
