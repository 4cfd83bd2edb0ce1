package io.drover.hyperv.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.hypervisor.HypervisorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** One look serves everybody who asked before it began. */
class SharedPollTest {
    private static final int MANY = 20;

    private final AtomicInteger looks = new AtomicInteger();

    @Test
    void callersDuringAPollShareTheNextOne() throws Exception {
        CountDownLatch isUnderWay = new CountDownLatch(1);
        CountDownLatch mayEnd = new CountDownLatch(1);
        SharedPoll shared = new SharedPoll(() -> {
            looks.incrementAndGet();
            isUnderWay.countDown();
            awaited(mayEnd);
            return Map.of();
        });
        ExecutorService threads = Executors.newFixedThreadPool(MANY + 1);
        try {
            List<Future<?>> asked = new ArrayList<>();
            asked.add(threads.submit(shared::now));
            awaited(isUnderWay);
            List<Thread> waiting = new ArrayList<>();
            CountDownLatch begun = new CountDownLatch(MANY);
            for (int i = 0; i < MANY; i++) {
                asked.add(threads.submit(() -> {
                    synchronized (waiting) {
                        waiting.add(Thread.currentThread());
                    }
                    begun.countDown();
                    return shared.now();
                }));
            }
            awaited(begun);
            while (!waiting.stream().allMatch(each -> each.getState() == Thread.State.WAITING)) {
                Thread.onSpinWait();
            }
            mayEnd.countDown();
            for (Future<?> each : asked) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }

        assertThat(looks).hasValue(2);
    }

    @Test
    void aLookThatFailedIsNoEmptyHost() {
        SharedPoll shared = new SharedPoll(() -> {
            if (looks.incrementAndGet() == 1) {
                throw new HypervisorException(HypervisorException.Kind.FAILED, "no answer", "try again");
            }
            return Map.of();
        });

        assertThatThrownBy(shared::now).hasMessage("no answer");
        assertThat(shared.now()).isEmpty();
    }

    private static void awaited(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
