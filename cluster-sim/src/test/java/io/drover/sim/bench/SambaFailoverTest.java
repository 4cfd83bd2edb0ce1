package io.drover.sim.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.VmPriority;
import io.drover.sim.bench.HypervBenchCluster.Setup;
import io.drover.sim.bench.HypervBenchCluster.Traffic;
import io.drover.sim.bench.SambaFailover.Result;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SambaFailoverTest {
    private static final long LARGE = 16L << 30;

    /** Two VMs share one slot. Each needs five changes of 100 ms and 2 s of jobs, so the lower bound is 5 s. */
    private static Result result(long memory, boolean mayCloseHandles, int... startSeconds) {
        Setup setup = new Setup(Path.of("drover"), 2, memory, Duration.ofMillis(100), Duration.ZERO, Optional.empty());
        List<HypervFailoverTrial.Start> starts = IntStream.of(startSeconds)
                .mapToObj(after -> new HypervFailoverTrial.Start(
                        "vm" + after, VmPriority.VM_PRIORITY_MEDIUM, "node2", Duration.ofSeconds(after)))
                .toList();
        HypervFailoverTrial trial =
                new HypervFailoverTrial(setup, Duration.ofSeconds(13), starts, 80, 10, Duration.ofSeconds(4), 1);
        return new Result(trial, mayCloseHandles, 0, 2 * memory, new Traffic(2 << 20, 1 << 20));
    }

    @Test
    void tableComparesTheTrialsAndGivesNoTimesForAnIncompleteOne() throws IOException {
        Result large = result(LARGE, true, 4, 9);
        StringWriter text = new StringWriter();

        try (RawFile none = new RawFile(Optional.empty(), "failover")) {
            new SambaFailover(large.trial().setup(), false, new PrintWriter(text), none)
                    .print(large, result(SambaFailover.SMALL_MEMORY, true, 3, 6), result(LARGE, false, 50));
        }

        assertThat(text.toString().lines().map(line -> line.strip().replaceAll(" {2,}", "|")))
                .contains(
                        "memory of each VM|16 GiB|64 MiB|16 GiB",
                        "VMs that run again|2 of 2|2 of 2|1 of 2",
                        "fence to first VM|4.00 s|3.00 s|-",
                        "power cut to last VM|22.00 s|19.00 s|-",
                        "last VM / lower bound|1.80|1.20|-",
                        "last VM / last VM of 64 MiB|1.50|1.00|-",
                        "the last trial was stopped 126 s after the power cut");
    }
}
