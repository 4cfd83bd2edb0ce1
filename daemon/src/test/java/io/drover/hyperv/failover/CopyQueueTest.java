package io.drover.hyperv.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.model.text.ByteCount;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CopyQueueTest {
    private final AtomicLong now = new AtomicLong();
    private final CopyQueue<String> queue = new CopyQueue<>(now::get);
    private final Semaphore mayFinish = new Semaphore(0);
    private final List<String> events = new CopyOnWriteArrayList<>();

    @Test
    void aCopyReportsItsProgressAndRunsAsLongAsItIsPolled() {
        begin("db");
        for (int i = 0; i < 1000; i++) {
            now.addAndGet(CopyQueue.ABANDONED_AFTER.toNanos());
            assertThatThrownBy(() -> poll("db", Priority.MEDIUM))
                    .hasMessage(ByteCount.text(1024) + " of " + ByteCount.text(2048) + " copied");
        }

        mayFinish.release();

        await().ignoreException(HypervisorException.class).until(() -> poll("db", Priority.MEDIUM), "db"::equals);
        assertThat(events).containsExactly("db began");
    }

    @Test
    void aCopyThatNobodyPollsIsCancelled() {
        begin("db");

        now.addAndGet(CopyQueue.ABANDONED_AFTER.toNanos() + 1);
        mayFinish.release();

        await().untilAsserted(() -> assertThat(events).containsExactly("db began", "db cancelled"));
    }

    @Test
    void copiesRunByPriorityAndDelayNoOtherFailover() {
        begin("db");
        assertThatThrownBy(() -> poll("low", Priority.LOW)).hasMessageContaining("must be copied");
        assertThatThrownBy(() -> poll("high", Priority.HIGH)).hasMessageContaining("must be copied");
        assertThat(queue.run(VmSpec.of(new VmId("web"), 1L << 30), 1, monitor -> "renamed"))
                .isEqualTo("renamed");

        mayFinish.release(3);

        await().untilAsserted(() -> assertThat(events).containsExactly("db began", "high began", "low began"));
    }

    private void begin(String vm) {
        assertThatThrownBy(() -> poll(vm, Priority.MEDIUM))
                .isInstanceOfSatisfying(
                        HypervisorException.class, e -> assertThat(e.kind()).isEqualTo(Kind.COPYING));
        await().until(() -> !events.isEmpty());
    }

    private String poll(String name, Priority priority) {
        VmSpec vm = VmSpecBuilder.builder(VmSpec.of(new VmId(name), 1L << 30))
                .priority(priority)
                .build();
        return queue.run(vm, 1, monitor -> {
            try {
                monitor.progress(1024, 2048);
                events.add(name + " began");
                mayFinish.acquireUninterruptibly();
                monitor.progress(2048, 2048);
                return name;
            } catch (IOException e) {
                if (e instanceof InterruptedIOException) {
                    events.add(name + " cancelled");
                }
                throw ShareFailures.exception(e);
            }
        });
    }
}
