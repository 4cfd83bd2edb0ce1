package io.drover.api.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.drover.api.access.CallRate;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.ProblemKind;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks who asks, how often and for what, and sends the route's answer. */
final class Router implements HttpHandler {
    /** Limits large responses in flight. A client that does not read ties up a thread until it times out. */
    static final int LONG_ANSWERS_MAX = 4;

    /** Each open page holds one stream, and so one thread. */
    static final int STREAMS_MAX = 16;

    static final int BURST = 2_000;
    static final String POLICY = "Content-Security-Policy";

    /** Every OS buffers a write smaller than this, even if the client has read nothing. */
    private static final int LONG_BYTES = 16 << 10;

    /** Of each caller. Health checks do not count, because a refusal would look like a failure of the agent. */
    private static final int REQUESTS_PER_SECOND = 200;

    private static final Set<String> HEALTH_CHECKS = Set.of("/healthz", "/readyz");
    private static final Logger LOG = LoggerFactory.getLogger(Router.class);

    private final Semaphore longAnswers = new Semaphore(LONG_ANSWERS_MAX);
    private final Semaphore streams = new Semaphore(STREAMS_MAX);
    private final Routes routes;
    private final Optional<PageAccess> access;
    private final Optional<Entrance> entrance;
    private final CallRate rate;

    Router(Pages pages, Optional<PageAccess> access, LongSupplier nanoTime) {
        this.rate = new CallRate(REQUESTS_PER_SECOND, BURST, nanoTime);
        this.access = access;
        this.entrance = access.map(closed -> new Entrance(closed.logins(), nanoTime));
        this.routes = new Routes(pages, access, nanoTime);
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set(POLICY, policy(List.of()));
            Page page = page(exchange);
            // Discard an unread body now. After the answer, that could swallow the next request of a TLS connection.
            exchange.getRequestBody().close();
            Semaphore places = page.isStream() ? streams : longAnswers;
            if (!page.isStream() && page.length() != Page.UNKNOWN_LENGTH && page.length() < LONG_BYTES) {
                answer(exchange, page);
            } else if (places.tryAcquire()) {
                try {
                    answer(exchange, page);
                } finally {
                    places.release();
                }
            } else {
                answer(exchange, refusal(exchange, 503, "too many responses are waiting for slow clients; try again"));
            }
        }
    }

    private Page page(HttpExchange exchange) throws IOException {
        String path = pathOf(exchange);
        if (access.isEmpty()) {
            return page(exchange, path, Visitor.ofOpenPort(exchange));
        } else if (Visitor.isFromAnotherSite(exchange)) {
            return refusal(exchange, 403, "the request comes from another site");
        }
        Optional<Page> forAnybody = entrance.orElseThrow().answer(exchange, path);
        if (forAnybody.isPresent()) {
            return forAnybody.get();
        }
        try {
            Optional<Visitor> visitor = Visitor.ofClosedPort(exchange, access.get());
            return visitor.isPresent()
                    ? page(exchange, path, visitor.get()).asLongAs(visitor.get().isStillValid())
                    : entrance.orElseThrow().refusal(exchange, path);
        } catch (CertificateException e) {
            return refusal(exchange, 403, String.valueOf(e.getMessage()));
        }
    }

    private Page page(HttpExchange exchange, String path, Visitor visitor) throws IOException {
        Optional<Routes.Route> route = routes.find(path);
        if (route.isEmpty()) {
            return refusal(
                    exchange,
                    404,
                    "there is no such page (expected: /, /status.json, /operations.json, /events.json, /metrics, /healthz,"
                            + " /readyz or one in /api/v1/openapi.json)");
        }
        List<String> allowed = route.get().isPost() ? List.of("POST") : List.of("GET", "HEAD");
        if (!allowed.contains(exchange.getRequestMethod())) {
            exchange.getResponseHeaders().set("Allow", String.join(", ", allowed));
            return refusal(exchange, 405, "this method is not allowed (expected: " + String.join(", ", allowed) + ")");
        } else if (!visitor.role().includes(route.get().role())) {
            return refusal(exchange, 403, "this needs the role " + route.get().role() + "; " + visitor.limit());
        } else if (!HEALTH_CHECKS.contains(path)
                && rate.reserve(visitor.name(), Duration.ZERO).isEmpty()) {
            return refusal(
                    exchange,
                    429,
                    "too many requests from " + visitor.name() + " (limit: " + REQUESTS_PER_SECOND
                            + " a second); try again");
        }
        try {
            return route.get().handler().answer(exchange, visitor);
        } catch (RequestException e) {
            boolean isUsage = e.problem().kind() == io.drover.model.problem.ErrorKind.USAGE;
            return refusal(
                    exchange,
                    isUsage ? 400 : 503,
                    e.problem().what() + ": " + e.problem().why());
        } catch (RuntimeException e) {
            LOG.warn("page {} failed", path, e);
            return refusal(exchange, 500, "the page failed; the agent's log says why");
        }
    }

    /** Returns an error: as a Problem in the API, and as text elsewhere. */
    static Page refusal(HttpExchange exchange, int status, String why) {
        if (!pathOf(exchange).startsWith(ApiMethod.PREFIX)) {
            return Page.text(status, why);
        }
        ProblemKind kind = switch (status) {
            case 401, 403 -> ProblemKind.PROBLEM_KIND_REFUSED;
            case 429, 503 -> ProblemKind.PROBLEM_KIND_UNREACHABLE;
            case 500 -> ProblemKind.PROBLEM_KIND_FAILED;
            default -> ProblemKind.PROBLEM_KIND_USAGE;
        };
        return ApiCalls.refusal(status, kind, why);
    }

    /** Returns the content policy for a page that may also reach the given origins. */
    static String policy(List<String> origins) {
        return "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src "
                + String.join(
                        " ",
                        Stream.concat(Stream.of("'self'"), origins.stream()).toList())
                + "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types lit-html";
    }

    private static String pathOf(HttpExchange exchange) {
        return Objects.requireNonNullElse(exchange.getRequestURI().getPath(), "");
    }

    private static void answer(HttpExchange exchange, Page page) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Type", page.type());
        headers.set("Cache-Control", "no-store");
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("X-Frame-Options", "DENY");
        // With no-referrer, browsers would hide the origin of the page's own calls.
        headers.set("Referrer-Policy", "same-origin");
        if (page.status() == 429 || page.status() == 503) {
            headers.set("Retry-After", "1");
        }
        if (exchange.getRequestMethod().equals("HEAD") || (page.length() == 0 && !page.isStream())) {
            headers.set("Content-Length", String.valueOf(page.length()));
            exchange.sendResponseHeaders(page.status(), -1);
            return;
        }
        // The server sends chunks if the length is 0.
        exchange.sendResponseHeaders(page.status(), Math.max(0, page.length()));
        page.writeTo(exchange.getResponseBody());
    }
}
