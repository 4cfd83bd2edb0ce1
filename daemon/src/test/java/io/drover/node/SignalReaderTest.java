package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.windows.PictureDraft;
import io.drover.model.settings.IgnoredSignals;
import io.drover.model.settings.Signal;
import io.drover.model.windows.ReadingOrder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.SignalReport;
import io.drover.model.windows.WindowsCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class SignalReaderTest {
    private static final Duration POLL = Duration.ofSeconds(2);
    private static final WindowsCluster CLUSTER =
            new PictureDraft("hv1", "hv2").picture().cluster();

    private final TestLoop loop = new TestLoop();
    private final List<Signal> asked = new ArrayList<>();
    private final Map<Signal, CompletableFuture<SignalReading>> answers = new EnumMap<>(Signal.class);
    private final SignalReader reader = new SignalReader(loop, this::read, () -> {});

    private CompletionStage<SignalReading> read(Signal signal) {
        asked.add(signal);
        return answers.getOrDefault(signal, CompletableFuture.completedFuture(SignalReading.of(signal, List.of())));
    }

    private void poll(Duration time) {
        for (Duration passed = Duration.ZERO; passed.compareTo(time) < 0; passed = passed.plus(POLL)) {
            loop.execute(() -> reader.clusterIs(Optional.of(CLUSTER)));
            loop.pass(POLL);
        }
    }

    private SignalReport report(Signal signal) {
        return reader.reports().stream()
                .filter(each -> each.signal() == signal)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aStorageQueryThatHangsHidesNoWitnessAndBecomesUnknown() {
        poll(POLL);
        answers.put(Signal.STORAGE, new CompletableFuture<>());
        asked.clear();

        poll(Duration.ofMinutes(6));

        assertThat(asked).containsOnlyOnce(Signal.STORAGE).doesNotContain(Signal.POOL);
        assertThat(Collections.frequency(asked, Signal.WITNESS)).isGreaterThanOrEqualTo(10);
        assertThat(report(Signal.STORAGE).reading().trouble()).isEqualTo("its query does not end");
    }

    @Test
    void aReadingKeepsTheOccasionAtWhichItBeganAndIsRepeatedAtOnce() {
        CompletableFuture<SignalReading> slow = new CompletableFuture<>();
        answers.put(Signal.STORAGE, slow);
        poll(POLL);
        loop.execute(() -> reader.orderIs(new ReadingOrder("hv1 reboot 1", IgnoredSignals.NONE, "", List.of())));
        CompletableFuture<SignalReading> next = new CompletableFuture<>();
        answers.put(Signal.STORAGE, next);

        slow.complete(SignalReading.of(Signal.STORAGE, List.of()));
        assertThat(report(Signal.STORAGE).occasion()).isEmpty();

        next.complete(SignalReading.of(Signal.STORAGE, List.of()));
        assertThat(report(Signal.STORAGE).occasion()).isEqualTo("hv1 reboot 1");
    }

    private int readingsOfOwners() {
        return Collections.frequency(asked, Signal.OWNERS);
    }

    @Test
    void ownersAreReadRarelyButAtOnceForAnInquiryOrARoleThatArrives() {
        poll(Duration.ofMinutes(4));
        assertThat(readingsOfOwners()).isEqualTo(1);
        asked.clear();

        loop.execute(() -> reader.orderIs(new ReadingOrder("", IgnoredSignals.NONE, "first", List.of())));
        assertThat(asked).containsExactly(Signal.OWNERS);
        assertThat(report(Signal.OWNERS).inquiry()).contains("first");

        loop.execute(() -> reader.clusterIs(Optional.of(
                CLUSTER.withRoles(List.of(new WindowsCluster.Role("web", "web", "hv1", RoleState.ONLINE))))));
        assertThat(readingsOfOwners()).isEqualTo(2);
    }

    @Test
    void aReadingOfOwnersThatBeganBeforeAnInquiryDoesNotAnswerIt() {
        CompletableFuture<SignalReading> slow = new CompletableFuture<>();
        answers.put(Signal.OWNERS, slow);
        poll(POLL);
        loop.execute(() -> reader.orderIs(new ReadingOrder("", IgnoredSignals.NONE, "first", List.of())));
        answers.put(Signal.OWNERS, new CompletableFuture<>());

        slow.complete(SignalReading.of(Signal.OWNERS, List.of()));

        assertThat(report(Signal.OWNERS).inquiry()).contains("");
        assertThat(readingsOfOwners()).isEqualTo(2);
    }

    @Test
    void ownersThatCouldNotBeReadAreSoonAskedForAgain() {
        answers.put(Signal.OWNERS, CompletableFuture.failedFuture(new IllegalStateException("access denied")));

        poll(Duration.ofSeconds(40));

        assertThat(readingsOfOwners()).isEqualTo(2);
    }

    @Test
    void aFailedQueryIsUnknown() {
        answers.put(Signal.WITNESS, CompletableFuture.failedFuture(new IllegalStateException("access denied")));

        poll(POLL);

        assertThat(report(Signal.WITNESS).reading().trouble()).isEqualTo("access denied");
    }

    @Test
    void anIgnoredSignalIsNeitherReadNorReported() {
        poll(POLL);
        asked.clear();
        loop.execute(() -> reader.orderIs(new ReadingOrder("", IgnoredSignals.parse("pool"), "", List.of())));

        poll(Duration.ofMinutes(2));

        assertThat(asked).contains(Signal.STORAGE).doesNotContain(Signal.POOL);
        assertThat(reader.reports()).extracting(SignalReport::signal).doesNotContain(Signal.POOL);
    }
}
