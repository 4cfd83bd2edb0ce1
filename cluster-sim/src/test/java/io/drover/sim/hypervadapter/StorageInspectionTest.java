package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hypervisor.HostManagement;
import io.drover.model.report.StorageFacts;
import io.drover.model.vm.Shares;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class StorageInspectionTest {
    private static final String MISSING_SHARE = "\\\\missing\\vms";

    @Test
    void measuresTheStateFilesOfARunningVmAndItsCheckpoint(@TempDir Path folder) throws IOException {
        try (FailoverSite site = new FailoverSite(folder)) {
            FailoverSite.Guest vm = site.run("web");
            vm.hands("HV1").checkpoint();
            HostManagement host = vm.agent("HV1").management();
            host.survey(false);

            StorageFacts facts = host.inspectStorage(Set.of(MISSING_SHARE));

            assertThat(facts.stateBytes().values()).containsExactly(sizeOfStateFiles(folder));
            assertThat(facts.shares()
                            .get(Shares.of(vm.spec.definition()).orElseThrow())
                            .freeBytes())
                    .isPresent();
            assertThat(facts.shares().get(MISSING_SHARE).freeBytes()).isEmpty();
        }
    }

    private static long sizeOfStateFiles(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().toLowerCase(Locale.ROOT).matches(".*\\.vm[gr]s"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }
}
