package io.drover.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.lease.LongPromise;
import io.drover.engine.lease.VoterMemory;
import io.drover.model.NodeId;
import io.drover.node.port.Disk;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.VoterMemoryFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoterFileTest {
    private static final NodeId NODE = new NodeId("b");
    private static final Duration LEASE = Duration.ofMillis(3500);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    private CheckedFile<VoterMemoryFile> file() {
        return new CheckedFile<>(folder.resolve("voter"), VoterMemoryFile.parser());
    }

    @Test
    void everythingIsReadAgain() throws IOException {
        VoterMemory memory = VoterMemory.EMPTY
                .revoking(NODE, 4)
                .promising(NODE, new LongPromise(5, MINUTE))
                .in(7, Instant.parse("2030-01-01T00:00:00.123456789Z"));
        Disk.VoterRecord kept = new Disk.VoterRecord(memory, LEASE);

        new VoterFile(folder).write(kept);

        assertThat(new VoterFile(folder).read()).isEqualTo(kept);
    }

    @Test
    void oneLengthForAllIsReadAsThat() throws IOException {
        file().write(VoterMemoryFile.newBuilder()
                .setLongestPromise(Times.toProto(LEASE))
                .build());

        assertThat(new VoterFile(folder).read().longestPromise()).isEqualTo(LEASE);
    }

    /** They know of one length only, and wait for that after a start. */
    @Test
    void versionsBeforeWaitForTheLongestPromise() throws IOException {
        VoterMemory memory = VoterMemory.EMPTY.promising(NODE, new LongPromise(5, MINUTE));
        new VoterFile(folder).write(new Disk.VoterRecord(memory, LEASE));

        assertThat(Times.fromProto(file().read().orElseThrow().getLongestPromise()))
                .isEqualTo(MINUTE);
    }
}
