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
    private static Result result(int... startSeconds) {
        List<HypervFailoverTrial.Start> starts = IntStream.of(startSeconds)
                .mapToObj(after -> new HypervFailoverTrial.Start(
                        "vm" + after, VmPriority.VM_PRIORITY_MEDIUM, "node2", Duration.ofSeconds(after)))
                .toList();
        HypervFailoverTrial trial =
                new HypervFailoverTrial(setup(true), Duration.ofSeconds(13), starts, 80, 10, Duration.ofSeconds(4), 1);
        return new Result(trial, 0, 2 * LARGE, new Traffic(2 << 20, 1 << 20));
    }

    private static Setup setup(boolean mayCloseHandles) {
        return new Setup(
                Path.of("drover"),
                2,
                LARGE,
                Duration.ofMillis(100),
                Duration.ZERO,
                Optional.of(new HypervBenchCluster.Samba(false, mayCloseHandles)));
    }

    @Test
    void tableHasTheMediansAndNoTimesForAnIncompleteTrial() throws IOException {
        StringWriter text = new StringWriter();
        try (RawFile none = new RawFile(Optional.empty(), "failover")) {
            new SambaFailover(setup(true), false, new PrintWriter(text), none)
                    .print(List.of(
                            new SambaFailover.Column(
                                    "this", setup(true), List.of(result(4, 5), result(3, 20), result(2, 6))),
                            new SambaFailover.Column("this", setup(false), List.of(result(50))),
                            new SambaFailover.Column("baseline", setup(true), List.of(result(4, 9)))));
        }

        assertThat(text.toString().lines().map(line -> line.strip().replaceAll(" {2,}", "|")))
                .contains(
                        "build|this|this|baseline",
                        "right to close handles|yes|no|yes",
                        "VMs that run again|2 of 2|1 of 2|2 of 2",
                        "fence to first VM|3.00 s|-|4.00 s",
                        "power cut to last VM|19.00 s|-|22.00 s",
                        "last VM / lower bound|1.20|-|1.80",
                        "an incomplete trial was stopped 126 s after the power cut");
    }
}
