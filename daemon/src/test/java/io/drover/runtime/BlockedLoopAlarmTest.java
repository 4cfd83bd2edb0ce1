package io.drover.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockedLoopAlarmTest {
    @TempDir
    private Path folder;

    private Duration sinceLastTurn = Duration.ZERO;
    private boolean isEnded;

    private BlockedLoopAlarm watch(Path dataFolder) {
        return new BlockedLoopAlarm(() -> sinceLastTurn, dataFolder, () -> isEnded = true);
    }

    private void block(BlockedLoopAlarm watch, int seconds) {
        for (int second = 0; second <= seconds; second++) {
            sinceLastTurn = Duration.ofSeconds(second);
            watch.poll();
        }
    }

    @Test
    void aLoopThatIsBlockedForAMinuteEndsTheAgentWithAThreadDump() {
        block(watch(folder), 61);

        assertThat(isEnded).isTrue();
        assertThat(folder.resolve("last-hang.txt"))
                .content()
                .contains(getClass().getName());
    }

    @Test
    void neitherSlowTasksNorAStalledHostEndIt() {
        BlockedLoopAlarm watch = watch(folder);

        block(watch, 50);
        block(watch, 50);
        sinceLastTurn = Duration.ofHours(1);
        watch.poll();

        assertThat(isEnded).isFalse();
    }

    @Test
    void anAgentThatCouldNotStartAgainKeepsRunning() {
        block(watch(folder.resolve("missing")), 200);

        assertThat(isEnded).isFalse();
    }
}
