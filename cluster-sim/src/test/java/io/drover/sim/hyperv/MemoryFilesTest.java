package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.host.Fitting;
import io.drover.sim.hyperv.host.Vm;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The sizes of .vmrs files, and what an import does without one. */
class MemoryFilesTest extends DefinitionImportFixture {
    private static final long MEMORY = EmulatedHosts.spec(1).memoryMib() << 20;
    private static final long SMALL = 48 << 10;

    @Test
    void theFileIsAsLargeAsTheMemoryUnlessTheVmIsOff() {
        assertThat(file(ROOT, ".vmrs")).as("running").hasSize(MEMORY);
        change(hv1, 6);
        assertThat(file(ROOT, ".vmrs")).as("saved").hasSize(MEMORY);
        change(hv1, 3);
        assertThat(file(ROOT, ".vmrs")).as("off").hasSize(SMALL);
        change(hv1, 2);
        hosts.powerOff("HV1");
        assertThat(file(ROOT, ".vmrs")).as("crashed").hasSize(MEMORY);
    }

    @Test
    void theStopActionShutDownKeepsItSmall() {
        Vm vm = hosts.host("HV1").create(EmulatedHosts.spec(2), "9.0", List.of(Fitting.STOP_ACTION_SHUT_DOWN));
        hosts.host("HV1").startNow(vm);

        assertThat(path(EmulatedHosts.spec(2).folder() + "\\Virtual Machines\\" + vm.id() + ".vmrs"))
                .hasSize(SMALL);
    }

    @Test
    void onlyAStandardCheckpointIsAsLargeAsTheMemory() throws IOException {
        hands("HV1").checkpoint();
        hands("HV1").useStandardCheckpoints();
        hands("HV1").checkpoint();
        copy(ROOT, COPY);

        assertThat(listing(COPY + "\\Snapshots"))
                .filteredOn(file -> file.toString().endsWith(".vmrs"))
                .map(Files::size)
                .containsExactlyInAnyOrder(SMALL, MEMORY);
    }

    @Test
    void anImportNeedsTheFile() throws IOException {
        hosts.powerOff("HV1");
        Files.delete(file(ROOT, ".vmrs"));

        assertThat(ended(hv2, importFrom(hv2, ROOT))).isEqualTo("10");
    }
}
