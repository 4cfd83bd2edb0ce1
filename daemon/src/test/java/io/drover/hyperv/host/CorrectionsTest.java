package io.drover.hyperv.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hyperv.guests.AutomaticAction;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostFinding;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class CorrectionsTest {
    @Test
    void changesThatOutlastACheckAreNotBegunAgainAndWarnOnceTheyMakeNoProgress() {
        Corrections corrections = new Corrections();
        CompletableFuture<List<HostFinding>> end = new CompletableFuture<>();
        AtomicInteger begun = new AtomicInteger();
        Supplier<List<HostFinding>> changes = () -> {
            begun.incrementAndGet();
            return end.join();
        };

        List<HostFinding> first = corrections.of(AutomaticAction.START, 500, changes);
        List<HostFinding> second = corrections.of(AutomaticAction.START, 500, changes);
        end.complete(List.of());

        assertThat(first).extracting(HostFinding::level).containsExactly(HealthLevel.HEALTHY);
        assertThat(second).extracting(HostFinding::level).containsExactly(HealthLevel.WARNING);
        assertThat(begun).hasValue(1);
    }
}
