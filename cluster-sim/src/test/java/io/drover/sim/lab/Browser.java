package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectMapper;

/**
 * Runs named tests of a file in {@code deploy/page} in Chromium, against the cluster of a journey. Immutable.
 *
 * <p>The processes of the cluster stay with the journey. A test asks for an action with {@code journey(name, argument)} of
 * {@code driver.js}, and its {@code drover(...)} runs in this process, which saves a JVM for each command.
 *
 * <p>If the environment variable {@code SCREENSHOTS} or {@code PICTURES} has the absolute path of a folder, the tests save
 * the manual's images, or pictures of every view, there.
 */
final class Browser {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final String file;
    private final Path home;
    private final Function<String[], Command.Result> drover;
    private final Map<String, String> variables;
    private final Map<String, Action> actions;

    /** What a test in the browser can ask its journey to do. */
    @FunctionalInterface
    interface Action {
        /** Takes what the test has given, such as a node's name, or else an empty string. */
        void run(String argument) throws Exception;
    }

    private Browser(
            String file,
            Path home,
            Function<String[], Command.Result> drover,
            Map<String, String> variables,
            Map<String, Action> actions) {
        this.file = file;
        this.home = home;
        this.drover = drover;
        this.variables = Map.copyOf(variables);
        this.actions = Map.copyOf(actions);
    }

    /** Offers the actions {@code crash}, {@code revive}, {@code killAgent} and {@code startAgent}, each for a node. */
    static Browser of(HypervCluster cluster, String file) {
        Path folder = cluster.configOf("node1").getParent();
        return new Browser(
                file,
                folder.getParent(),
                cluster::drover,
                Map.of("JOURNEY_CLUSTER", folder.toString()),
                Map.of(
                        "crash", cluster::crash,
                        "revive", cluster::revive,
                        "killAgent", cluster::killAgent,
                        "startAgent", cluster::startAgent));
    }

    /** Offers no actions yet. */
    static Browser of(Lab lab, String file) {
        return new Browser(
                file,
                lab.root(),
                lab::drover,
                Map.of("JOURNEY_CLUSTER", lab.root().toString()),
                Map.of());
    }

    /** Returns a browser whose tests also get this environment variable. */
    Browser with(String variable, String value) {
        Map<String, String> more = new HashMap<>(variables);
        more.put(variable, value);
        return new Browser(file, home, drover, more, actions);
    }

    /** Returns a browser whose tests can also ask for this action. */
    Browser on(String name, Action action) {
        Map<String, Action> more = new HashMap<>(actions);
        more.put(name, action);
        return new Browser(file, home, drover, variables, more);
    }

    /** Runs the tests with exactly these names in one tab, in the order of their file, and asserts that each has passed. */
    void passes(String... tests) throws IOException, InterruptedException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        ExecutorService threads = Executors.newCachedThreadPool();
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
        try {
            run(server.getAddress().getPort(), tests);
        } finally {
            server.stop(0);
            threads.shutdownNow();
        }
    }

    private void run(int port, String... tests) throws IOException, InterruptedException {
        String pattern = Stream.of(tests)
                .map(name -> name.replaceAll("[\\\\^$.*+?()\\[\\]{}|/]", "\\\\$0"))
                .collect(Collectors.joining("|", "^(", ")$"));
        Path log = Files.createTempFile(home, "browser", ".out");
        ProcessBuilder builder = new ProcessBuilder("../deploy/check-page", "--test", file, pattern)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(variables);
        builder.environment().put("JOURNEY", "http://127.0.0.1:" + port + "/");
        builder.environment().put("JOURNEY_HOME", home.toString());
        builder.environment().put("NO_COLOR", "1");
        Process process = builder.start();
        try {
            boolean hasEnded = process.waitFor(LIMIT);
            String output = Files.readString(log);
            System.out.print(output);
            assertThat(hasEnded)
                    .as("%s ends within %s%n%s", file, LIMIT, output)
                    .isTrue();
            assertThat(process.exitValue())
                    .as("exit code of %s%n%s", file, output)
                    .isZero();
            // Node.js also exits with 0 if a name matches no test, or if a file's after hook fails.
            assertThat(output)
                    .as("the tests that %s has run", file)
                    .contains(tests)
                    .doesNotContain("failing tests:");
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String name = exchange.getRequestURI().getPath().substring(1);
            String[] arguments = JSON.readValue(exchange.getRequestBody(), String[].class);
            Object answer;
            int status = 200;
            try {
                answer = carryOut(name, arguments);
            } catch (Exception | AssertionError e) {
                answer = e.toString();
                status = 500;
            }
            byte[] body = JSON.writeValueAsBytes(answer);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Object carryOut(String name, String[] arguments) throws Exception {
        if (name.equals("drover")) {
            Command.Result result = drover.apply(arguments);
            return Map.of("code", result.code(), "out", result.out(), "err", result.err());
        }
        assertThat(actions).as("the journey's actions").containsKey(name);
        actions.get(name).run(String.join(" ", arguments));
        return List.of();
    }
}
