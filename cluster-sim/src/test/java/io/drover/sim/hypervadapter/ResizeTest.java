package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static io.drover.sim.hypervadapter.TwoHosts.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.hyperv.HypervHypervisor;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class ResizeTest {
    private static final long MEMORY = (TwoHosts.MEMORY_MIB + 128L) << 20;
    private static final VmSpec LARGER =
            VmSpecBuilder.builder(spec()).memory(MEMORY).cpus(2).build();

    @TempDir
    Path folder;

    private TwoHosts site;
    private HypervHypervisor host;

    @BeforeEach
    void start() throws IOException {
        site = TwoHosts.fast(folder);
        Emulated.create(site.hosts, "HV1", VM, TwoHosts.MEMORY_MIB, TwoHosts.GUID);
        host = site.over(site.session("HV1"), "HV1");
    }

    @AfterEach
    void end() {
        host.close();
        site.close();
    }

    @Test
    void pendingSizeIsAppliedAtTheStart() {
        host.start(LARGER.withResizePending(true));

        assertThat(host.guests()).extracting(GuestStatus::memory).containsExactly(MEMORY);
    }

    @Test
    void sizeSetInHypervIsOtherwiseKept() {
        host.start(LARGER);

        assertThat(host.guests()).extracting(GuestStatus::memory).containsExactly(TwoHosts.MEMORY_MIB << 20);
    }

    @Test
    void vmDoesNotStartIfTheHostDropsTheSize() {
        host.start(spec());
        host.stop(VM, Duration.ZERO);
        site.hosts.misbehave("HV1", Misbehaviour.ACCEPT_AND_IGNORE_WRITES, true);

        assertThatThrownBy(() -> host.start(LARGER.withResizePending(true)))
                .hasMessageContaining("cannot change the memory and processors");
        assertThat(host.guests()).extracting(GuestStatus::state).containsExactly(GuestState.OFF);
    }
}
