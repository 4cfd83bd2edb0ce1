package io.drover.sim.lab;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A webhook on loopback that keeps the notifications of a cluster. Thread-safe. */
final class Webhook implements AutoCloseable {
    private final List<JsonNode> notifications = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    Webhook() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                notifications.add(new ObjectMapper().readTree(exchange.getRequestBody()));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    List<JsonNode> notifications() {
        return List.copyOf(notifications);
    }

    /** Returns each problem that it has heard of as {@code +kind/subject}, and its end as {@code -kind/subject}. */
    List<String> told() {
        return notifications.stream()
                .flatMap(each -> Stream.concat(keys("+", each.path("begun")), keys("-", each.path("over"))))
                .toList();
    }

    private static Stream<String> keys(String sign, JsonNode problems) {
        return problems.valueStream()
                .map(problem -> sign + problem.path("kind").asString() + "/"
                        + problem.path("subject").asString());
    }

    void clear() {
        notifications.clear();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
