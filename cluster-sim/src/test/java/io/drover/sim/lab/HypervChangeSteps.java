package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** People and backup programs create, delete and restore VMs in Hyper-V. */
interface HypervChangeSteps {
    SambaSite site();

    HypervCluster cluster();

    @Test
    default void aNewVmIsToldOrAddedAndItsDeletionIsTold() throws Exception {
        cluster().create("manual", "node1", "");
        awaitEvent("manual", "is new on node1");
        cluster().control("vm/state?vm=manual&to=off");

        site().set("placement.addNewVms", "true");
        cluster().create("automatic", "node2", "");
        cluster().awaitRunning("automatic", "node2");

        cluster().control("vm/state?vm=automatic&to=off");
        cluster().awaitField("automatic", "state", "Off");
        cluster().control("vm/restore?vm=automatic&seconds=86400");
        awaitEvent("automatic", "has gone");
    }

    @Test
    default void aRestoreInPlaceIsNotSpoiled() throws Exception {
        site().add("restored", "node1", "");

        cluster().control("vm/restore?vm=restored&seconds=10");
        awaitEvent("restored", "has gone");
        cluster().until(() -> assertThat(site().registrations("restored")).containsExactly("HV1 OFF"));
        cluster().control("vm/state?vm=restored&to=running");

        cluster().awaitRunning("restored", "node1");
        assertThat(cluster().touches("restored")).isEmpty();
    }

    private void awaitEvent(String vm, String text) {
        cluster().until(() -> assertThat(cluster().events(vm)).contains(text));
    }
}
