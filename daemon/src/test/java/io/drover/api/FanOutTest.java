package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FanOutTest {
    @Test
    void onlyAFewNodesAreAskedAtATimeAndASilentOneHoldsUpNoOther() {
        List<CompletableFuture<String>> calls = new ArrayList<>();
        CompletionStage<List<String>> silent = FanOut.ask(
                IntStream.range(0, 1_000)
                        .mapToObj(number -> new NodeId("node" + number))
                        .toList(),
                node -> {
                    CompletableFuture<String> call = new CompletableFuture<>();
                    calls.add(call);
                    return call;
                });

        for (int number = 1; number < 1_000; number++) {
            assertThat(calls.size() - number).isLessThan(FanOut.AT_ONCE);
            calls.get(number).complete("answer");
        }
        calls.get(0).completeExceptionally(new IllegalStateException("silent"));

        assertThat(silent).isCompletedWithValue(List.of("node0"));
    }
}
