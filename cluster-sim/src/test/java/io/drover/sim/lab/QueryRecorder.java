package io.drover.sim.lab;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** A proxy on loopback before an emulated Hyper-V host, which notes the classes that its callers query. Thread-safe. */
final class QueryRecorder implements AutoCloseable {
    private static final Pattern CLASS = Pattern.compile("FROM (\\w+)|/(\\w+)</\\w+:ResourceURI>");

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final Set<String> classes = ConcurrentHashMap.newKeySet();
    private final URI host;
    private final HttpServer server;

    QueryRecorder(URI host) throws IOException {
        this.host = host;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", this::forward);
        server.start();
    }

    /** Returns the proxy's HOST:PORT. */
    String authority() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    Set<String> classes() {
        return Set.copyOf(classes);
    }

    static List<String> classesIn(String request) {
        return CLASS.matcher(request)
                .results()
                .map(match -> match.group(match.group(1) == null ? 2 : 1))
                .toList();
    }

    private void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            classes.addAll(classesIn(new String(body, StandardCharsets.UTF_8)));
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(host).POST(HttpRequest.BodyPublishers.ofByteArray(body));
            for (String name : List.of("Authorization", "Content-Type")) {
                exchange.getRequestHeaders()
                        .getOrDefault(name, List.of())
                        .forEach(value -> request.header(name, value));
            }
            HttpResponse<byte[]> answer = client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray())
                    .join();
            exchange.getResponseHeaders().put("Content-Type", answer.headers().allValues("Content-Type"));
            exchange.sendResponseHeaders(answer.statusCode(), answer.body().length);
            exchange.getResponseBody().write(answer.body());
        }
    }

    @Override
    public void close() {
        server.stop(0);
        client.shutdownNow();
    }
}
