package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedAnswerTest {
    @Test
    void callersThatArriveDuringOneBuildShareTheNext() throws InterruptedException {
        BlockingQueue<CompletableFuture<String>> builds = new LinkedBlockingQueue<>();
        SharedAnswer<String> shared = new SharedAnswer<>(() -> {
            CompletableFuture<String> build = new CompletableFuture<>();
            builds.add(build);
            return build;
        });
        CompletableFuture<String> first = shared.get().toCompletableFuture();
        CompletableFuture<String> running = builds.take();
        shared.get().toCompletableFuture().complete("impatient");
        List<CompletableFuture<String>> later = Stream.generate(
                        () -> shared.get().toCompletableFuture())
                .limit(1_000)
                .toList();

        running.complete("old");
        builds.take().complete("new");

        assertThat(first.join()).isEqualTo("old");
        assertThat(later.stream().map(CompletableFuture::join)).containsOnly("new");
        assertThat(builds).isEmpty();
    }
}
