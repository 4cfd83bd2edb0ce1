package io.drover.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.events.EventJournal;
import io.drover.config.ConfigFile;
import io.drover.disk.BootMark;
import io.drover.disk.NodeDisk;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.ProtectedGuests;
import io.drover.runtime.guard.GuardProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the files that an agent of commit a80b149 has written. Never regenerate them. */
class FirstReleaseFolderTest {
    private static final Path FOLDER = Path.of("src/test/resources/first-release/node2");

    @Test
    void leaseVoteAndGuestsAreRemembered() throws IOException {
        try (NodeDisk disk = new NodeDisk(FOLDER, GuardProcess.folder(FOLDER), new BootMark(1))) {
            assertThat(disk.lease().lastIncarnation()).isEqualTo(1);
            assertThat(disk.lease().terms().duration()).hasSeconds(10);
            assertThat(disk.lease().addresses()).containsEntry(new NodeId("node3"), "127.0.0.1:24103");
            assertThat(disk.voter().memory().voters().members())
                    .containsExactly(new NodeId("node1"), new NodeId("node2"));
            assertThat(disk.voter().longestPromise()).hasSeconds(10);
            assertThat(disk.protectedGuests()).contains(ProtectedGuests.named(new VmId("vm2")));
        }
    }

    @Test
    void eventsAreKept(@TempDir Path copy) throws IOException {
        Path file = Files.copy(FOLDER.resolve("events/events.jsonl"), copy.resolve("events.jsonl"));
        try (EventJournal journal = EventJournal.open(copy, new NodeId("node2"), InstantSource.system())) {
            assertThat(journal.latest(100)).hasSameSizeAs(Files.readAllLines(file));
        }
    }

    @Test
    void configurationStaysOpen() {
        assertThat(ConfigFile.read(FOLDER.resolveSibling("node2.yaml")).tls()).isEmpty();
    }
}
