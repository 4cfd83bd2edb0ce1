package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionTimeoutException;
import tools.jackson.databind.ObjectMapper;

/** A webhook on loopback that keeps the text of each notification of one cluster. Thread-safe. */
final class Inbox implements AutoCloseable {
    /** Twice the time for which a problem must last before it is sent. */
    private static final Duration QUIET = Duration.ofSeconds(30);

    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final HypervCluster cluster;
    private final HttpServer server;

    Inbox(HypervCluster cluster) throws IOException {
        this.cluster = cluster;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                messages.add(new ObjectMapper()
                        .readTree(exchange.getRequestBody())
                        .path("text")
                        .asString());
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
    }

    /** Makes this the target of a secured cluster once that is healthy, and discards the test message. */
    void subscribe(Path folder) throws IOException {
        Path url = Files.createTempFile(folder, "webhook", ".url");
        Files.writeString(url, "http://127.0.0.1:" + server.getAddress().getPort() + "/\n");
        cluster.until(() -> cluster.run("status"));
        // On a busy machine, an agent's first message can take longer than its test may.
        cluster.until(() -> cluster.succeeds("integration", "set", "webhook", "inbox", "urlFile=" + url, "--yes"));
        assertThat(messages).as("the test message").isNotEmpty();
        messages.clear();
        for (String node : List.of("node1", "node2")) {
            cluster.until(() -> assertThat(senders(node)).contains(node));
        }
    }

    /** A node sends without quorum only once it has enrolled as a sender, and has noted that in its data folder. */
    private String senders(String node) throws IOException {
        StringBuilder text = new StringBuilder();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(cluster.dataFolder(node), "notified.*inbox")) {
            for (Path file : files) {
                text.append(Files.readString(file));
            }
        }
        return text.toString();
    }

    /** Returns the messages once none has arrived for a while, and discards them. */
    List<String> drain() {
        AtomicInteger seen = new AtomicInteger(-1);
        await().during(QUIET)
                .atMost(Lab.LIMIT.plus(QUIET))
                .until(() -> seen.getAndSet(messages.size()) == messages.size());
        List<String> all = List.copyOf(messages);
        clear();
        return all;
    }

    /** Returns the messages that have arrived until now. */
    List<String> messages() {
        return List.copyOf(messages);
    }

    void clear() {
        messages.clear();
    }

    /** Waits for a message, and returns it once no other has followed for a while. */
    String onlyMessage() {
        cluster.until(() -> assertThat(messages).as("the notifications").isNotEmpty());
        try {
            await().during(QUIET).atMost(QUIET.plusSeconds(10)).until(() -> messages.size() == 1);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("more than one notification: " + messages + cluster.story(), e);
        }
        return messages.get(0);
    }

    void awaitMessageWith(String... parts) {
        cluster.until(() ->
                assertThat(messages).anySatisfy(message -> assertThat(message).contains(parts)));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
