package io.drover.hyperv.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.hyperv.files.CopyMonitor;
import io.drover.hyperv.files.FirstStart;
import io.drover.hyperv.files.MountedShares;
import io.drover.hyperv.files.Origin;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.Mounts;
import io.drover.model.VmId;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens what each release has left on a share after a failover, as {@code deploy/record-share-fixture} recorded it. */
@ParameterizedClass
@ValueSource(strings = {"0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"})
class ReleasedSharesTest {
    private static final String GUID = "E2E5586A-D746-329F-8480-B43D2F50596B";
    private static final DefinitionPath ORIGINAL = new DefinitionPath("\\\\fs\\vms\\vm01", GUID, "");
    private static final String DISK = ORIGINAL.root() + "\\Virtual Hard Disks\\vm01.vhdx";
    private static final VmId VM = new VmId("vm01");

    @Parameter
    String release;

    private Mounts mounts;
    private ShareFiles share;
    private FailoverFiles files;
    private DefinitionPath copy;
    private VmSpec vm;

    @BeforeEach
    void unpack(@TempDir Path folder) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("src/test/resources/shares", release + ".zip"));
                Stream<Path> all = Files.walk(zip.getPath("vm01"))) {
            for (Path each : all.toList()) {
                Files.copy(each, folder.resolve(each.toString()));
            }
        }
        mounts = new Mounts(Map.of("\\\\fs\\vms", folder));
        share = new MountedShares(mounts, (_, _) -> true);
        files = new FailoverFiles(share, InstantSource.system(), () -> "today");
        copy = DefinitionPath.of(files.latest(VM, ORIGINAL.file())).orElseThrow();
        vm = VmSpec.of(VM, 1L << 30).knownAs(GUID, copy.file()).withDisks(List.of(new DiskSpec(DISK, "vhdx")));
    }

    private Path local(String path) {
        return mounts.localPath(path).orElseThrow();
    }

    private RetirementFindings examine(DefinitionPath stale) {
        return files.examine(
                vm, new StaleRegistration(stale, List.of(DISK), false, false, true, false, false), CopyMonitor.FORBID);
    }

    @Test
    void theNotesLeadFromTheOriginalToTheCopyAndBack() throws IOException {
        assertThat(copy.number()).isOne();
        assertThat(local(copy.file())).exists();
        assertThat(Origin.of(share, copy).map(Origin::predecessor)).contains(ORIGINAL);
        assertThat(FirstStart.of(share, copy)).isEqualTo(FirstStart.DONE);
    }

    @Test
    void theOldHostMayRemoveItsRegistrationButNotRunIt() {
        assertThatThrownBy(() -> files.refuseSuperseded(VM, ORIGINAL.file())).isInstanceOf(HypervisorException.class);
        examine(ORIGINAL).requireRemovable();
    }

    @Test
    void theVmFailsOverAgainAndKeepsItsFilesThroughATidying() throws IOException {
        byte[] definition = Files.readAllBytes(local(copy.file()));

        DefinitionImport.Result next = files.copyDefinition(
                new DefinitionImport(vm, 9, false), "HV1", TestedAbility.UNTESTED, CopyMonitor.FORBID);
        vm = vm.withDefinition(next.definition());
        files.prepareImport(vm, CopyMonitor.FORBID);
        files.tidy(vm, 9, _ -> false, (_, _) -> {});

        assertThat(next.whyInPlace()).isEmpty();
        assertThat(files.latest(VM, ORIGINAL.file()))
                .isEqualTo(next.definition())
                .isNotEqualTo(copy.file());
        assertThat(local(next.definition())).hasBinaryContent(definition);
        assertThat(local(DISK)).exists();
        examine(copy).requireRemovable();
    }
}
