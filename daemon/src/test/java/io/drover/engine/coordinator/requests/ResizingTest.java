package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.agent.Descriptions;
import io.drover.engine.agent.Duty;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.model.report.HostAbilities;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmRecord;
import io.drover.platform.messages.RemedyText;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Changes of a VM's memory and processors. */
class ResizingTest {
    private final ClusterModel cluster =
            ClusterModel.of(3).running("vm1", "hv1", 4).ticks(2);

    @Test
    void stoppedVmStartsWithItsNewSize() {
        cluster.end(cluster.begin(Requests.stop("vm1")));
        cluster.ticks(1).ask(Requests.set("vm1", "memory", "8GB"));
        cluster.ask(Requests.set("vm1", "cpus", "2"));
        assertThat(cluster.vm("vm1").spec().isResizePending()).isTrue();
        cluster.end(cluster.begin(Requests.start("vm1")));

        assertThat(cluster.host("hv1").memoryHeld()).isEqualTo(8L << 30);
        assertThat(cluster.vm("vm1").spec().cpus()).isEqualTo(2);
        assertThat(cluster.told())
                .anyMatch(text -> text.contains("memory=8GB ('8GB' counts as 8GiB here, as in Hyper-V); it gets that"
                        + " size at its next start"));
    }

    @Test
    void runningVmKeepsItsSize() {
        assertThat(RemedyText.of(
                        cluster.refused(Requests.set("vm1", "memory", "8GiB")).remedies()))
                .contains("drover vm stop vm1");
        assertThat(cluster.refused(Requests.set("vm1", "cpus", "2")).why()).endsWith("only while it is off");
    }

    @Test
    void savedVmKeepsItsSize() {
        cluster.off(Specs.of("vm2", 4)).host("hv2").guest("vm2", GuestState.SAVED, 4);
        cluster.hear();

        assertThat(cluster.refused(Requests.set("vm2", "memory", "8GiB")).why()).endsWith("only while it is off");
    }

    @Test
    void hypervTakesOnlyEvenMebibytes() {
        cluster.off(Specs.of("vm2", 4).knownAs("5D1A1B7C-0000-4000-8000-000000000001", ""));

        assertThat(RemedyText.of(cluster.refused(Requests.set("vm2", "memory", "1025MiB"))
                        .remedies()))
                .containsExactly("drover vm set vm2 memory=1026MiB");
        cluster.ask(Requests.set("vm2", "memory", "1026MiB"));
        assertThat(cluster.vm("vm2").spec().isResizePending()).isTrue();
    }

    @Test
    void pendingSizeIsSettledOnceTheGuestRunsWithIt() {
        VmRecord vm = cluster.vm("vm1");
        VmRecord pending = vm.withSpec(vm.spec().withResizePending(true));
        long memory = vm.spec().memory();

        assertThat(Descriptions.duty(
                        pending,
                        new GuestStatus(vm.id(), GuestState.RUNNING, memory / 2, false, ""),
                        Optional.empty(),
                        HostAbilities.UNKNOWN))
                .isEmpty();
        assertThat(Descriptions.duty(
                        pending,
                        new GuestStatus(vm.id(), GuestState.RUNNING, memory, false, ""),
                        Optional.empty(),
                        HostAbilities.UNKNOWN))
                .contains(new Duty.Store(pending.withSpec(vm.spec()), "has its configuration recorded"));
    }

    @Test
    void recordFollowsAChangeInTheHypervisor() {
        cluster.running(Specs.of("vm2", 4).knownAs("5D1A1B7C-0000-4000-8000-000000000001", ""), "hv2")
                .ticks(1);

        cluster.host("hv2").guest("vm2", GuestState.RUNNING, 8);
        cluster.hear();
        cluster.ask(Requests.set("vm2", "memory", "8GiB"));

        assertThat(cluster.vm("vm2").spec().memory()).isEqualTo(8L << 30);
    }
}
