package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.testfailover.TestVm;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.Mounts;
import io.drover.hypervisor.ScratchRemovals;
import io.drover.model.update.TestStart;
import io.drover.model.vm.VmSpec;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class TestVmTest {
    private static final String HOST = "HV1";

    private final List<TestVm> agents = new ArrayList<>();
    private Path folder;
    private EmulatedHosts hosts;

    @BeforeEach
    void open(@TempDir Path given) throws IOException {
        folder = given;
        hosts = EmulatedHosts.start(EmulatedHostsSettings.usual(folder).of(1, 0).faster(20));
    }

    @AfterEach
    void nothingIsLeft() throws IOException {
        try {
            assertThat(leftOver()).isEmpty();
        } finally {
            agents.forEach(TestVm::close);
            hosts.close();
        }
    }

    /** Returns the host's VMs, and the files and folders of test VMs. */
    private List<String> leftOver() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return Stream.concat(
                            hosts.host(HOST).vms().stream().map(vm -> "VM " + vm.name()),
                            files.map(Path::toString).filter(name -> name.contains("drover-rehearsal-")))
                    .toList();
        }
    }

    private TestVm agent(Runnable beforeRemoval) {
        FailoverParts parts = FailoverParts.of(new Mounts(hosts.mounts(HOST)), Optional.empty());
        ScratchRemovals removals = new ScratchRemovals() {
            @Override
            public void aboutToRemove(String name, String act) {
                beforeRemoval.run();
            }

            @Override
            public void retireScratch(HostManagement host, VmSpec vm) {
                throw new AssertionError("a test VM has no stale registration");
            }
        };
        agents.add(new TestVm(HOST, Emulated.config(hosts, HOST, folder), parts, folder, removals));
        return agents.getLast();
    }

    @Test
    void itStartsOnASoundHostAndFailsOnABrokenOne() throws IOException {
        TestVm vm = agent(() -> {});
        assertThat(vm.start()).isEqualTo(TestStart.STARTED);
        assertThat(leftOver()).isEmpty();

        hosts.misbehave(HOST, Misbehaviour.WORKER_START_FAILS, true);
        TestStart broken = vm.start();

        assertThat(broken.outcome()).isEqualTo(TestStart.Outcome.FAILED);
        assertThat(broken.why()).contains("failed to start worker process");
    }

    @Test
    void theNextAgentRemovesWhatACrashHasLeft() throws IOException {
        TestVm crashing = agent(() -> {
            throw new IllegalStateException("the agent ends");
        });
        assertThatThrownBy(crashing::start).hasMessage("the agent ends");
        assertThat(leftOver()).anyMatch(name -> name.startsWith("VM ")).anyMatch(name -> name.endsWith(".vhdx"));

        agent(() -> {}).tend();
    }
}
