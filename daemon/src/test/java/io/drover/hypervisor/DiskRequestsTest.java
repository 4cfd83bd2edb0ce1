package io.drover.hypervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.model.VmId;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskRequestsTest {
    private static final VmId VM = new VmId("Büro PC");

    private final DiskRequests requests = new DiskRequests(Mounts.NONE::localPath);

    @TempDir
    private Path folder;

    private static VmSpec on(String disk) {
        return VmSpec.of(VM, 1L << 20).withDisks(List.of(new DiskSpec(disk, "raw")));
    }

    @Test
    void eachRequestIsNewAndLeavesNothingBehind() throws IOException {
        String disk = folder.resolve("disk.img").toString();
        assertThat(requests.read(VM, disk)).isEmpty();

        requests.make(on(disk));
        String first = requests.read(VM, disk);
        requests.make(on(disk));
        assertThat(List.of(first, requests.read(VM, disk))).doesNotContain("").doesNotHaveDuplicates();
        assertThat(requests.read(new VmId("neighbour"), disk)).isEmpty();

        requests.withdraw(on(disk));
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aLostShareDoesNotCountAsNoRequest() {
        String disk = folder.resolve("lost").resolve("disk.img").toString();

        assertThatThrownBy(() -> requests.read(VM, disk)).isInstanceOf(UncheckedIOException.class);
    }

    @Test
    void aPathThatIsNotAbsoluteHereTakesNoRequest() throws IOException {
        requests.make(on("disk.vhdx"));

        assertThat(requests.read(VM, "disk.vhdx")).isEmpty();
    }
}
