package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.report.StorageFacts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StorageInspectionsTest {
    private static final StorageFacts FACTS = new StorageFacts(Map.of(), Map.of("GUID", 1L));

    private final TestLoop loop = new TestLoop();
    private final List<CompletableFuture<StorageFacts>> calls = new ArrayList<>();
    private final StorageInspections inspections = new StorageInspections(loop, shares -> {
        calls.add(new CompletableFuture<>());
        return calls.getLast();
    });

    @BeforeEach
    void inspectOnce() {
        inspections.refresh(Set.of("one"));
        calls.get(0).complete(FACTS);
        loop.pass(Duration.ofSeconds(1));
        assertThat(inspections.latest()).isEqualTo(FACTS);
    }

    @Test
    void onlyANewShareIsInspectedAtOnce() {
        inspections.refresh(Set.of("one"));
        assertThat(calls).hasSize(1);
        inspections.refresh(Set.of("one", "two"));
        assertThat(calls).hasSize(2);
    }

    @Test
    void anInspectionThatHangsIsNotRepeatedAndTheFactsExpire() {
        for (int minute = 0; minute < 3; minute++) {
            loop.pass(Duration.ofMinutes(1));
            inspections.refresh(Set.of("one"));
        }

        assertThat(calls).hasSize(2);
        assertThat(inspections.latest()).isEqualTo(StorageFacts.UNKNOWN);
    }

    @Test
    void aFailedInspectionWithdrawsTheFacts() {
        inspections.refresh(Set.of("two"));
        calls.get(1).completeExceptionally(new IOException("no answer"));
        loop.pass(Duration.ofSeconds(1));

        assertThat(inspections.latest()).isEqualTo(StorageFacts.UNKNOWN);
    }
}
