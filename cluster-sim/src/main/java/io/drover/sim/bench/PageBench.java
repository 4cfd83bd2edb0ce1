package io.drover.sim.bench;

import io.drover.api.StatusResponses;
import io.drover.api.http.PageServer;
import io.drover.api.http.Pages;
import io.drover.api.http.Query;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.sim.lab.Waits;
import io.drover.sim.shell.LargeCluster;
import io.drover.sim.shell.SimCluster;
import io.grpc.Channel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Serves the web page of a large simulated cluster with the agent's own code, as its coordinator would. */
@Command(
        name = "page",
        description = "How long the web page of 1,000 simulated hosts with 40,000 VMs waits for its first snapshot.",
        mixinStandardHelpOptions = true)
final class PageBench extends Bench {
    private static final long SETTLED = 8_000_000_000L;

    /** Longer than the server keeps a status. */
    private static final Duration BETWEEN = Duration.ofMillis(2_500);

    @Option(names = "--runs", defaultValue = "5", description = "Visits. Default: 5.")
    private int runs;

    @Option(names = "--hold", defaultValue = "0", description = "Seconds to go on serving, for a browser. Default: 0.")
    private int hold;

    @Override
    void measure(Path folder, RawFile figures) throws IOException, InterruptedException {
        require(runs > 0, "--runs", runs, "> 0");
        require(hold >= 0, "--hold", hold, ">= 0");
        SimCluster cluster = new LargeCluster().hosts(1_000, 40, 40).start(1);
        cluster.runUntil(SETTLED);
        ClusterView view = cluster.coordinator()
                .flatMap(agent -> agent.node().seat().view())
                .orElseThrow();
        try (PageServer server = PageServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), new StatusOnly(view))) {
            URI page = URI.create("http://localhost:" + server.port() + "/");
            HttpClient client = HttpClient.newHttpClient();
            for (int run = 1; run <= runs; run++) {
                long begun = System.nanoTime();
                try (Stream<String> lines = client.send(
                                HttpRequest.newBuilder(page.resolve("live?view=hosts"))
                                        .build(),
                                BodyHandlers.ofLines())
                        .body()) {
                    int length = lines.filter(line -> line.startsWith("data:"))
                            .findFirst()
                            .orElseThrow()
                            .length();
                    double millis = Waits.millisSince(begun);
                    out().printf(Locale.ROOT, "visit %d: %d kB after %.0f ms%n", run, length / 1_000, millis);
                    figures.write(figures.line("first snapshot").put("run", run).put("ms", millis));
                }
                Waits.pass(BETWEEN);
            }
            out().println("served at " + page);
            out().flush();
            Waits.pass(Duration.ofSeconds(hold));
        }
    }

    /** Builds the status anew for each call. The simulated cluster has no other pages. */
    private record StatusOnly(ClusterView view) implements Pages {
        @Override
        public GetStatusResponse status() {
            return StatusResponses.of(view, name -> Optional.empty())
                    .setCluster("large")
                    .setCoordinator("node1")
                    .setAnsweredBy("node1")
                    .build();
        }

        @Override
        public Channel agent() {
            throw absent();
        }

        @Override
        public String metrics() {
            throw absent();
        }

        @Override
        public byte[] statusJson(Query query) {
            throw absent();
        }

        @Override
        public byte[] operationsJson(Query query) {
            throw absent();
        }

        @Override
        public byte[] eventsJson(Query query) {
            throw absent();
        }

        @Override
        public Condition alive() {
            return new Condition(true, "simulated");
        }

        @Override
        public Condition ready() {
            return alive();
        }

        private static RequestException absent() {
            return new RequestException(
                    RequestError.of(ErrorKind.USAGE, "this is not served", "the benchmark has only a status"));
        }
    }
}
