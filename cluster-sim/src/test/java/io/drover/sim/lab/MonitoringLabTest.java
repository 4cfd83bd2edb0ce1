package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.sun.net.httpserver.HttpServer;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.NodeStatus;
import io.drover.tls.AuthorityNames;
import io.drover.tls.TrialKeys;
import java.io.File;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One closed cluster, as PowerShell, Prometheus, a webhook and a syslog server see it. */
@WithClusters
class MonitoringLabTest {
    private static final Set<String> NODES = Set.of("node1", "node2", "node3");

    /** Each fault that the webhook has heard of, as "+kind/subject", or with "-" when it is over. */
    private final List<String> told = new CopyOnWriteArrayList<>();

    private final AtomicInteger messages = new AtomicInteger();

    private Path root;

    private LabCluster lab;
    private LabPrometheus prometheus;
    private HttpServer webhook;
    private DatagramSocket syslog;
    private List<String> pages;

    @BeforeEach
    void start(Clusters clusters) throws IOException {
        root = clusters.folder();
        startWebhook();
        clusters.closeLater(() -> webhook.stop(0));
        syslog = clusters.closeLater(new DatagramSocket(0, InetAddress.getLoopbackAddress()));
        syslog.setSoTimeout((int) Lab.LIMIT.toMillis());
        lab = clusters.configure(256, 256, 256);
        lab.requireTls(root);
        for (String node : NODES) {
            Path config = lab.node(node).config();
            Files.writeString(
                    config,
                    Files.readString(config).replace("probes: []", "probes: [{name: qemu, type: hypervisor}]")
                            + """
                    notifications:
                      after: 3s
                      targets: [{name: hook, type: webhook, url: 'http://127.0.0.1:%d/'}]
                      syslog: 127.0.0.1:%d
                    """.formatted(webhook.getAddress().getPort(), syslog.getLocalPort()));
        }
        synchronized (Clusters.STARTING) {
            NODES.forEach(lab::powerOn);
            pages = lab.awaitAllWell(NODES).getNodesList().stream()
                    .map(NodeStatus::getHttpAddress)
                    .toList();
        }
        drover("config", "set", "lease.duration=" + Lab.LONG_LEASE.toSeconds() + "s", "-y");
        for (String role : List.of("viewer", "operator")) {
            drover(
                    "certs",
                    "issue",
                    role,
                    "--role",
                    role,
                    "--out",
                    root.resolve(role + ".pem").toString());
        }
        prometheus =
                clusters.closeLater(new LabPrometheus(root.resolve("prometheus"), pages, root.resolve("viewer.pem")));
        lab.addGuest(Lab.guest("vm1", 16), "node1", DesiredState.DESIRED_STATE_RUNNING);
        lab.addGuest(Lab.guest("vm2", 16), "node1", DesiredState.DESIRED_STATE_RUNNING);
        lab.awaitAllWell(NODES);
    }

    private void startWebhook() throws IOException {
        webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            JsonNode notice = new ObjectMapper().readTree(exchange.getRequestBody());
            if (!notice.get("title").asText().contains("TEST")) {
                messages.incrementAndGet();
            }
            notice.get("begun").forEach(fault -> told.add("+" + key(fault)));
            notice.get("over").forEach(fault -> told.add("-" + key(fault)));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.start();
    }

    private static String key(JsonNode fault) {
        return fault.get("kind").asText() + "/" + fault.get("subject").asText();
    }

    @CanIgnoreReturnValue
    private String drover(String... arguments) {
        Map<String, String> environment = Map.of(
                "DROVER_CREDENTIALS", root.resolve("admin.pem").toString(),
                "DROVER_AGENTS", lab.node("node3").address());
        Command.Result result = Command.run(root, environment, List.of(arguments));
        assertThat(result.code()).as(result.all()).isZero();
        return result.out();
    }

    @Test
    void monitoringToolsSeeTheClusterAndItsFaults() throws IOException, InterruptedException {
        boolean hasPowerShell = Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "pwsh")));
        testMessageAndAuditArrive();
        if (hasPowerShell) {
            powerShellModuleOperatesTheCluster();
        }
        everyQueryOfTheDashboardAndEveryMetricOfTheRulesHasData();
        eachFaultIsToldOnceWhoeverDies();
        assumeTrue(hasPowerShell, "pwsh is not installed; the other steps have passed");
    }

    private void testMessageAndAuditArrive() throws IOException {
        assertThat(drover("notify", "test", lab.node("node1").config().toString())
                        .lines())
                .containsExactly("hook: sent", "syslog: sent");

        DatagramPacket packet = new DatagramPacket(new byte[2048], 2048);
        String line;
        do {
            syslog.receive(packet);
            line = new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8);
        } while (!line.contains("lease.duration"));
        assertThat(line).contains(" drover - audit - ", "actor=");
    }

    private void powerShellModuleOperatesTheCluster() throws IOException, InterruptedException {
        // A file of another cluster with the same name.
        TrialKeys.write("lab", AuthorityNames.LOCAL, List.of(), root.resolve("stranger.pem"), Instant.now());
        Path output = root.resolve("pwsh.log");
        ProcessBuilder builder = new ProcessBuilder(
                        "pwsh",
                        "-NoProfile",
                        "-NonInteractive",
                        "-File",
                        "src/test/resources/monitoring/Test-Module.ps1",
                        root.toString(),
                        String.join(",", pages))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("POWERSHELL_TELEMETRY_OPTOUT", "1");
        Process pwsh = builder.start();
        try {
            pwsh.waitFor(LabCluster.LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertThat(output).content().endsWith("all passed\n");
        } finally {
            pwsh.destroyForcibly();
        }
    }

    private void everyQueryOfTheDashboardAndEveryMetricOfTheRulesHasData() throws IOException {
        drover("disarm", "--reason", "test", "-y");
        List<String> queries = new ArrayList<>(new ObjectMapper()
                .readTree(Path.of("..", "deploy", "grafana", "drover.json").toFile())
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

        for (String query : queries) {
            String filled = query.replace("$job", "drover").replace("$__rate_interval", "1m");
            await().atMost(Lab.LIMIT)
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptions()
                    .untilAsserted(() ->
                            assertThat(prometheus.query(filled)).as(filled).isNotEmpty());
        }
    }

    private void eachFaultIsToldOnceWhoeverDies() {
        prometheus.close();
        drover("disarm", "--reason", "test", "-y");
        awaitTold("+disarmed/");
        told.removeIf(fault -> !fault.contains("disarmed"));

        // The sender dies, and then the coordinator, which takes the quorum with it.
        lab.crash("node1");
        String coordinator = lab.awaitStatus(
                        "a coordinator",
                        status -> !status.getCoordinator().isEmpty()
                                && !status.getCoordinator().equals("node1"))
                .getCoordinator();
        awaitTold("+node_down/node1");
        lab.crash(coordinator);
        awaitTold("+no_coordinator/");

        lab.powerOn("node1");
        awaitTold("-node_down/node1");
        awaitTold("-no_coordinator/");
        assertThat(told).containsOnlyOnce("+disarmed/", "+node_down/node1").doesNotContain("-disarmed/");
    }

    /** Waits until this is the last word on a fault, and is stored: a sender that dies sooner causes a duplicate. */
    private void awaitTold(String word) {
        await().atMost(Lab.LIMIT).untilAsserted(() -> {
            assertThat(told.stream().filter(each -> each.endsWith(word.substring(1))))
                    .as(told::toString)
                    .endsWith(word);
            long stored = 0;
            for (String node : NODES) {
                stored += Files.readAllLines(lab.node(node).log()).stream()
                        .filter(line -> line.contains("hook is notified"))
                        .count();
            }
            assertThat(stored).isGreaterThanOrEqualTo(messages.get());
        });
    }
}
