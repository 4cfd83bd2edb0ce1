package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.storage.GuestTicks;
import io.drover.sim.hyperv.storage.Tick;
import java.util.List;

/** What the steps of {@link ZooKeeperIT} find: every installed node is up, and two highly available VMs run. */
interface OnJoinedHosts {
    String DB = "db";
    String WEB = "web";

    /** A third VM, which is off. */
    String SPARE = "spare";

    JoinedHosts hosts();

    default HypervCluster cluster() {
        return hosts().cluster();
    }

    /** Returns how often a guest has restarted by its own account. Fails if any guest has run twice at once. */
    default long restarts(String vm) {
        GuestTicks truth = cluster().truth();
        assertThat(truth.doubles()).isEmpty();
        return truth.restarts(EmulatedHosts.spec(vm).id());
    }

    /** Until Drover has changed both automatic actions of a new VM, Hyper-V would start it again by itself. */
    default void awaitProtected(String vm) {
        cluster().until(() -> assertThat(cluster().report("touches")).contains(vm + " CALLER ModifySystemSettings 2"));
    }

    default List<Tick> ticks(String vm) {
        return cluster().truth().ticks(EmulatedHosts.spec(vm).id());
    }

    /** Waits until the cluster calls a VM running, and its guest has written to its disk once more. */
    default void awaitWorking(String vm) {
        cluster().awaitField(vm, "state", "Running");
        int before = ticks(vm).size();
        cluster().until(() -> assertThat(ticks(vm).size()).as("ticks of " + vm).isGreaterThan(before));
    }
}
