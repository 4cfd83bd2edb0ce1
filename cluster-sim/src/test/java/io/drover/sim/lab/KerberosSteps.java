package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Hosts are isolated while no domain controller answers. */
interface KerberosSteps {
    SambaSite site();

    HypervCluster cluster();

    /** The agent is frozen at first, so the watchdog process has to pause the guest with its own ticket. */
    @Test
    default void anIsolatedHostPausesAndSavesItsGuestWhichThenContinues() throws Exception {
        site().add("isolated", "node1", "");
        // Otherwise another host might take the VM before its owner is heard again.
        site().repairBy(() -> cluster().until(() -> cluster().run("failover resume --yes")));
        cluster().run("failover suspend --reason test --yes");
        site().silenceKdc();

        List<ProcessHandle> owner = site().silence("node1");
        List<ProcessHandle> others = site().silence("node2", "node3");
        awaitRegistration("isolated", "HV1 PAUSED");
        assertThat(site().lastTick("isolated")).isBefore(cluster().leaseEnd("node1"));

        Signals.send("CONT", owner);
        awaitRegistration("isolated", "HV1 SAVED");

        Signals.send("CONT", others);
        assertThat(site().history("isolated")).isEqualTo("restarts 0 hosts HV1");
    }

    /** Asks no agent, because they may be frozen. */
    private void awaitRegistration(String vm, String registration) {
        await().atMost(Lab.LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(site().registrations(vm)).containsExactly(registration));
    }
}
