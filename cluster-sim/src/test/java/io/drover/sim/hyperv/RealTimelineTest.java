package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.sim.hyperv.host.RealTimeline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The hosts' time passes, however many callers want the site lock. */
class RealTimelineTest {
    private final Object lock = new Object();
    private final List<String> happened = new CopyOnWriteArrayList<>();

    @AutoClose
    private final RealTimeline timeline = new RealTimeline(lock, 1);

    @Test
    void callerWhoGetsTheLockFirstFindsTheDueEventsDone() {
        synchronized (lock) {
            timeline.after(Duration.ofHours(1), () -> happened.add("not due"));
            timeline.after(Duration.ofMillis(5), () -> happened.add("first"));
            timeline.after(Duration.ofMillis(5), () -> happened.add("second"));
            Instant due = timeline.instant().plusMillis(5);
            await().until(() -> timeline.instant().isAfter(due));

            assertThat(timeline.inTurn(() -> List.copyOf(happened))).containsExactly("first", "second");
        }
    }

    @Test
    void eventsRunWithoutCallersAndAfterOneThatFailed() {
        timeline.after(Duration.ZERO, () -> {
            throw new IllegalStateException("this event fails on purpose");
        });
        timeline.after(Duration.ofMillis(5), () -> happened.add("later"));

        await().untilAsserted(() -> assertThat(happened).containsExactly("later"));
    }
}
