package io.drover.qemu.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.hypervisor.GuestSpecs;
import io.drover.model.Certainty;
import io.drover.model.VmId;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.files.DiskCopy.Side;
import io.drover.qemu.files.DiskCopy.Stage;
import io.drover.qemu.host.HostProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which file of a disk is used and which is deleted, wherever a move has stopped. */
@Tag("integration")
@Tag("extended")
class DiskCopiesTest {
    private static final VmId VM = new VmId("db");

    @TempDir
    private Path folder;

    private DiskSpec original;
    private DiskSpec copy;

    @BeforeEach
    void makeDisk() throws IOException {
        original = new DiskSpec(
                Files.write(folder.resolve("db.img"), new byte[4096]).toString(), "raw", 4096, "");
        copy = original.at(folder.resolve("new/db.img").toString());
    }

    private static VmSpec naming(DiskSpec disk) {
        return GuestSpecs.withDisk(VM, 1 << 20, disk, "");
    }

    /** Each call returns what a restarted agent knows. */
    private DiskCopies host(String name) {
        return new DiskCopies(folder.resolve(name), Testimony.DISPOSER);
    }

    private DiskCopy begun(String host, DiskSpec from, DiskSpec to, Side side) {
        DiskCopy move = DiskCopy.of(VM, from, to, side);
        host(host).begin(naming(from), move);
        return move;
    }

    private void settle(String host, DiskSpec recorded) throws IOException {
        settle(host, Testimony.of(naming(recorded)));
    }

    private void settle(String host, Testimony cluster) throws IOException {
        for (DiskCopy move : host(host).unsettled()) {
            host(host).settle(move, cluster);
        }
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).map(Path::toString).toList();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheFileThatTheRecordNamesIsLeft(boolean hasMoved) throws IOException {
        begun("target", original, copy, Side.COPY);
        DiskCopies.note(begun("source", original, copy, Side.ORIGINAL), Stage.FINISHED);
        DiskSpec recorded = hasMoved ? copy : original;

        settle("source", recorded);
        settle("target", recorded);

        assertThat(files()).containsExactly(recorded.path());
    }

    @Test
    void switchOnOneHostCountsBeforeTheRecordKnows() throws IOException {
        DiskCopy move = begun("host", original, copy, Side.BOTH);
        assertThat(DiskCopies.current(original)).isEqualTo(original);
        DiskCopies.note(move, Stage.SWITCHED);

        settle("host", original);
        assertThat(files()).contains(original.path(), copy.path());
        assertThat(DiskCopies.current(original)).isEqualTo(copy);

        settle("host", copy);
        assertThat(files()).containsExactly(copy.path());
    }

    @Test
    void copyStaysIfNobodyCanSayThatTheGuestNeverUsedIt() throws IOException {
        DiskCopies.note(begun("host", original, copy, Side.BOTH), Stage.SWITCHED);
        Files.delete(Path.of(original.path() + ".moving"));

        settle("host", original);

        assertThat(files()).contains(copy.path());
    }

    @Test
    void nothingIsDeletedIfTheRecordNamesNeitherFile() throws IOException {
        begun("host", original, copy, Side.BOTH);

        settle("host", original.at("/elsewhere/db.img"));

        assertThat(files()).contains(original.path(), copy.path());
        assertThat(host("host").unsettled()).isEmpty();
    }

    @Test
    void partialCopyAtTheSamePathIsNeverStarted() throws IOException {
        DiskSpec onSource = copy;
        DiskSpec onTarget =
                onSource.movedTo(new StoragePlan(folder.resolve("new").toString(), new TreeMap<>(), "7.1"));
        begun("target", onSource, onTarget, Side.COPY);

        assertThatThrownBy(() -> DiskCopies.current(onSource)).hasMessageContaining("is not the current disk");
        assertThat(DiskCopies.current(onTarget)).isEqualTo(onTarget);
    }

    @Test
    void outdatedOriginalAtTheSamePathIsNeverStarted() throws IOException {
        DiskSpec onTarget = original.movedTo(new StoragePlan(folder.toString(), new TreeMap<>(), "7.1"));
        DiskCopies.note(begun("source", original, onTarget, Side.ORIGINAL), Stage.FINISHED);

        assertThatThrownBy(() -> DiskCopies.current(onTarget)).hasMessageContaining("is not the current disk");
        settle("source", onTarget);
        assertThat(files()).isEmpty();
    }

    @Test
    void hostThatReturnsLateLeavesTheFileOfALaterMove() throws IOException {
        begun("dead", original, copy, Side.COPY);
        begun("other", original, copy, Side.COPY);

        settle("dead", original);

        assertThat(files()).contains(copy.path());
    }

    @Test
    void somebodyElsesFileIsNeitherOverwrittenNorDeleted() throws IOException {
        Path foreign =
                Files.writeString(Files.createDirectory(folder.resolve("new")).resolve("db.img"), "theirs");

        assertThatThrownBy(() -> begun("host", original, copy, Side.BOTH)).hasMessageContaining("exists already");
        settle("host", original);

        assertThat(foreign).hasContent("theirs");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRecordThatNamesAnUnfinishedCopyNeitherStartsItNorCostsTheOriginal(boolean changesHost) throws IOException {
        if (changesHost) {
            begun("target", original, copy, Side.COPY);
        }
        begun("host", original, copy, changesHost ? Side.ORIGINAL : Side.BOTH);

        settle("host", copy);

        assertThat(files()).contains(original.path());
        assertThatThrownBy(() -> DiskCopies.requireWhole(copy)).hasMessageContaining("unfinished copy");
        assertThat(DiskCopies.objection(naming(copy), original))
                .as("a move back")
                .isPresent();
    }

    @Test
    void anOriginalThatWasWrittenAfterItsCopyStays() throws IOException {
        DiskCopies.note(begun("source", original, copy, Side.ORIGINAL), Stage.FINISHED);
        Files.setLastModifiedTime(
                Path.of(original.path()), FileTime.from(Instant.now().plusSeconds(60)));

        settle("source", copy);

        assertThat(files()).contains(original.path());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOriginalWaitsIfItsCopyIsGoneOrCutShort(boolean isGone) throws IOException {
        DiskCopies.note(begun("host", original, copy, Side.BOTH), Stage.SWITCHED);
        Path file = Files.write(Path.of(copy.path()), new byte[1]);
        if (isGone) {
            Files.delete(file);
        }

        assertThatThrownBy(() -> settle("host", copy)).hasMessageContaining("does not confirm");
        assertThat(files()).contains(original.path());
    }

    @ParameterizedTest
    @CsvSource({"NO, NO", "UNKNOWN, NO", "YES, UNKNOWN"})
    void eitherFileWaitsUntilTheClusterIsSure(Certainty isOtherThere, Certainty isNeeded) throws IOException {
        begun("target", original, copy, Side.COPY);
        DiskCopies.note(begun("source", original, copy, Side.ORIGINAL), Stage.FINISHED);

        Map.of("source", copy, "target", original)
                .forEach((host, recorded) -> assertThatThrownBy(() ->
                                settle(host, new Testimony(Optional.of(naming(recorded)), isOtherThere, isNeeded)))
                        .hasMessageContaining("cannot delete"));
        assertThat(files()).contains(original.path(), copy.path());

        settle("source", copy);
        assertThat(files()).doesNotContain(original.path());
    }

    @Test
    void anOriginalThatAnotherVmHasComeToNeedStays() throws IOException {
        DiskCopies.note(begun("host", original, copy, Side.BOTH), Stage.SWITCHED);

        settle("host", new Testimony(Optional.of(naming(copy)), Certainty.YES, Certainty.YES));

        assertThat(files()).contains(original.path(), copy.path());
        assertThat(host("host").unsettled()).isEmpty();
    }

    @Test
    void anOriginalWithSnapshotsStays() throws IOException {
        original = new DiskSpec(original.path(), "qcow2", 4096, "");
        copy = original.at(copy.path());
        HostProgram.run("prepare", "", "qemu-img", "create", "-f", "qcow2", original.path(), "4096");
        HostProgram.run("prepare", "", "qemu-img", "snapshot", "-c", "before-upgrade", original.path());
        DiskCopies.note(begun("host", original, copy, Side.BOTH), Stage.SWITCHED);

        settle("host", copy);

        assertThat(files()).contains(original.path(), copy.path());
    }

    @Test
    void aFileWithTheNameOfTheNoteIsNotOverwritten() throws IOException {
        Path foreign =
                Files.writeString(Files.createDirectory(folder.resolve("new")).resolve("db.img.moving"), "theirs");

        assertThatThrownBy(() -> begun("host", original, copy, Side.BOTH)).hasMessageContaining("cannot be examined");
        assertThat(foreign).hasContent("theirs");
    }

    @ParameterizedTest
    @CsvSource({"true, SWITCHED", "false, UNTOLD"})
    void aNoteOfAnEarlierVersionIsReadWhole(boolean isSwitched, Stage stage) throws IOException {
        String note = """
                {"id":"copy1","vm":"db","side":"ORIGINAL","switched":%s,
                 "original":{"path":"/a","format":"raw","size":512,"stamp":""},
                 "copy":{"path":"/a","format":"raw","size":512,"stamp":"7.1"}}""".formatted(isSwitched);

        DiskCopy read = DiskCopy.fromJson(note.getBytes(StandardCharsets.UTF_8));

        DiskSpec disk = new DiskSpec("/a", "raw", 512, "");
        assertThat(read)
                .isEqualTo(new DiskCopy(
                        "copy1", VM, disk, new DiskSpec("/a", "raw", 512, "7.1"), Side.ORIGINAL, stage, 0));
        assertThat(new String(read.toJson(), StandardCharsets.UTF_8)).contains("\"switched\":" + isSwitched);
    }
}
