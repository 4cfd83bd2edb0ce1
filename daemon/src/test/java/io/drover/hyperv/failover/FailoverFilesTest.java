package io.drover.hyperv.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.hyperv.files.CopyMonitor;
import io.drover.hyperv.files.DefinitionCopies;
import io.drover.hyperv.files.FirstStart;
import io.drover.hyperv.files.MountedShares;
import io.drover.hyperv.files.ShareException;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.Mounts;
import io.drover.model.VmId;
import io.drover.model.node.QuorumEra;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a failover does with real files. */
class FailoverFilesTest {
    private static final String GUID = "11111111-2222-3333-4444-555555555555";
    private static final DefinitionPath ORIGINAL = new DefinitionPath("\\\\fs\\vms\\db", GUID, "");
    private static final String DISK = ORIGINAL.root() + "\\db.vhdx";
    private static final long MEMORY = DefinitionCopies.LARGE_FILE + 1;
    private static final Instant CREATED = Instant.parse("2026-03-02T10:00:00Z");
    private static final CopyMonitor ALLOW = (copied, total) -> {};

    private final Set<Path> openForReading = new HashSet<>();
    private final Map<String, IOException> failures = new HashMap<>();
    private long freeSpace = Long.MAX_VALUE;
    private int callsUntilCrash = -1;
    private long generation = 1;
    private int folders;
    private VmSpec vm = VmSpec.of(new VmId("db"), MEMORY)
            .knownAs(GUID, ORIGINAL.file())
            .withDisks(List.of(new DiskSpec(DISK, "vhdx")));
    private Mounts mounts;
    private FailoverFiles files;

    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    @BeforeEach
    void createVm(@TempDir Path share) throws IOException {
        mounts = new Mounts(Map.of("\\\\fs\\vms", share));
        ShareFiles real = new MountedShares(
                mounts,
                (file, tolerance) -> tolerance == ShareFiles.Tolerance.READERS || !openForReading.contains(file));
        ShareFiles faulty = (ShareFiles) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ShareFiles.class}, (proxy, method, arguments) -> {
                    if (callsUntilCrash-- == 0) {
                        throw new Crash();
                    } else if (failures.containsKey(method.getName())) {
                        throw failures.get(method.getName());
                    }
                    try {
                        return method.getName().equals("freeSpace") ? freeSpace : method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        files = new FailoverFiles(faulty, InstantSource.system(), () -> "t" + folders++);
        write(DISK, "disk");
        writeOriginal("checkpoint AAAA");
        writeDefinition(ORIGINAL.checkpoints() + "\\AAAA", "");
    }

    @Test
    void theLatestEraStaysNotedAcrossAFailover() {
        assertThat(files.noteEra(vm, new QuorumEra(CREATED, 2))).isEqualTo(2);
        copyDefinition(CopyMonitor.FORBID);

        assertThat(files.noteEra(vm, new QuorumEra(CREATED, 1))).isEqualTo(2);
        assertThat(files.noteEra(vm, new QuorumEra(CREATED, 3))).isEqualTo(3);
        assertThat(files.noteEra(vm, new QuorumEra(CREATED, 0))).isEqualTo(3);
    }

    @Test
    void theEraOfAFormerClusterDoesNotCount() {
        files.noteEra(vm, new QuorumEra(CREATED, 2));

        assertThat(files.noteEra(vm, new QuorumEra(CREATED.plusSeconds(60), 0))).isZero();
    }

    @Test
    void aDamagedEraIsReplaced() throws IOException {
        write(ORIGINAL.copies() + ".era", "records: yesterday\r\nera: 7\r\n");

        assertThat(files.noteEra(vm, new QuorumEra(CREATED, 1))).isOne();
        assertThat(files.noteEra(vm, new QuorumEra(CREATED, 0))).isOne();
    }

    @Test
    void anEraThatCannotBeReadIsNotTakenForNone() {
        files.noteEra(vm, new QuorumEra(CREATED, 1));
        failures.put("read", new IOException("the network name is no longer available"));

        assertThatThrownBy(() -> files.noteEra(vm, new QuorumEra(CREATED, 0))).isInstanceOf(HypervisorException.class);
    }

    @Test
    void memoryFilesAreRenamedOnlyOnceTheNewFolderIsOnRecord() {
        copyDefinition(CopyMonitor.FORBID);
        assertComplete(ORIGINAL);

        files.prepareImport(vm, CopyMonitor.FORBID);

        assertComplete(recorded());
        assertThat(local(ORIGINAL.beside("vmrs.retired"))).doesNotExist();
        assertThat(local(ORIGINAL.checkpoints() + "\\AAAA.vmrs")).doesNotExist();
    }

    @Test
    void theNextOwnerFinishesTheRenamesAfterACrashAtAnyPoint() {
        boolean hasCrashed = true;
        for (int calls = 0; hasCrashed; calls++) {
            copyDefinition(CopyMonitor.FORBID);
            callsUntilCrash = calls;
            try {
                files.prepareImport(vm, CopyMonitor.FORBID);
                hasCrashed = false;
            } catch (Crash e) {
                hasCrashed = true;
            }
            callsUntilCrash = -1;

            failOver();

            assertComplete(recorded());
        }
    }

    @Test
    void allEarlierDefinitionsAreRetiredAfterACrashAtAnyPoint() {
        for (int calls = 0; calls < 16; calls++) {
            DefinitionPath oldest = recorded();
            copyDefinition(CopyMonitor.FORBID);
            copyDefinition(CopyMonitor.FORBID);
            callsUntilCrash = calls;
            assertThatThrownBy(() -> files.prepareImport(vm, CopyMonitor.FORBID))
                    .isInstanceOf(Crash.class);

            files.prepareImport(vm, CopyMonitor.FORBID);

            assertThat(local(oldest.file())).doesNotExist();
            examine(oldest, true).requireRemovable();
        }
    }

    @Test
    void aFileThatIsOpenedAfterTheRecordIsCopiedByTheNextTry() {
        copyDefinition(CopyMonitor.FORBID);
        openForReading.add(local(ORIGINAL.beside("vmrs")));
        assertFailsWith(Kind.COPYING, () -> files.prepareImport(vm, CopyMonitor.FORBID));

        DefinitionImport.Result again =
                files.copyDefinition(new DefinitionImport(vm, generation, false), "HV2", TestedAbility.UNTESTED, ALLOW);

        assertThat(again.definition()).isEqualTo(vm.definition());
        assertComplete(recorded());
    }

    @Test
    void aCopyThatWouldFillTheShareIsNotBegun() {
        openForReading.add(local(ORIGINAL.beside("vmrs")));
        freeSpace = MEMORY;

        assertThat(copyDefinition(ALLOW).whyInPlace()).contains("free space");
        assertThat(local(ORIGINAL.copies())).doesNotExist();
    }

    @Test
    void aCheckpointThatMayBelongToAnotherVmKeepsItsFiles() throws IOException {
        writeOriginal("names no checkpoint");
        write(ORIGINAL.root() + "\\db_" + GUID + ".avhdx", "");
        writeDefinition(ORIGINAL.checkpoints() + "\\BBBB", "of " + GUID);

        copyDefinition(ALLOW);
        files.prepareImport(vm, CopyMonitor.FORBID);

        assertComplete(recorded());
        assertThat(local(ORIGINAL.checkpoints() + "\\AAAA.vmrs")).exists();
        assertThat(local(ORIGINAL.checkpoints() + "\\BBBB.vmrs")).doesNotExist();
    }

    @Test
    void aCheckpointOfOtherDisksIsNotTakenAlong() throws IOException {
        writeOriginal("names no checkpoint");
        write(ORIGINAL.root() + "\\db_" + GUID + ".avhdx", "");
        writeDefinition(ORIGINAL.checkpoints() + "\\AAAA", DISK);
        writeDefinition(ORIGINAL.checkpoints() + "\\BBBB", "web.vhdx");

        copyDefinition(ALLOW);
        files.prepareImport(vm, CopyMonitor.FORBID);

        assertComplete(recorded());
        assertThat(local(recorded().checkpoints() + "\\BBBB.vmcx")).doesNotExist();
    }

    @Test
    void aDeniedAgentCannotImportACopyThatLacksFiles() {
        copyDefinition(CopyMonitor.FORBID);
        failures.put("read", new ShareException(ShareException.Kind.DENIED, DISK, "injected"));

        files.prepareImport(vm, CopyMonitor.FORBID);

        assertThat(local(vm.definition())).doesNotExist();
        assertThatThrownBy(() -> files.fetchCheckpoints(vm, ORIGINAL.checkpoints()))
                .hasMessageContaining("injected");
        failures.clear();
        failOver();
        assertComplete(recorded());
    }

    @Test
    void checkpointsInAnotherFolderAreRenamedToo() throws IOException {
        String elsewhere = "\\\\fs\\vms\\Snapshots";
        Files.move(local(ORIGINAL.checkpoints()), local(elsewhere));
        failOver();

        assertThat(files.fetchCheckpoints(vm, elsewhere)).isTrue();

        assertComplete(recorded());
        assertThat(files.fetchCheckpoints(vm, elsewhere)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"SLOW, STORAGE_AWAY", "UNREACHABLE, STORAGE_AWAY", "UNKNOWN, STORAGE_AWAY", "LOCKED, STORAGE_LOCKED"})
    void anUndecidedErrorIsRetried(ShareException.Kind error, Kind expected) {
        failures.put("copy", new ShareException(error, DISK, "injected"));
        assertFailsWith(expected, this::failOver);

        failures.put("read", new ShareException(error, DISK, "injected"));
        assertFailsWith(expected, () -> files.refuseSuperseded(vm.id(), vm.definition()));
    }

    @Test
    void aCachedListingThatNamesAMergedDiskIsRetried() {
        failures.put("probe", new NoSuchFileException(DISK));

        assertFailsWith(Kind.STORAGE_AWAY, this::failOver);
    }

    @Test
    void theOldRegistrationStaysUntilTheVmHasStarted() {
        failOver();
        assertThatThrownBy(examine(ORIGINAL, false)::requireRemovable).hasMessageContaining("not yet started");

        files.noteStart(recorded(), FirstStart.REFUSED);
        assertThatThrownBy(examine(ORIGINAL, true)::requireRemovable).hasMessageContaining("cannot start");

        files.noteStart(recorded(), FirstStart.DONE);
        examine(ORIGINAL, false).requireRemovable();
    }

    @Test
    void aHostThatIsNeededMovesTheFilesAwayBeforeItRemovesItsRegistration() {
        copyDefinition(CopyMonitor.FORBID);

        examine(ORIGINAL, true).requireRemovable();

        assertComplete(recorded());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredDefinitionIsFoundAndFailsOverAgain(boolean isTidied) throws IOException {
        failOver();
        writeOriginal("restored");
        assertThat(files.locate(vm).definition()).isEqualTo(vm.definition());
        Files.delete(local(vm.definition()));

        vm = vm.withDefinition(files.locate(vm).definition());
        assertThat(recorded()).isEqualTo(ORIGINAL);
        if (isTidied) {
            files.tidy(vm, generation, folder -> false, (act, grounds) -> {});
        }
        failOver();

        assertThat(local(vm.definition())).hasContent("restored");
        assertThat(local(ORIGINAL.beside("vmcx.retired"))).hasContent("restored");
        assertThat(files.latest(vm.id(), ORIGINAL.file())).isEqualTo(vm.definition());
        examine(ORIGINAL, true).requireRemovable();
    }

    @Test
    void afterARollbackTheOriginalIsUsedAndTheLostRegistrationMayGo() throws IOException {
        failOver();
        DefinitionPath lost = recorded();
        Files.move(local(ORIGINAL.root()), local(ORIGINAL.root() + "-later"));
        write(DISK, "disk");
        writeOriginal("rolled back");

        failOver();

        assertThat(local(vm.definition())).hasContent("rolled back");
        examine(lost, true).requireRemovable();
    }

    @Test
    void anOutdatedDefinitionDoesNotReplaceADeletedOne() throws IOException {
        openForReading.add(local(ORIGINAL.file()));
        failOver();
        Files.delete(local(vm.definition()));

        assertThat(files.locate(vm).definition()).isEqualTo(vm.definition());
        assertFailsWith(Kind.STORAGE_AWAY, this::failOver);
    }

    @Test
    void aVmThatFailedOverUnderRelease040FailsOverAgain() throws IOException {
        DefinitionPath copy = ORIGINAL.inCopy("1-2-0a1b2c");
        writeDefinition(copy.machines() + "\\" + GUID, "checkpoint AAAA");
        writeDefinition(copy.checkpoints() + "\\AAAA", "");
        write(copy.beside("origin"), "predecessor: " + ORIGINAL.file() + "\r\nhost: HV3\r\ncheckpoint: AAAA\r\n");
        write(
                ORIGINAL.beside("superseded"),
                "successor: " + copy.file() + "\r\nat: 2026-12-01T10:00:00Z\r\nfiles: here\r\n");
        vm = vm.withDefinition(copy.file());
        examine(ORIGINAL, false).requireRemovable();

        failOver();

        assertComplete(recorded());
        assertThat(files.latest(vm.id(), ORIGINAL.file()))
                .isEqualTo(vm.definition())
                .isNotEqualTo(copy.file());
    }

    @Test
    void theOwnerRestoresANoteThatTheOldHostDeletedLate() throws IOException {
        failOver();
        failOver();
        Files.delete(local(ORIGINAL.beside("superseded")));

        files.tidy(vm, generation, folder -> false, (act, grounds) -> {});

        assertThat(files.latest(vm.id(), ORIGINAL.file())).isEqualTo(vm.definition());
        examine(ORIGINAL, false).requireRemovable();
    }

    private DefinitionImport.Result copyDefinition(CopyMonitor monitor) {
        DefinitionImport.Result result = files.copyDefinition(
                new DefinitionImport(vm, ++generation, false), "HV2", TestedAbility.UNTESTED, monitor);
        vm = vm.withDefinition(result.definition());
        return result;
    }

    private void failOver() {
        assertThat(copyDefinition(CopyMonitor.FORBID).whyInPlace()).isEmpty();
        files.prepareImport(vm, CopyMonitor.FORBID);
    }

    private RetirementFindings examine(DefinitionPath old, boolean isHostNeeded) {
        return files.examine(
                vm,
                new StaleRegistration(old, List.of(DISK), false, false, true, false, isHostNeeded),
                CopyMonitor.FORBID);
    }

    private void assertComplete(DefinitionPath definition) {
        assertThat(local(definition.file())).exists();
        assertThat(local(definition.beside("vmgs"))).hasContent("TPM");
        assertThat(local(definition.beside("vmrs"))).hasSize(MEMORY);
        assertThat(local(definition.checkpoints() + "\\AAAA.vmrs")).hasSize(MEMORY);
    }

    private static void assertFailsWith(Kind kind, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        HypervisorException.class, e -> assertThat(e.kind()).isEqualTo(kind));
    }

    private DefinitionPath recorded() {
        return DefinitionPath.of(vm.definition()).orElseThrow();
    }

    private void writeOriginal(String text) throws IOException {
        writeDefinition(ORIGINAL.machines() + "\\" + GUID, text);
    }

    private void writeDefinition(String stem, String text) throws IOException {
        write(stem + ".vmcx", text);
        write(stem + ".vmgs", "TPM");
        try (RandomAccessFile state = new RandomAccessFile(local(stem + ".vmrs").toFile(), "rw")) {
            state.setLength(MEMORY);
        }
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(local(ShareFiles.folderOf(file)));
        Files.writeString(local(file), text);
    }

    private Path local(String path) {
        return mounts.localPath(path).orElseThrow();
    }
}
