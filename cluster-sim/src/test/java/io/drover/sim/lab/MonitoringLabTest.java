package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.sun.net.httpserver.HttpServer;
import io.drover.proto.v1.DesiredState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One closed cluster, whose nodes die, as a webhook sees it. */
@WithClusters
class MonitoringLabTest {
    private static final Set<String> NODES = Set.of("node1", "node2", "node3");

    /** Each fault that the webhook has heard of, as "+kind/subject", or with "-" when it is over. */
    private final List<String> told = new CopyOnWriteArrayList<>();

    private final AtomicInteger messages = new AtomicInteger();

    private Path root;

    private LabCluster lab;
    private HttpServer webhook;

    @BeforeEach
    void start(Clusters clusters) throws IOException {
        root = clusters.folder();
        startWebhook();
        clusters.closeLater(() -> webhook.stop(0));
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
                    """.formatted(webhook.getAddress().getPort()));
        }
        synchronized (Clusters.STARTING) {
            NODES.forEach(lab::powerOn);
            lab.awaitAllWell(NODES);
        }
        drover("config", "set", "lease.duration=" + Lab.LONG_LEASE.toSeconds() + "s", "-y");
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
    void eachFaultIsToldOnceWhoeverDies() {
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
