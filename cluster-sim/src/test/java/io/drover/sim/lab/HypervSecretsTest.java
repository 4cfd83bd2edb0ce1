package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Gives a real agent marked secrets, and programs that repeat them. Secrets have HIDDEN in them, other text MARKED. */
@WithClusters
class HypervSecretsTest {
    /** Continues the list of health checks at the end of the file. */
    private final List<String> notifications = new CopyOnWriteArrayList<>();

    @Test
    @Timeout(600)
    void noOutputHasASecretAndTheRecordingHasNoFreeText(Clusters clusters) throws Exception {
        HypervCluster cluster = clusters.hypervWithDefaultLease(0, "--nodes", "2");
        Path folder = clusters.folder();
        Path config = cluster.configOf("node1");
        HttpServer webhook = webhook();
        try {
            Files.writeString(
                    config,
                    """
            - name: raid
              type: command
              interval: 1s
              timeout: 1s
              command: [sh, -c, 'echo refused $@; exit 1', raid, --password, HIDDEN-a, HIDDEN-42]
            maintenance: {update: [echo, tried, -ProxyPassword, HIDDEN-b], reboot: [echo, --token=HIDDEN-c]}
            fencing:
              nodes:
                node2: [{type: fenceagent, program: '%1$s', passwordFile: '%2$s', options: {community: HIDDEN-d}}]
            notifications:
              after: 1s
              targets: [{name: chat, type: webhook, url: 'http://127.0.0.1:%3$d/HIDDEN-e', tokenFile: '%2$s'}]
            """.formatted(
                                    privateFile(folder.resolve("fence"), "#!/bin/sh\ncat; exit 1\n", "rwx------"),
                                    privateFile(folder.resolve("password"), "HIDDEN-f", "rw-------"),
                                    webhook.getAddress().getPort()),
                    StandardOpenOption.APPEND);
            ProcessHandle agent = cluster.agent("node1");
            cluster.killAgent("node1");
            cluster.until(() -> assertThat(LabNode.hasExited(agent)).isTrue());
            cluster.startAgent("node1");
            cluster.until(
                    Duration.ofMinutes(1),
                    () -> assertThat(notifications.toString()).contains("refused --password (secret)"));
            // A device is tested once a minute, and reported after its second failure.
            cluster.until(
                    Duration.ofMinutes(3),
                    () -> assertThat(notifications.toString()).contains("community=(secret)"));
        } finally {
            webhook.stop(0);
        }
        cluster.add("MARKED-vm", "node1", "");
        String id = cluster.vms().at("/0/spec/hypervisorId").asText();
        cluster.control("vm/settings?host=hv1&id=" + id + "&notes=MARKED+HIDDEN-g");
        Path output = Files.createDirectory(folder.resolve("output"));
        cluster.succeeds("host", "smoke-test", "--config", config.toString(), "--output-folder", output.toString());
        cluster.succeeds("support-bundle", folder.resolve("bundle.zip").toString(), "--config", config.toString());

        assertThat(textIn(output))
                .contains("Notes>text-")
                .doesNotContainIgnoringCase("MARKED")
                .doesNotContain("HIDDEN");
        try (FileSystem bundle = FileSystems.newFileSystem(folder.resolve("bundle.zip"))) {
            assertThat(textIn(bundle.getPath("/"))).contains("MARKED-vm").doesNotContain("HIDDEN");
        }
        for (String query : List.of("status", "events", "validate", "node show node1", "vm explain MARKED-vm")) {
            assertThat(cluster.tryRun(query + " -o json").all())
                    .contains("node1")
                    .doesNotContain("HIDDEN");
        }
        assertThat(notifications + cluster.log("node1")).doesNotContain("HIDDEN");
    }

    private HttpServer webhook() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                notifications.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
        return server;
    }

    private static Path privateFile(Path file, String text, String permissions) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(file, text), PosixFilePermissions.fromString(permissions));
    }

    private static String textIn(Path folder) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return text.toString();
    }
}
