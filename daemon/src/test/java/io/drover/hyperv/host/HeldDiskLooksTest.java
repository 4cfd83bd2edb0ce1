package io.drover.hyperv.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.DiskAccess;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HeldDiskLooksTest {
    private boolean isSeen = true;
    private long now;
    private final HeldDiskLooks looks = new HeldDiskLooks(path -> isSeen, () -> now);

    @Test
    void hypervIsAskedAboutAHeldDiskOnceAMinute() {
        assertThat(looks.access("a", () -> DiskAccess.IN_USE)).isEqualTo(DiskAccess.IN_USE);
        assertThat(looks.access("a", () -> DiskAccess.READ)).isEqualTo(DiskAccess.IN_USE);

        now = Duration.ofMinutes(1).toNanos();

        assertThat(looks.access("a", () -> DiskAccess.READ)).isEqualTo(DiskAccess.READ);
        assertThat(looks.access("a", () -> DiskAccess.DENIED)).isEqualTo(DiskAccess.DENIED);
    }

    @Test
    void itIsAskedAtOnceWhenTheAgentNoLongerSeesTheFile() {
        var unused = looks.access("a", () -> DiskAccess.IN_USE);
        isSeen = false;

        assertThat(looks.access("a", () -> DiskAccess.MISSING)).isEqualTo(DiskAccess.MISSING);
    }
}
