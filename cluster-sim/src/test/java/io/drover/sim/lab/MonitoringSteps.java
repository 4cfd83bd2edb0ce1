package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.drover.tls.AuthorityNames;
import io.drover.tls.TrialKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The cluster as PowerShell, Prometheus, a webhook and a syslog server see it. */
interface MonitoringSteps extends SecuredSteps {
    @Test
    default void aTestMessageAndTheAuditArrive() {
        assertThat(cluster()
                        .succeeds("notify", "test", cluster().configOf("node1").toString())
                        .out()
                        .lines())
                .containsExactly("hook: sent", "syslog: sent");

        cluster().run("config set failover.quarantineDuration=3h --yes");
        cluster()
                .until(() -> assertThat(secured().syslog().lines())
                        .anySatisfy(line -> assertThat(line)
                                .contains("failover.quarantineDuration", " drover - audit - ", "actor=")));
    }

    @Test
    default void thePowerShellModuleOperatesTheCluster() throws IOException, InterruptedException {
        // A file of another cluster with the same name.
        TrialKeys.write("local", AuthorityNames.LOCAL, List.of(), secured().file("stranger.pem"), Instant.now());

        assertThat(PowerShell.run(
                        secured().folder(),
                        Map.of(),
                        Path.of("src/test/resources/monitoring/Test-Module.ps1"),
                        secured().folder().toString(),
                        String.join(",", secured().pages()),
                        secured().webhook().url(),
                        secured().mail().address()))
                .endsWith("all passed\n");
    }

    @Test
    default void everyQueryOfTheDashboardAndEveryMetricOfTheRulesHasData() throws IOException {
        List<String> queries = new ArrayList<>(new ObjectMapper()
                .readTree(Path.of("../deploy/grafana/drover.json").toFile())
                .findValuesAsText("expr"));
        assertThat(queries).hasSizeGreaterThan(20);
        Pattern.compile("drover_\\w+")
                .matcher(Files.readString(LabPrometheus.SHIPPED.resolve("drover.rules.yml")))
                .results()
                .map(MatchResult::group)
                // It needs a fencing device. DroverMetricsTest has its name and labels.
                .filter(metric -> !metric.equals("drover_fencing_request_seconds_count"))
                .forEach(queries::add);
        queries.add("ALERTS{alertname='DroverDisarmed', alertstate='pending'}");
        queries.add("sum(up) == 3");
        queries.replaceAll(query -> query.replace("$job", "drover").replace("$__rate_interval", "1m"));

        try (LabPrometheus prometheus = new LabPrometheus(
                secured().file("prometheus"), secured().pages(), secured().file("viewer.pem"))) {
            await().atMost(Lab.LIMIT)
                    .ignoreExceptions()
                    .until(() -> !prometheus.query("sum(up) == 3").isEmpty());
            // Some queries show only what has happened lately.
            cluster().run("vm migrate dc01 --to node2 --wait");
            cluster().run("failover suspend --reason test --yes");
            cluster().until(Duration.ofMinutes(1), () -> {
                for (String query : List.copyOf(queries)) {
                    if (!prometheus.query(query).isEmpty()) {
                        queries.remove(query);
                    }
                }
                assertThat(queries).as("the queries without data").isEmpty();
            });
        }
    }
}
