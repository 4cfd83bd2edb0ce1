package io.drover.hypervisor.qemu.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.hypervisor.GuestSpecs;
import io.drover.hypervisor.qemu.files.DiskCopy.Side;
import io.drover.model.DiskSpec;
import io.drover.model.StoragePlan;
import io.drover.model.VmId;
import io.drover.model.VmSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which file of a disk is used and which is deleted, wherever a move has stopped. */
@Tag("integration")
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
        return new DiskCopies(folder.resolve(name));
    }

    private DiskCopy begun(String host, DiskSpec from, DiskSpec to, Side side) {
        DiskCopy move = DiskCopy.of(VM, from, to, side);
        host(host).begin(naming(from), move);
        return move;
    }

    private void settle(String host, DiskSpec recorded) throws IOException {
        for (DiskCopy move : host(host).unsettled()) {
            host(host).settle(move, Optional.of(naming(recorded)));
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
        begun("source", original, copy, Side.ORIGINAL);
        DiskSpec recorded = hasMoved ? copy : original;

        settle("source", recorded);
        settle("target", recorded);

        assertThat(files()).containsExactly(recorded.path());
    }

    @Test
    void switchOnOneHostCountsBeforeTheRecordKnows() throws IOException {
        DiskCopy move = begun("host", original, copy, Side.BOTH);
        assertThat(DiskCopies.current(original)).isEqualTo(original);
        DiskCopies.noteSwitch(move);

        settle("host", original);
        assertThat(files()).contains(original.path(), copy.path());
        assertThat(DiskCopies.current(original)).isEqualTo(copy);

        settle("host", copy);
        assertThat(files()).containsExactly(copy.path());
    }

    @Test
    void copyStaysIfNobodyCanSayThatTheGuestNeverUsedIt() throws IOException {
        DiskCopies.noteSwitch(begun("host", original, copy, Side.BOTH));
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
        begun("source", original, onTarget, Side.ORIGINAL);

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
}
