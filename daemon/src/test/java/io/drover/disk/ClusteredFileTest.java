package io.drover.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.model.VmId;
import io.drover.model.vm.ProtectedGuests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What agent and watchdog process tell each other of a host's guests. */
class ClusteredFileTest {
    @TempDir
    Path folder;

    @Test
    void whatIsWrittenIsRead() throws IOException {
        ClusteredFile file = new ClusteredFile(folder);
        assertThat(file.read()).as("nobody has written it").isEmpty();

        file.write(ProtectedGuests.NONE);
        assertThat(file.read()).contains(ProtectedGuests.NONE);

        ProtectedGuests two = ProtectedGuests.named(new VmId("web"), new VmId("db-1"));
        file.write(two);
        assertThat(file.read()).contains(two);
        assertThat(new ClusteredFile(folder).read()).as("by another process").contains(two);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "guests of the cluster, 1\n",
                "guests of the cluster, 1\nweb\n",
                "guests of the cluster, 2\nweb\nend\n",
                "guests of the cluster, 1\nnot/a/name\nend\n",
                "\u0000\u0000\u0000\u0000"
            })
    void aListThatIsNotWholeIsNone(String text) throws IOException {
        new ClusteredFile(folder).write(ProtectedGuests.named(new VmId("web")));
        Files.writeString(folder.resolve("clustered"), text, StandardCharsets.UTF_8);

        assertThat(new ClusteredFile(folder).read()).isEmpty();
    }

    @Test
    void aLostListIsRestoredAndANewerOneStays() throws IOException {
        ClusteredFile file = new ClusteredFile(folder);
        ProtectedGuests lost = ProtectedGuests.NONE.with(new VmId("web"), new ProtectedGuests.Entry("1A", "web.vhdx"));

        file.restore(lost);
        assertThat(file.read()).contains(lost);

        ProtectedGuests newer = ProtectedGuests.named(new VmId("db"));
        file.write(newer);
        file.restore(lost);
        assertThat(file.read()).contains(newer);
    }

    @Test
    void aListThatCannotBeReplacedStays() throws IOException {
        ClusteredFile file = new ClusteredFile(folder);
        file.write(ProtectedGuests.NONE);
        // Where the next list is written first there is a folder.
        Files.createDirectory(folder.resolve("clustered.next"));

        assertThatThrownBy(() -> file.write(ProtectedGuests.named(new VmId("web"))))
                .isInstanceOf(IOException.class);
        Files.delete(folder.resolve("clustered.next"));
        assertThat(file.read()).contains(ProtectedGuests.NONE);
    }

    @Test
    void listThatCannotTakeItsPlaceYetCounts() throws IOException {
        ProtectedGuests before = ProtectedGuests.named(new VmId("web"));
        ProtectedGuests after = ProtectedGuests.named(new VmId("web"), new VmId("db-1"));
        new ClusteredFile(folder).write(before);
        ClusteredFile file = new ClusteredFile(folder, (next, old) -> {
            throw new AccessDeniedException(old.toString());
        });

        file.write(after);

        assertThat(folder.resolve("clustered")).as("it stays whole").content().contains("web");
        assertThat(file.read()).contains(after);
        new ClusteredFile(folder).write(before);
        assertThat(file.read()).as("it has taken its place").contains(before);
    }

    @Test
    void identitiesAreKeptBesideTheNamesThatOlderReleasesRead() throws IOException {
        VmId web = new VmId("web");
        ProtectedGuests guests = ProtectedGuests.NONE.with(web, new ProtectedGuests.Entry("1A", "/vms/a\tb.img"));

        new ClusteredFile(folder).write(guests);

        assertThat(new ClusteredFile(folder).read()).contains(guests);
        assertThat(Files.readAllLines(folder.resolve("clustered")))
                .containsExactly("guests of the cluster, 1", "web", "end");
    }

    @Test
    void theNamesThatAnOlderReleaseHasWrittenSinceCount() throws IOException {
        new ClusteredFile(folder)
                .write(ProtectedGuests.NONE.with(new VmId("web"), new ProtectedGuests.Entry("1A", "")));

        Files.write(folder.resolve("clustered"), List.of("guests of the cluster, 1", "db", "end"));

        assertThat(new ClusteredFile(folder).read()).contains(ProtectedGuests.named(new VmId("db")));
    }
}
