package io.drover.sim.bench;

import io.drover.model.text.ByteCount;
import io.drover.sim.bench.HypervBenchCluster.Samba;
import io.drover.sim.bench.HypervBenchCluster.Setup;
import io.drover.sim.bench.HypervBenchCluster.Traffic;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Compares three failovers of emulated Hyper-V hosts on a real Samba server: large VMs, small VMs, and large VMs whose
 * agents may not close the dead host's handles. Each has a new cluster and a new server.
 *
 * @param setup with the memory of the large VMs
 * @param hasLeases whether the hosts hold their VMs' files with SMB leases
 */
record SambaFailover(Setup setup, boolean hasLeases, PrintWriter out, RawFile figures) {
    static final long SMALL_MEMORY = 64L << 20;

    /**
     * One column of the comparison.
     *
     * @param closedVms the number of VMs whose handles an agent has closed
     * @param stateBytes the size of all .vmrs files before the power cut
     * @param traffic of the surviving hosts, from the power cut until the trial ends
     */
    record Result(
            HypervFailoverTrial trial, boolean mayCloseHandles, long closedVms, long stateBytes, Traffic traffic) {}

    void measure(Path folder, int runs) throws IOException, InterruptedException {
        out.printf(
                "%d emulated Hyper-V hosts that take %d ms for a call, %d VMs on one of them, on Samba %s leases%n",
                HypervBenchCluster.NODES.size(), setup.delay().toMillis(), setup.vms(), hasLeases ? "with" : "without");
        for (int run = 0; run < runs; run++) {
            out.printf("the host loses its power, run %d%n", run + 1);
            out.flush();
            Result large = failOver(folder.resolve("large" + run), run, setup.memory(), true);
            Result small = failOver(folder.resolve("small" + run), run, SMALL_MEMORY, true);
            Result denied = failOver(folder.resolve("denied" + run), run, setup.memory(), false);
            print(large, small, denied);
        }
    }

    private Result failOver(Path folder, int run, long memory, boolean mayCloseHandles)
            throws IOException, InterruptedException {
        Setup variant = setup.on(new Samba(hasLeases, mayCloseHandles), memory);
        try (HypervBenchCluster cluster = HypervBenchCluster.up(variant, folder)) {
            long stateBytes = cluster.stateBytes();
            Traffic before = cluster.traffic();
            HypervFailoverTrial trial = HypervFailoverTrial.run(variant, cluster);
            Traffic traffic = cluster.traffic().minus(before);
            long closedVms = cluster.vmsWithClosedHandles();
            figures.write(trial.addTo(figures.line("hyperv-samba")
                    .put("run", run)
                    .put("vms", setup.vms())
                    .put("delay_ms", setup.delay().toMillis())
                    .put("memory_bytes", memory)
                    .put("leases", hasLeases)
                    .put("may_close_handles", mayCloseHandles)
                    .put("closed_vms", closedVms)
                    .put("state_bytes", stateBytes)
                    .put("read_bytes", traffic.read())
                    .put("written_bytes", traffic.written())));
            if (mayCloseHandles) {
                trial.requireComplete();
            }
            return new Result(trial, mayCloseHandles, closedVms, stateBytes, traffic);
        }
    }

    void print(Result large, Result small, Result denied) {
        List<Result> all = List.of(large, small, denied);
        row(
                "memory of each VM",
                all,
                each -> ByteCount.text(each.trial().setup().memory()));
        row("right to close handles", all, each -> each.mayCloseHandles() ? "yes" : "no");
        row("VMs with closed handles", all, each -> Long.toString(each.closedVms()));
        row("VMs that run again", all, each -> each.trial().starts().size() + " of " + setup.vms());
        row("power cut to fence", all, each -> seconds(each.trial().proof()));
        rowIfComplete("fence to first VM", all, trial -> seconds(trial.first()));
        rowIfComplete("fence to last VM", all, trial -> seconds(trial.last()));
        rowIfComplete(
                "power cut to last VM", all, trial -> seconds(trial.proof().plus(trial.last())));
        rowIfComplete("lower bound", all, trial -> seconds(trial.bound()));
        rowIfComplete("last VM / lower bound", all, trial -> decimal(trial.ratio()));
        double reference = (double) small.trial().last().toMillis();
        rowIfComplete(
                "last VM / last VM of " + ByteCount.text(SMALL_MEMORY),
                all,
                trial -> decimal(trial.last().toMillis() / reference));
        rowIfComplete("Hyper-V calls for each VM", all, trial -> decimal((double) trial.calls() / setup.vms()));
        row("size of all .vmrs files", all, each -> ByteCount.text(each.stateBytes()));
        row("read from the share", all, each -> ByteCount.text(each.traffic().read()));
        row("written to the share", all, each -> ByteCount.text(each.traffic().written()));
        if (!denied.trial().isComplete()) {
            out.printf(
                    "  the last trial was stopped %d s after the power cut%n",
                    setup.limit().toSeconds());
        }
    }

    private void rowIfComplete(String label, List<Result> results, Function<HypervFailoverTrial, String> cell) {
        row(label, results, each -> each.trial().isComplete() ? cell.apply(each.trial()) : "-");
    }

    private void row(String label, List<Result> results, Function<Result, String> cell) {
        out.printf("  %-30s", label);
        results.forEach(each -> out.printf(" %12s", cell.apply(each)));
        out.println();
    }

    private static String seconds(Duration time) {
        return decimal(time.toMillis() / 1e3) + " s";
    }

    private static String decimal(double number) {
        return String.format(Locale.ROOT, "%.2f", number);
    }
}
