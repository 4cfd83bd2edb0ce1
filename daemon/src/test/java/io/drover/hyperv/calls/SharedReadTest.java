package io.drover.hyperv.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.hypervisor.HypervisorException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SharedReadTest {
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger reads = new AtomicInteger();

    @Test
    void resultIsSharedUntilItIsTooOld() {
        SharedRead<Integer> shared = new SharedRead<>(reads::incrementAndGet, nanos::get);

        assertThat(shared.get()).isOne();
        nanos.set(SharedRead.KEPT.toNanos());
        assertThat(shared.get()).isOne();
        nanos.incrementAndGet();
        assertThat(shared.get()).isEqualTo(2);
    }

    @Test
    void failureAffectsOnlyOneCaller() {
        SharedRead<String> shared = new SharedRead<>(
                () -> {
                    if (reads.incrementAndGet() == 1) {
                        throw new HypervisorException(HypervisorException.Kind.FAILED, "no answer", "");
                    }
                    return "answer";
                },
                nanos::get);

        assertThatThrownBy(shared::get).isInstanceOf(HypervisorException.class);
        assertThat(shared.get()).isEqualTo("answer");
    }
}
