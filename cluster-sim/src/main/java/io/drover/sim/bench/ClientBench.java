package io.drover.sim.bench;

import io.drover.platform.messages.Times;
import io.drover.shell.Durations;
import io.drover.sim.client.DatabaseClient;
import io.drover.sim.lab.DatabaseLab;
import io.drover.sim.lab.LabSetup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what a move costs the client of a database. */
@Command(
        name = "client",
        description =
                "Moves a Linux guest by Drover and, in turn, the same machine by bare QMP, while a client writes to"
                        + " its database: the client's longest silence around each move. Needs root.",
        mixinStandardHelpOptions = true)
final class ClientBench extends Bench {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** The client runs for this long before and after a move. An emulated guest is slow for a while after each. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    @Option(names = "--runs", defaultValue = "30", description = "Moves of each kind. Default: 30.")
    private int runs;

    @Option(
            names = "--warm-up",
            defaultValue = "6",
            description = "Runs of each kind before these, written to the raw figures only. Default: 6.")
    private int warmUp;

    @Option(
            names = "--pace",
            defaultValue = "5ms",
            converter = Durations.class,
            description =
                    "The time from one request to the next. With a longer one, the client is mostly idle when the guest stops. Default: 5ms.")
    private Duration pace = DatabaseClient.PACE;

    /** One way to move a guest, and its figures in milliseconds. */
    private record Mover(
            String name, InetSocketAddress database, Move move, Sample silence, Sample quiet, Sample blackout) {
        Mover(String name, InetSocketAddress database, Move move) {
            this(name, database, move, new Sample(), new Sample(), new Sample());
        }
    }

    /** One move, which returns its blackout in milliseconds. */
    private interface Move {
        double make() throws IOException, InterruptedException;
    }

    @Override
    void measure(Path folder, RawFile figures) throws IOException, InterruptedException {
        require(runs > 0, "--runs", runs, "> 0");
        require(warmUp >= 0, "--warm-up", warmUp, ">= 0");
        require(pace.compareTo(MARGIN.dividedBy(4)) <= 0, "--pace", pace.toMillis() + "ms", "at most 250ms");
        LabSetup.namespaceHindrance().ifPresent(why -> require(false, "bench client", why, "a network for its guests"));
        Path builder = program().resolveSibling("../guest/build");
        try (DatabaseLab lab = DatabaseLab.start(folder, builder, false, Map.of("lease.duration", "20s"));
                BareDatabase bare = BareDatabase.start(lab, folder.resolve("bare"))) {
            Duration downtimeLimit = Times.fromProto(
                    lab.cluster().tryStatus().orElseThrow().getSettings().getDowntimeLimit());
            Mover drover = new Mover("drover", lab.guest(DatabaseClient.PORT), () -> moveByDrover(lab));
            Mover byHand = new Mover(
                    "bare", lab.guest(BareDatabase.NUMBER, DatabaseClient.PORT), () -> bare.move(downtimeLimit));
            for (int run = -warmUp; run < runs; run++) {
                // The order must favour neither.
                for (Mover mover : run % 2 == 0 ? List.of(drover, byHand) : List.of(byHand, drover)) {
                    measure(mover, run, figures);
                }
            }
            print(drover, byHand);
        } catch (TimeoutException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static double moveByDrover(DatabaseLab lab) {
        String target = lab.after(lab.awaitRunning().getNode());
        return MigrationBench.millis(
                lab.move(target, Optional.empty()).getSteps(0).getBlackout());
    }

    /** Only one guest has a client at a time, so that the other takes no processor time. */
    private void measure(Mover mover, int run, RawFile figures)
            throws IOException, InterruptedException, TimeoutException {
        try (DatabaseClient client = DatabaseClient.start(mover.database, pace)) {
            client.awaitAnswerAfter(System.nanoTime(), TIMEOUT);
            long connected = System.nanoTime();
            client.awaitAnswerAfter(connected + MARGIN.toNanos(), TIMEOUT);
            long began = System.nanoTime();
            double blackout = mover.move.make();
            client.awaitAnswerAfter(System.nanoTime() + MARGIN.toNanos(), TIMEOUT);
            double silence = client.longestSilence(began, System.nanoTime()).toNanos() / 1e6;
            double quiet = client.longestSilence(connected + MARGIN.toNanos() / 2, began)
                            .toNanos()
                    / 1e6;
            if (client.tally().connectionsBroken() > 0 || client.tally().lost() > 0) {
                throw new IOException("a move by " + mover.name + " has harmed the client: " + client.tally());
            }
            if (run >= 0) {
                mover.silence.add(silence);
                mover.quiet.add(quiet);
                mover.blackout.add(blackout);
            }
            figures.write(figures.line(mover.name)
                    .put("run", run)
                    .put("pace_ms", pace.toMillis())
                    .put("silence_ms", silence)
                    .put("quiet_ms", quiet)
                    .put("blackout_ms", blackout));
        }
    }

    private void print(Mover drover, Mover bare) {
        out().printf("%-22s %10s %10s %10s %10s %8s%n", "ms", "DROVER P50", "P90", "BARE P50", "P90", "RATIO");
        row("longest silence", drover.silence, bare.silence);
        row("blackout reported", drover.blackout, bare.blackout);
        row("silence without a move", drover.quiet, bare.quiet);
    }

    private void row(String what, Sample drover, Sample bare) {
        out().printf(
                        "%-22s %10.1f %10.1f %10.1f %10.1f %8.2f%n",
                        what,
                        drover.median(),
                        drover.percentile(0.9),
                        bare.median(),
                        bare.percentile(0.9),
                        drover.median() / Math.max(0.001, bare.median()));
    }
}
