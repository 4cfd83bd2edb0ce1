package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.storage.GuestTicks;
import io.drover.sim.hyperv.storage.Tick;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** What the steps of {@link ZooKeeperIT} find: every installed node is up, and two highly available VMs run. */
interface OnJoinedHosts {
    String DB = "db";
    String WEB = "web";

    /** A third VM, which is off. */
    String SPARE = "spare";

    /** The {@code @Order} of the steps that only follow a procedure. */
    int PROCEDURES = 10;

    JoinedHosts hosts();

    default HypervCluster cluster() {
        return hosts().cluster();
    }

    default Procedure procedure(String title) throws IOException {
        return new Procedure(cluster(), title);
    }

    /** Returns the hosts that run a VM, by their own account. */
    default List<String> runningOn(String vm) throws IOException, InterruptedException {
        return cluster().registrations(vm).entrySet().stream()
                .filter(each -> each.getValue().path("State").asString().equals("RUNNING"))
                .map(Map.Entry::getKey)
                .toList();
    }

    default void awaitFailoverPossible(String... vms) {
        cluster()
                .until(() -> assertThat(cluster().vms())
                        .filteredOn(vm -> vm.at("/failover/possible").asBoolean())
                        .map(vm -> vm.path("name").asString())
                        .contains(vms));
    }

    /** Waits until the hosts have read the VMs that they have just got. Until then, a validation says "not checked". */
    default void awaitReadings() {
        cluster().until(() -> assertThat(cluster().tryRun("validate").all()).doesNotContain("there is no reading"));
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
