package io.drover.sim.bench;

import io.drover.proto.v1.OperationStep;
import io.drover.shell.Sizes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the overhead Drover adds to a live migration. */
@Command(
        name = "migration",
        description = "Live migrations by Drover and, in turn with them, of the same guest by bare QMP: what each takes"
                + " beyond the copy itself, and for how long the guest stands still.",
        mixinStandardHelpOptions = true)
final class MigrationBench extends Bench {
    @Option(names = "--runs", defaultValue = "20", description = "Migrations of each kind. Default: 20.")
    private int runs;

    @Option(
            names = "--warm-up",
            defaultValue = "3",
            description = "Runs of each kind before these, written to the raw figures only. Default: 3.")
    private int warmUp;

    @Option(
            names = "--memory",
            defaultValue = "256MiB",
            converter = Sizes.class,
            description = "Memory of the guest. Default: 256MiB.")
    private long memory;

    @Option(
            names = "--touched",
            defaultValue = "16MiB",
            converter = Sizes.class,
            description = "How much of it the guest fills and writes in. Default: 16MiB.")
    private long touched;

    @Option(
            names = "--bandwidth",
            converter = Sizes.class,
            description = "Bytes a second that a migration may use, such as 119MiB for 1 Gbit/s. Default: no limit.")
    private long bandwidth;

    @Option(
            names = "--tls",
            description = "Let the cluster and bare QMP use mutual TLS, and compare both with the same without it.")
    private boolean tls;

    private final Sample plainWall = new Sample();
    private final Sample plainBareWall = new Sample();
    private final Sample wall = new Sample();
    private final Sample overhead = new Sample();
    private final Sample copy = new Sample();
    private final Sample blackout = new Sample();
    private final Sample gap = new Sample();
    private final Sample bareWall = new Sample();
    private final Sample bareOverhead = new Sample();
    private final Sample bareCopy = new Sample();
    private final Sample bareDowntime = new Sample();
    private final Sample bareGap = new Sample();

    @Override
    void measure(Path folder, RawFile figures) throws IOException, InterruptedException {
        require(runs > 0, "--runs", runs, "> 0");
        require(warmUp >= 0, "--warm-up", warmUp, ">= 0");
        GuestPlan plan = new GuestPlan(memory, touched);
        try (ClusteredGuest guest = ClusteredGuest.start(program(), folder, plan, tls, bandwidth);
                ClusteredGuest plain =
                        tls ? ClusteredGuest.start(program(), folder.resolve("plain"), plan, false, bandwidth) : null;
                BareGuest bare = BareGuest.start(plan, folder.resolve("bare"));
                BareGuest plainBare = tls ? BareGuest.start(plan, folder.resolve("plain-bare")) : null) {
            BareGuest.Terms terms = new BareGuest.Terms(
                    guest.downtimeLimit(), bandwidth, Optional.of(guest.keys()).filter(any -> tls));
            // Drover goes first, because it writes QEMU's keys.
            List<Turn> turns = new ArrayList<>();
            turns.add(run -> byDrover(run, guest, figures));
            turns.add(run -> byHand(run, folder.resolve("bare"), bare, terms, figures));
            if (plain != null && plainBare != null) {
                BareGuest.Terms open = new BareGuest.Terms(terms.downtimeLimit(), bandwidth, Optional.empty());
                turns.add(run -> withoutTls("plain", run, plain.move().result().wall(), plainWall, figures));
                turns.add(run ->
                        withoutTls("plain-bare", run, plainBare.migrate(open).wall(), plainBareWall, figures));
            }
            for (int run = -warmUp; run < runs; run++) {
                for (Turn turn : turns) {
                    turn.take(run);
                }
                // The order must favour none of them.
                Collections.reverse(turns);
            }
        }
        print();
    }

    /** One migration. Runs below 0 warm up. */
    private interface Turn {
        void take(int run) throws IOException, InterruptedException;
    }

    private static void withoutTls(String kind, int run, double took, Sample walls, RawFile figures)
            throws IOException {
        if (run >= 0) {
            walls.add(took);
        }
        figures.write(figures.line(kind).put("run", run).put("wall_ms", took));
    }

    private void byDrover(int run, ClusteredGuest guest, RawFile figures) throws IOException, InterruptedException {
        ObservedMove.Seen<ClusteredGuest.Moved> seen = guest.move();
        OperationStep step = seen.result().step();
        double total = millis(step.getHypervisorTime());
        double black = millis(step.getBlackout());
        if (run >= 0) {
            wall.add(seen.result().wall());
            copy.add(total);
            overhead.add(seen.result().wall() - total);
            blackout.add(black);
            gap.add(seen.gapMillis());
        }
        figures.write(figures.line("drover")
                .put("run", run)
                .put("target", seen.result().target())
                .put("wall_ms", seen.result().wall())
                .put("accepted_ms", seen.result().accepted())
                .put("total_ms", total)
                .put("overhead_ms", seen.result().wall() - total)
                .put("blackout_ms", black)
                .put("gap_ms", seen.gapMillis())
                .put("attempts", step.getAttempts()));
    }

    static double millis(com.google.protobuf.Duration duration) {
        return duration.getSeconds() * 1e3 + duration.getNanos() / 1e6;
    }

    private void byHand(int run, Path folder, BareGuest bare, BareGuest.Terms terms, RawFile figures)
            throws IOException, InterruptedException {
        ObservedMove.Seen<BareGuest.Figures> seen = ObservedMove.during(folder, "bare", () -> bare.migrate(terms));
        BareGuest.Figures moved = seen.result();
        if (run >= 0) {
            bareWall.add(moved.wall());
            bareCopy.add(moved.total());
            bareOverhead.add(moved.wall() - moved.total());
            bareDowntime.add(moved.downtime());
            bareGap.add(seen.gapMillis());
        }
        figures.write(figures.line("bare")
                .put("run", run)
                .put("wall_ms", moved.wall())
                .put("prepare_ms", moved.prepare())
                .put("total_ms", moved.total())
                .put("overhead_ms", moved.wall() - moved.total())
                .put("downtime_ms", moved.downtime())
                .put("gap_ms", seen.gapMillis()));
    }

    private void print() {
        out().printf(
                        "%-22s %10s %10s %10s %10s %8s %12s%n",
                        "ms", "DROVER P50", "P90", "BARE P50", "P90", "RATIO", "DIFFERENCE");
        row("wall", wall, bareWall);
        row("copy (QEMU's own)", copy, bareCopy);
        row("overhead", overhead, bareOverhead);
        row("blackout reported", blackout, bareDowntime);
        row("gap seen by the guest", gap, bareGap);
        if (tls) {
            row("wall without TLS", plainWall, plainBareWall);
            out().printf(
                            "TLS adds %.1f ms to bare QEMU, and %.1f ms to Drover%n",
                            bareWall.median() - plainBareWall.median(), wall.median() - plainWall.median());
            out().printf(
                            "wall without TLS: %.1f ms; TLS costs %.1f %%%n",
                            plainWall.median(), 100 * (wall.median() / plainWall.median() - 1));
        }
    }

    private void row(String what, Sample drover, Sample bare) {
        out().printf(
                        "%-22s %10.1f %10.1f %10.1f %10.1f %8.2f %12.1f%n",
                        what,
                        drover.median(),
                        drover.percentile(0.9),
                        bare.median(),
                        bare.percentile(0.9),
                        drover.median() / Math.max(0.001, bare.median()),
                        drover.median() - bare.median());
    }
}
