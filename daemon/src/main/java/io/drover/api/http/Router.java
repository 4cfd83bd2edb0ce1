package io.drover.api.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsExchange;
import io.drover.api.access.CallRate;
import io.drover.api.http.Pages.Condition;
import io.drover.model.ProblemException;
import io.drover.model.ProblemKind;
import io.drover.tls.TlsKeys;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes a request to its page. Paths must match exactly and never name a file. Every page only reads, so any role may see it. */
final class Router implements HttpHandler {
    /** Limits concurrent pages that may block on the rest of the agent, so other pages always get a thread. */
    static final int SLOW_PAGES_MAX = 2;

    /** Limits large responses in flight. A client that does not read ties up a thread until it times out. */
    static final int LONG_ANSWERS_MAX = 3;

    /** Every OS buffers a write smaller than this, even if the client has read nothing. */
    private static final int LONG_BYTES = 16 << 10;

    /** Of each caller. Health checks do not count, because a refusal would look like a failure of the agent. */
    private static final int REQUESTS_PER_SECOND = 200;

    static final int BURST = 2_000;
    private static final Set<String> HEALTH_CHECKS = Set.of("/healthz", "/readyz");

    private static final Logger LOG = LoggerFactory.getLogger(Router.class);
    private static final String ALLOWED = "GET, HEAD";
    private static final String METRICS_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final Semaphore slowPages = new Semaphore(SLOW_PAGES_MAX);
    private final Semaphore longAnswers = new Semaphore(LONG_ANSWERS_MAX);
    private final Map<String, Function<URI, Page>> routes;
    private final Optional<TlsKeys> keys;
    private final CallRate rate;

    Router(Pages pages, Optional<TlsKeys> keys, LongSupplier nanoTime) {
        this.rate = new CallRate(REQUESTS_PER_SECOND, BURST, nanoTime);
        this.keys = keys;
        Page html = Page.resource("page.html", "text/html; charset=utf-8");
        Page script = Page.resource("page.js", "text/javascript; charset=utf-8");
        Page style = Page.resource("page.css", "text/css; charset=utf-8");
        routes = Map.of(
                "/",
                uri -> html,
                "/page.js",
                uri -> script,
                "/page.css",
                uri -> style,
                "/healthz",
                uri -> condition(pages.alive()),
                "/readyz",
                uri -> condition(pages.ready()),
                "/metrics",
                uri -> slow(() -> new Page(200, METRICS_TYPE, utf8(pages.metrics()))),
                "/status.json",
                json(pages::statusJson),
                "/operations.json",
                json(pages::operationsJson),
                "/events.json",
                json(pages::eventsJson));
    }

    private Function<URI, Page> json(Function<Query, byte[]> answer) {
        return uri -> slow(() -> new Page(200, "application/json", answer.apply(Query.of(uri))));
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Page page = page(exchange);
            if (page.length() < LONG_BYTES) {
                answer(exchange, page);
            } else if (longAnswers.tryAcquire()) {
                try {
                    answer(exchange, page);
                } finally {
                    longAnswers.release();
                }
            } else {
                answer(exchange, Page.text(503, "busy with answers that are not read; try again"));
            }
        }
    }

    private Page page(HttpExchange exchange) {
        String caller = exchange.getRemoteAddress().getAddress().getHostAddress();
        if (keys.isPresent()) {
            try {
                caller = keys.get()
                        .identify((X509Certificate)
                                ((HttpsExchange) exchange).getSSLSession().getPeerCertificates()[0])
                        .name();
            } catch (CertificateException | SSLPeerUnverifiedException e) {
                return Page.text(403, String.valueOf(e.getMessage()));
            }
        }
        String method = exchange.getRequestMethod();
        if (!method.equals("GET") && !method.equals("HEAD")) {
            exchange.getResponseHeaders().set("Allow", ALLOWED);
            return Page.text(405, "method " + printable(method) + " is not allowed (expected: " + ALLOWED + ")");
        }
        String path = exchange.getRequestURI().getPath();
        Function<URI, Page> route = routes.get(path == null ? "" : path);
        if (route == null) {
            return Page.text(
                    404,
                    "there is no such page (expected: /, /status.json, /operations.json, /events.json, /metrics, /healthz or /readyz)");
        }
        if (!HEALTH_CHECKS.contains(path) && rate.reserve(caller, Duration.ZERO).isEmpty()) {
            return Page.text(
                    429,
                    "too many requests from " + caller + " (limit: " + REQUESTS_PER_SECOND + " a second); try again");
        }
        try {
            return route.apply(exchange.getRequestURI());
        } catch (ProblemException e) {
            return Page.text(
                    e.problem().kind() == ProblemKind.USAGE ? 400 : 503,
                    e.problem().what() + ": " + e.problem().why());
        } catch (RuntimeException e) {
            LOG.warn("page {} failed", path, e);
            return Page.text(500, "the page failed; the agent's log says why");
        }
    }

    private Page slow(Supplier<Page> page) {
        if (!slowPages.tryAcquire()) {
            return Page.text(503, "busy with requests for this page; try again");
        }
        try {
            return page.get();
        } finally {
            slowPages.release();
        }
    }

    private static Page condition(Condition condition) {
        return Page.text(condition.holds() ? 200 : 503, condition.text());
    }

    private static void answer(HttpExchange exchange, Page page) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Type", page.type());
        headers.set("Cache-Control", "no-store");
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("X-Frame-Options", "DENY");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set(
                "Content-Security-Policy",
                "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; base-uri 'none'; "
                        + "form-action 'none'; frame-ancestors 'none'");
        if (page.status() == 429 || page.status() == 503) {
            headers.set("Retry-After", "1");
        }
        if (exchange.getRequestMethod().equals("HEAD") || page.length() == 0) {
            headers.set("Content-Length", String.valueOf(page.length()));
            exchange.sendResponseHeaders(page.status(), -1);
            return;
        }
        exchange.sendResponseHeaders(page.status(), page.length());
        page.writeTo(exchange.getResponseBody());
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Ensures that a client's method name is never echoed back as markup. */
    private static String printable(String method) {
        return Optional.of(method)
                .filter(text -> text.matches("[A-Za-z]{1,20}"))
                .orElse("?");
    }
}
