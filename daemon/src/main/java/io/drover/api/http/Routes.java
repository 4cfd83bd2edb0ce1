package io.drover.api.http;

import com.google.common.base.Suppliers;
import com.sun.net.httpserver.HttpExchange;
import io.drover.api.http.Pages.Condition;
import io.drover.tls.AccessRole;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The table of all paths. They must match exactly, and never name a file. Thread-safe. */
final class Routes {
    /** Limits concurrent pages that may block on the rest of the agent, so other pages always get a thread. */
    static final int SLOW_PAGES_MAX = 2;

    static final int QUERIES_MAX = 6;

    /** Changes have places of their own, so that viewers cannot crowd operators out. */
    static final int CHANGES_MAX = 4;

    private static final String METRICS_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    /** Makes a page. */
    interface Handler {
        Page answer(HttpExchange exchange, Visitor visitor) throws IOException;
    }

    /**
     * One path.
     *
     * @param isPost whether it takes POST; otherwise GET and HEAD
     * @param role the least role that may use it
     */
    record Route(boolean isPost, AccessRole role, Handler handler) {}

    private final Semaphore slowPages = new Semaphore(SLOW_PAGES_MAX);
    private final Semaphore queries = new Semaphore(QUERIES_MAX);
    private final Semaphore changes = new Semaphore(CHANGES_MAX);
    private final Map<String, Route> routes = new HashMap<>();
    private final LiveStatus live;
    private final String scheme;

    Routes(Pages pages, Optional<PageAccess> access, LongSupplier nanoTime) {
        this.live = new LiveStatus(pages::status, nanoTime);
        this.scheme = access.isPresent() ? "https" : "http";
        List<ApiMethod> methods = access.isPresent() ? ApiMethod.all() : ApiMethod.withoutTls();
        get("/", this::index);
        PageFiles.assets().forEach((path, file) -> get(path, (exchange, visitor) -> file.get()));
        get("/live", (exchange, visitor) -> {
            Selection selection = Query.selection(exchange.getRequestURI());
            Optional<String> lastId =
                    Optional.ofNullable(exchange.getRequestHeaders().getFirst("Last-Event-ID"));
            return Page.events(events -> live.stream(selection, visitor, scheme, lastId, events));
        });
        get("/healthz", (exchange, visitor) -> condition(pages.alive()));
        get("/readyz", (exchange, visitor) -> condition(pages.ready()));
        get(
                "/metrics",
                limited(slowPages, (exchange, visitor) -> new Page(200, METRICS_TYPE, Page.utf8(pages.metrics()))));
        get("/status.json", json(pages::statusJson));
        get("/operations.json", json(pages::operationsJson));
        get("/events.json", json(pages::eventsJson));
        Supplier<Page> openApi = Suppliers.memoize(() -> OpenApi.document(methods));
        get(ApiMethod.PREFIX + "openapi.json", (exchange, visitor) -> openApi.get());
        ApiCalls api = new ApiCalls(pages::agent, access);
        for (ApiMethod method : methods) {
            routes.put(
                    method.path(),
                    new Route(
                            true,
                            method.role(),
                            limited(
                                    method.role() == AccessRole.VIEWER ? queries : changes,
                                    (exchange, visitor) -> api.answer(method, exchange, visitor))));
        }
    }

    Optional<Route> find(String path) {
        return Optional.ofNullable(routes.get(path));
    }

    private void get(String path, Handler handler) {
        routes.put(path, new Route(false, AccessRole.VIEWER, handler));
    }

    /** The page may ask the other agents whether they are there, and nothing else outside. */
    private Page index(HttpExchange exchange, Visitor visitor) {
        if (slowPages.tryAcquire()) {
            try {
                exchange.getResponseHeaders()
                        .set(Router.POLICY, Router.policy(LiveStatus.others(live.status(), scheme)));
            } catch (RuntimeException agentIsStarting) {
                // The page keeps asking for the status by itself. An error page would stay until somebody reloads it.
                exchange.getResponseHeaders().set(Router.POLICY, Router.policy(List.of()));
            } finally {
                slowPages.release();
            }
        }
        return PageFiles.index();
    }

    private Handler json(Function<Query, byte[]> answer) {
        return limited(
                slowPages,
                (exchange, visitor) -> new Page(200, Page.JSON, answer.apply(Query.of(exchange.getRequestURI()))));
    }

    private static Handler limited(Semaphore places, Handler handler) {
        return (exchange, visitor) -> {
            if (!places.tryAcquire()) {
                return Router.refusal(exchange, 503, "busy with requests for this page; try again");
            }
            try {
                return handler.answer(exchange, visitor);
            } finally {
                places.release();
            }
        };
    }

    private static Page condition(Condition condition) {
        return Page.text(condition.holds() ? 200 : 503, condition.text());
    }
}
