package io.drover.sim.bench;

import io.drover.model.text.ByteCount;
import io.drover.sim.bench.HypervBenchCluster.Samba;
import io.drover.sim.bench.HypervBenchCluster.Setup;
import io.drover.sim.bench.HypervBenchCluster.Traffic;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Compares failovers of emulated Hyper-V hosts on a real Samba server. Each has a new cluster and a new server.
 *
 * @param setup the failover that the others are compared with
 * @param hasLeases whether the hosts hold their VMs' files with SMB leases
 */
record SambaFailover(Setup setup, boolean hasLeases, PrintWriter out, RawFile figures) {
    static final long SMALL_MEMORY = 64L << 20;

    /** What a further failover does differently. */
    enum Variant {
        /** There is no further one. */
        NONE,
        /** The VMs have little memory. */
        SMALL,
        /** The agents may not close the dead host's handles. */
        DENIED
    }

    /** One column of the comparison, which gains a result with each run. */
    record Column(String build, Setup setup, List<Result> results) {
        boolean mayCloseHandles() {
            return setup.samba().orElseThrow().mayCloseHandles();
        }

        boolean isComplete() {
            return results.stream().allMatch(each -> each.trial().isComplete());
        }

        double median(ToDoubleFunction<Result> figure) {
            Sample sample = new Sample();
            results.stream().mapToDouble(figure).forEach(sample::add);
            return sample.median();
        }
    }

    /**
     * One failover.
     *
     * @param closedVms the number of VMs whose handles an agent has closed
     * @param stateBytes the size of all .vmrs files before the power cut
     * @param traffic of the surviving hosts, from the power cut until the trial ends
     */
    record Result(HypervFailoverTrial trial, long closedVms, long stateBytes, Traffic traffic) {}

    /** The columns take turns, so that a change of the machine's speed affects them alike. */
    void measure(Path folder, int runs, Set<Variant> variants, Optional<Path> baseline)
            throws IOException, InterruptedException {
        out.printf(
                "%d emulated Hyper-V hosts that take %d ms for a call, %d VMs on one of them, on Samba %s leases%n",
                HypervBenchCluster.NODES.size(), setup.delay().toMillis(), setup.vms(), hasLeases ? "with" : "without");
        out.flush();
        List<Column> columns = new ArrayList<>();
        columns.add(column("this", setup.program(), setup.memory(), true));
        if (variants.contains(Variant.SMALL)) {
            columns.add(column("this", setup.program(), SMALL_MEMORY, true));
        }
        if (variants.contains(Variant.DENIED)) {
            columns.add(column("this", setup.program(), setup.memory(), false));
        }
        baseline.ifPresent(program -> columns.add(column("baseline", program, setup.memory(), true)));
        for (int run = 0; run < runs; run++) {
            for (int i = 0; i < columns.size(); i++) {
                Column column = columns.get(i);
                column.results().add(failOver(folder.resolve("run" + run + "-" + i), run, column));
            }
        }
        out.println("the host loses its power" + (runs == 1 ? "" : ", median of " + runs + " runs"));
        print(columns);
    }

    private Column column(String build, Path program, long memory, boolean mayCloseHandles) {
        Optional<Samba> server = Optional.of(new Samba(hasLeases, mayCloseHandles));
        return new Column(
                build,
                new Setup(program, setup.vms(), memory, setup.delay(), setup.toleratedInterruption(), server),
                new ArrayList<>());
    }

    private Result failOver(Path folder, int run, Column column) throws IOException, InterruptedException {
        try (HypervBenchCluster cluster = HypervBenchCluster.up(column.setup(), folder)) {
            long stateBytes = cluster.stateBytes();
            Traffic before = cluster.traffic();
            HypervFailoverTrial trial = HypervFailoverTrial.run(column.setup(), cluster);
            Traffic traffic = cluster.traffic().minus(before);
            long closedVms = cluster.vmsWithClosedHandles();
            figures.write(trial.addTo(figures.line("hyperv-samba")
                    .put("build", column.build())
                    .put("run", run)
                    .put("vms", setup.vms())
                    .put("delay_ms", setup.delay().toMillis())
                    .put("memory_bytes", column.setup().memory())
                    .put("leases", hasLeases)
                    .put("may_close_handles", column.mayCloseHandles())
                    .put("closed_vms", closedVms)
                    .put("state_bytes", stateBytes)
                    .put("read_bytes", traffic.read())
                    .put("written_bytes", traffic.written())));
            if (column.mayCloseHandles()) {
                trial.requireComplete();
            }
            return new Result(trial, closedVms, stateBytes, traffic);
        }
    }

    void print(List<Column> all) {
        row("build", all, Column::build);
        row("memory of each VM", all, each -> ByteCount.text(each.setup().memory()));
        row("right to close handles", all, each -> each.mayCloseHandles() ? "yes" : "no");
        row("VMs with closed handles", all, each -> Long.toString((long) each.median(Result::closedVms)));
        row(
                "VMs that run again",
                all,
                each -> (long) each.median(run -> run.trial().starts().size()) + " of " + setup.vms());
        row(
                "power cut to fence",
                all,
                each -> seconds(each.median(run -> (double) run.trial().proof().toMillis())));
        timeRow("fence to first VM", all, HypervFailoverTrial::first);
        timeRow("fence to last VM", all, HypervFailoverTrial::last);
        timeRow("power cut to last VM", all, trial -> trial.proof().plus(trial.last()));
        timeRow("lower bound", all, HypervFailoverTrial::bound);
        rowIfComplete("last VM / lower bound", all, HypervFailoverTrial::ratio, SambaFailover::decimal);
        rowIfComplete(
                "Hyper-V calls for each VM",
                all,
                trial -> (double) trial.calls() / setup.vms(),
                SambaFailover::decimal);
        sizeRow("size of all .vmrs files", all, Result::stateBytes);
        sizeRow("read from the share", all, run -> (double) run.traffic().read());
        sizeRow("written to the share", all, run -> (double) run.traffic().written());
        if (!all.stream().allMatch(Column::isComplete)) {
            out.printf(
                    "  an incomplete trial was stopped %d s after the power cut%n",
                    setup.limit().toSeconds());
        }
    }

    private void sizeRow(String label, List<Column> columns, ToDoubleFunction<Result> bytes) {
        row(label, columns, each -> ByteCount.text((long) each.median(bytes)));
    }

    private void timeRow(String label, List<Column> columns, Function<HypervFailoverTrial, Duration> time) {
        rowIfComplete(label, columns, trial -> (double) time.apply(trial).toMillis(), SambaFailover::seconds);
    }

    private void rowIfComplete(
            String label,
            List<Column> columns,
            ToDoubleFunction<HypervFailoverTrial> figure,
            DoubleFunction<String> text) {
        row(
                label,
                columns,
                each -> each.isComplete() ? text.apply(each.median(run -> figure.applyAsDouble(run.trial()))) : "-");
    }

    private void row(String label, List<Column> columns, Function<Column, String> cell) {
        out.printf("  %-30s", label);
        columns.forEach(each -> out.printf(" %12s", cell.apply(each)));
        out.println();
    }

    private static String seconds(double millis) {
        return decimal(millis / 1e3) + " s";
    }

    private static String decimal(double number) {
        return String.format(Locale.ROOT, "%.2f", number);
    }
}
