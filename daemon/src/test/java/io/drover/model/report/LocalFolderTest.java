package io.drover.model.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.model.VmId;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalFolderTest {

    private static List<String> pathsAfterMove(String from, String to, String definition, String... disks) {
        VmSpec vm = VmSpec.of(new VmId("db"), 1 << 30)
                .withDefinition(definition)
                .withDisks(
                        Stream.of(disks).map(path -> new DiskSpec(path, "raw")).toList());
        StoragePlan plan = new LocalFolder(from, 0).planFor(vm, new LocalFolder(to, 0));
        return Stream.concat(
                        Stream.of(plan.folder()),
                        vm.movedTo(plan).disks().stream().map(DiskSpec::path))
                .toList();
    }

    @Test
    void onLinuxOnlyTheDisksInTheFolderMove() {
        assertThat(pathsAfterMove("/srv/vms/", "/data", "", "/srv/vms/old/a.img", "/srv/vms2/b.img"))
                .containsExactly("", "/data/db/a.img", "/srv/vms2/b.img");
    }

    @Test
    void onWindowsAllLocalFilesMoveAndSharedOnesStay() {
        assertThat(pathsAfterMove("D:\\VMs", "E:\\", "C:\\db\\1.vmcx", "C:\\a.vhdx", "\\\\fs\\vms\\b.vhdx"))
                .containsExactly("E:\\db", "E:\\db\\a.vhdx", "\\\\fs\\vms\\b.vhdx");
    }

    @Test
    void aSharedDefinitionStays() {
        assertThat(pathsAfterMove("D:\\VMs", "D:\\VMs", "\\\\fs\\vms\\1.vmcx", "C:\\a.vhdx"))
                .containsExactly("", "D:\\VMs\\db\\a.vhdx");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "vms", "/srv//vms", "/srv/vms/..", "\\\\fs\\vms", "C:\\ClusterStorage\\Volume1\\vms"})
    void itMustBeOnTheHostsOwnDisks(String path) {
        assertThatThrownBy(() -> new LocalFolder(path, 0)).isInstanceOf(IllegalArgumentException.class);
    }
}
