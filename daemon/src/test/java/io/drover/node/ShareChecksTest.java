package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.report.DiskAccess;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.ShareReach;
import io.drover.model.vm.DiskSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShareChecksTest {
    private final TestLoop loop = new TestLoop();
    private final Map<String, DiskAccess> answers = new HashMap<>();
    private final Map<String, CompletableFuture<DiskAccess>> pending = new HashMap<>();
    private final List<String> asked = new ArrayList<>();
    private final ShareChecks checks = new ShareChecks(loop, new EmptyHost(0) {
        @Override
        public CompletionStage<DiskAccess> access(DiskSpec disk) {
            asked.add(disk.path());
            return pending.getOrDefault(
                    disk.path(), CompletableFuture.completedFuture(answers.getOrDefault(disk.path(), DiskAccess.READ)));
        }
    });

    private HostAbilities after(int seconds) {
        for (int second = 0; second < seconds; second++) {
            checks.check(Map.of("/a", List.of("/a/1", "/a/2"), "/b", List.of("/b/1")), List.of("/b/1"));
            loop.pass(Duration.ofSeconds(1));
            var _ = checks.addTo(HostAbilities.UNKNOWN);
        }
        return checks.addTo(HostAbilities.UNKNOWN);
    }

    private ShareReach.State after(int seconds, String share) {
        return after(seconds).reach(share).state();
    }

    @ParameterizedTest
    @CsvSource({"MISSING, MISSING", "HUNG, HUNG", "DENIED, DENIED", "UNKNOWN, UNKNOWN", "IN_USE, REACHED"})
    void aShareIsJudgedWhenAllItsDisksHaveFailedTwice(DiskAccess second, ShareReach.State verdict) {
        answers.put("/a/1", DiskAccess.MISSING);
        assertThat(after(20, "/a")).isEqualTo(ShareReach.State.REACHED);

        answers.put("/a/2", second);
        assertThat(after(5, "/a")).isEqualTo(ShareReach.State.REACHED);
        assertThat(after(5, "/a")).isEqualTo(verdict);
    }

    @Test
    void aSampleIsOpenedOnlyOnceTheCoordinatorAsksForIt() {
        CompletableFuture<DiskAccess> opening = new CompletableFuture<>();
        ShareChecks routine = new ShareChecks(loop, new EmptyHost(0) {
            @Override
            public CompletionStage<DiskAccess> access(DiskSpec disk) {
                asked.add(disk.path());
                return opening;
            }

            @Override
            public CompletionStage<DiskAccess> reach(DiskSpec disk) {
                return CompletableFuture.completedStage(DiskAccess.READ);
            }
        });
        Map<String, List<String>> samples = Map.of("/a", List.of("/a/1"));
        routine.check(samples, List.of());
        loop.pass(Duration.ofSeconds(1));
        assertThat(asked).isEmpty();

        routine.check(samples, List.of("/a/1"));
        assertThat(routine.addTo(HostAbilities.UNKNOWN).access("/a/1")).isEqualTo(DiskAccess.UNKNOWN);
        opening.complete(DiskAccess.IN_USE);
        loop.pass(Duration.ofSeconds(1));
        assertThat(routine.addTo(HostAbilities.UNKNOWN).access("/a/1")).isEqualTo(DiskAccess.IN_USE);
    }

    @Test
    void aLookThatFailsReachesNothing() {
        pending.put("/b/1", CompletableFuture.failedFuture(new IllegalStateException("no session")));

        assertThat(after(20, "/b")).isEqualTo(ShareReach.State.UNKNOWN);
        assertThat(after(0).access("/b/1")).isEqualTo(DiskAccess.UNKNOWN);
    }

    @Test
    void aHungDiskTakesOneThreadAndDoesNotCondemnItsShare() {
        pending.put("/a/1", new CompletableFuture<>());
        assertThat(after(60, "/a")).isEqualTo(ShareReach.State.REACHED);
        assertThat(after(0).access("/a/1")).isEqualTo(DiskAccess.HUNG);

        pending.put("/a/2", new CompletableFuture<>());
        assertThat(after(25, "/a")).isEqualTo(ShareReach.State.HUNG);
        assertThat(after(0, "/b")).isEqualTo(ShareReach.State.REACHED);
        assertThat(asked).containsOnlyOnce("/a/1");
    }

    @Test
    void aSlowAnswerLeavesTheShareReachedButProvesNothingMeanwhile() {
        assertThat(after(5).access("/b/1")).isEqualTo(DiskAccess.READ);
        pending.put("/b/1", new CompletableFuture<>());

        assertThat(after(14, "/b")).isEqualTo(ShareReach.State.REACHED);
        assertThat(after(0).access("/b/1")).isEqualTo(DiskAccess.UNKNOWN);
    }

    @Test
    void anAnswerFromBeforeAFreezeProvesNothing() {
        assertThat(after(5).access("/b/1")).isEqualTo(DiskAccess.READ);

        loop.pass(Duration.ofSeconds(20));

        assertThat(after(0).access("/b/1")).isEqualTo(DiskAccess.UNKNOWN);
    }
}
