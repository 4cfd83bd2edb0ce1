package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.DiskSpec;
import io.drover.model.ShareReach;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ShareChecksTest {
    private final TestLoop loop = new TestLoop();
    private final Set<String> missing = new HashSet<>();
    private final Set<String> hanging = new HashSet<>();
    private final List<String> asked = new ArrayList<>();
    private final ShareChecks checks = new ShareChecks(loop, new EmptyHost(0) {
        @Override
        public CompletionStage<List<DiskSpec>> unreachable(List<DiskSpec> disks) {
            String path = disks.get(0).path();
            asked.add(path);
            return hanging.contains(path)
                    ? new CompletableFuture<>()
                    : CompletableFuture.completedStage(missing.contains(path) ? disks : List.of());
        }
    });

    private ShareReach.State after(int seconds, String share) {
        for (int second = 0; second < seconds; second++) {
            checks.check(Map.of("/a", List.of("/a/1", "/a/2"), "/b", List.of("/b/1")));
            loop.pass(Duration.ofSeconds(1));
        }
        return checks.latest().get(share).state();
    }

    @Test
    void aShareIsMissingWhenAllItsDisksAreTwice() {
        missing.add("/a/1");
        assertThat(after(20, "/a")).isEqualTo(ShareReach.State.REACHED);

        missing.add("/a/2");
        assertThat(after(5, "/a")).isEqualTo(ShareReach.State.UNKNOWN);
        assertThat(after(5, "/a")).isEqualTo(ShareReach.State.MISSING);
    }

    @Test
    void aHungShareTakesOneThreadAndHoldsUpNoOther() {
        hanging.add("/a/1");

        assertThat(after(60, "/a")).isEqualTo(ShareReach.State.HUNG);
        assertThat(after(0, "/b")).isEqualTo(ShareReach.State.REACHED);
        assertThat(asked).containsOnlyOnce("/a/1");
    }
}
