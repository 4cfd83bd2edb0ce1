package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A real Prometheus on loopback, with the shipped configuration and rules. */
final class LabPrometheus implements AutoCloseable {
    static final Path SHIPPED = Path.of("..", "deploy", "prometheus");

    private final HttpClient client = HttpClient.newHttpClient();
    private final int port = FreePorts.of(1)[0];
    private final Process process;

    /** Starts scraping the targets, each a host:port, every second. */
    LabPrometheus(Path folder, List<String> targets, Path credentials) throws IOException {
        Files.createDirectories(folder);
        Files.copy(credentials, folder.resolve("prometheus.pem"));
        Files.copy(SHIPPED.resolve("drover.rules.yml"), folder.resolve("drover.rules.yml"));
        String config = Files.readString(SHIPPED.resolve("prometheus.yml"))
                .replaceFirst("targets: \\[.*]", "targets: " + targets)
                .replace("scrape_interval: 15s", "scrape_interval: 1s");
        assertThat(config).doesNotContain(".example");
        Files.writeString(folder.resolve("prometheus.yml"), "global: {evaluation_interval: 1s}\n" + config);
        process = new ProcessBuilder(
                        "prometheus",
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=data",
                        "--web.listen-address=127.0.0.1:" + port)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    /** Returns the series that a query yields now. */
    JsonNode query(String query) throws IOException, InterruptedException {
        URI url = URI.create(
                "http://127.0.0.1:" + port + "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
        HttpResponse<String> answer =
                client.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as("%s: %s", query, answer.body()).isEqualTo(200);
        return new ObjectMapper().readTree(answer.body()).at("/data/result");
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
