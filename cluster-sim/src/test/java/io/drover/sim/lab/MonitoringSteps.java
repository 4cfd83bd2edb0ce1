package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.tls.AuthorityNames;
import io.drover.tls.LocalKeys;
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
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** The cluster as PowerShell, Prometheus, a webhook, a mail server and a syslog server see it. */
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
        LocalKeys.write("local", AuthorityNames.LOCAL, List.of(), secured().file("stranger.pem"), Instant.now());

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
                .findValuesAsString("expr"));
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

    @Test
    @Tag("long")
    @Order(QUORUM_IS_LOST)
    default void anAgentWithoutZooKeeperReportsTheOutageAndRepeatsNothing() throws IOException {
        List<String> nodes = secured()
                .json("status")
                .path("nodes")
                .valueStream()
                .map(node -> node.path("name").asString())
                .toList();
        secured().addEmail();
        // A node sends without quorum only once it has enrolled as a sender, and has noted that in its data folder.
        cluster()
                .until(() -> assertThat(FileTexts.filesWith("node1", cluster().dataFolder("node1")))
                        .anyMatch(file -> file.getFileName().toString().matches("notified\\..*ops")));
        secured().webhook().clear();
        long stored = storedNotifications();
        cluster().run("failover suspend --reason test --yes");
        awaitTold("+disarmed/");
        // A sender that dies before it has stored what it sent causes a duplicate.
        cluster()
                .until(() -> assertThat(storedNotifications() - stored)
                        .isGreaterThanOrEqualTo(
                                secured().webhook().notifications().size()));

        for (String node : nodes) {
            secured().kill(node);
        }
        secured().mail().clear();
        cluster().startAgent("node1");
        awaitTold("+no_coordinator/");
        cluster()
                .until(() -> assertThat(secured().mail().mails())
                        .extracting(MailServer::subjectOf)
                        .anyMatch(subject -> subject.contains("CRITICAL")));

        cluster().startAgent(nodes.get(1));
        awaitTold("-no_coordinator/");
        assertThat(secured().webhook().told()).containsOnlyOnce("+disarmed/").doesNotContain("-disarmed/");
    }

    private void awaitTold(String word) {
        cluster().until(() -> assertThat(secured().webhook().told()).contains(word));
    }

    private long storedNotifications() throws IOException {
        long count = 0;
        for (String node : HypervCluster.NODES) {
            count += cluster()
                    .log(node)
                    .lines()
                    .filter(line -> line.contains("hook is notified"))
                    .count();
        }
        return count;
    }
}
