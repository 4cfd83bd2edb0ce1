package io.drover.api.http;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.platform.polling.MonotonicClock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * Serves the web page, the API, the JSON pages, {@code /metrics}, {@code /healthz} and {@code /readyz}. Threads, queued
 * requests, connections and durations are limited, so flooding this port cannot harm the rest of the agent.
 */
public final class PageServer implements AutoCloseable {
    /** Calls and streams end by then, which is before the server would cut them off. */
    static final Duration ANSWER_LIMIT = Duration.ofSeconds(18);

    /** One more than the limited kinds of answers can take, for health checks. */
    private static final int THREADS = Routes.SLOW_PAGES_MAX
            + Routes.QUERIES_MAX
            + Routes.CHANGES_MAX
            + Entrance.ATTEMPTS_MAX
            + Router.LONG_ANSWERS_MAX
            + Router.STREAMS_MAX
            + 1;

    private static final int REQUESTS_WAITING_MAX = 64;
    private static final int BACKLOG = 64;
    private static final int THREAD_IDLE_SECONDS = 10;

    private final HttpServer server;
    private final ThreadPoolExecutor workers;

    private PageServer(HttpServer server, ThreadPoolExecutor workers) {
        this.server = server;
        this.workers = workers;
    }

    /**
     * Starts the server.
     *
     * @param address where to listen; port 0 picks a free port
     * @param access if present, only HTTPS is served, and only to those who have a login or a certificate
     * @throws RequestException if the address cannot be bound
     */
    public static PageServer start(InetSocketAddress address, Optional<PageAccess> access, Pages pages) {
        return start(address, access, pages, MonotonicClock.SYSTEM::nanos);
    }

    static PageServer start(
            InetSocketAddress address, Optional<PageAccess> access, Pages pages, LongSupplier nanoTime) {
        setLimits();
        HttpServer server;
        try {
            server = access.isPresent() ? secure(address, access.get().tls()) : HttpServer.create(address, BACKLOG);
        } catch (IOException | IllegalArgumentException e) {
            throw new RequestException(RequestError.of(
                    ErrorKind.FAILED,
                    "cannot serve the web UI on " + address.getHostString() + ":" + address.getPort(),
                    String.valueOf(e.getMessage()),
                    "set http in the configuration file to a free port of this machine",
                    "stop the program that listens there"));
        }
        ThreadPoolExecutor workers = workers();
        server.setExecutor(workers);
        server.createContext("/", new Router(pages, access, nanoTime));
        server.start();
        return new PageServer(server, workers);
    }

    private static HttpServer secure(InetSocketAddress address, SSLContext tls) throws IOException {
        HttpsServer server = HttpsServer.create(address, BACKLOG);
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
                parameters.setWantClientAuth(true);
                connection.setSSLParameters(parameters);
            }
        });
        return server;
    }

    public int port() {
        return server.getAddress().getPort();
    }

    /** Stops the server and aborts requests in flight. */
    @Override
    public void close() {
        server.stop(0);
        workers.shutdownNow();
    }

    /** A request that finds all threads busy and the queue full is dropped with its connection. */
    private static ThreadPoolExecutor workers() {
        ThreadPoolExecutor workers = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                THREAD_IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(REQUESTS_WAITING_MAX),
                Thread.ofPlatform().name("http-", 1).daemon().factory());
        workers.allowCoreThreadTimeOut(true);
        return workers;
    }

    /**
     * The JDK's server reads its limits from system properties, once per process. Command-line values take precedence.
     * Without limits, a silent client ties up a thread forever.
     */
    private static void setLimits() {
        setIfAbsent("jdk.httpserver.maxConnections", "100");
        setIfAbsent("sun.net.httpserver.maxIdleConnections", "20");
        // Seconds.
        setIfAbsent("sun.net.httpserver.idleInterval", "30");
        setIfAbsent("sun.net.httpserver.maxReqTime", "10");
        setIfAbsent("sun.net.httpserver.maxRspTime", "25");
        setIfAbsent("sun.net.httpserver.maxReqHeaders", "100");
        // Bytes.
        setIfAbsent("sun.net.httpserver.maxReqHeaderSize", "65536");
        // Without this, a response's last packet waits 40 ms for the client's delayed ACK.
        setIfAbsent("sun.net.httpserver.nodelay", "true");
    }

    private static void setIfAbsent(String property, String value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }
}
