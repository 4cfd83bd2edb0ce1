package io.drover.sim.hyperv.wire;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.drover.sim.hyperv.host.Timeline;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.misbehaviour.Misbehaviours;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * One host's loopback listener for {@code /wsman} over HTTP or HTTPS. An unencrypted body over HTTP is accepted only
 * with Basic, because Windows rejects unsealed messages by default. With Kerberos, see {@link EncryptedSessions}.
 */
public final class HttpEndpoint implements AutoCloseable {
    private static final int REQUEST_MAX = 500 << 10;
    private static final int IGNORED_MAX = 64 << 20;
    private static final int THREADS_MAX = 256;
    private static final String PATH = "/wsman";
    private static final String ANONYMOUS_PATH = "/wsman-anon/identify";
    private static final String MEDIA_TYPE = "application/soap+xml";

    private final HttpServer server;
    private final ExecutorService threads;
    private final WsmanService service;
    private final Timeline timeline;
    private final Misbehaviours misbehaviours;
    private final List<Authentication> authentications;
    private final Optional<EncryptedSessions> encrypted;

    /**
     * Opens the port.
     *
     * @param place a loopback address, with port 0 for any
     * @param tls empty for plain HTTP
     * @param authentications a caller must pass one of these
     * @param encrypted lets callers of HTTP log in with Kerberos, and then send encrypted bodies
     * @param timeline gives each request its turn, and delays answers
     */
    public HttpEndpoint(
            InetSocketAddress place,
            Optional<SSLContext> tls,
            List<Authentication> authentications,
            Optional<EncryptedSessions> encrypted,
            WsmanService service,
            Timeline timeline,
            Misbehaviours misbehaviours)
            throws IOException {
        this.encrypted = encrypted;
        this.service = service;
        this.timeline = timeline;
        this.misbehaviours = misbehaviours;
        this.authentications = List.copyOf(authentications);
        if (tls.isPresent()) {
            HttpsServer secure = Listeners.secure(place);
            secure.setHttpsConfigurator(new Configurator(tls.get()));
            server = secure;
        } else {
            server = Listeners.plain(place);
        }
        server.createContext("/", this::handle);
        threads = new ThreadPoolExecutor(
                0,
                THREADS_MAX,
                1,
                TimeUnit.MINUTES,
                new SynchronousQueue<>(),
                task -> {
                    Thread thread = new Thread(
                            task, "hyperv-host-" + server.getAddress().getPort());
                    thread.setDaemon(true);
                    return thread;
                },
                new ThreadPoolExecutor.CallerRunsPolicy());
        server.setExecutor(threads);
        server.start();
    }

    public int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (misbehaviours.has(Misbehaviour.CONNECTIONS_RESET)) {
                return;
            }
            byte[] request = withByteOrder(exchange, read(exchange.getRequestBody()));
            Optional<WsmanService.Answer> anonymous = Optional.empty();
            if (isStranger(exchange)) {
                anonymous = service.answerAnonymously(request);
            }
            if (!isOurs(exchange)) {
                send(exchange, 404, "");
            } else if (!exchange.getRequestMethod().equals("POST")) {
                send(exchange, 405, "");
            } else if (anonymous.isPresent()) {
                send(exchange, anonymous.get().status(), anonymous.get().envelope());
            } else if (encrypted.isPresent() && EncryptedSessions.isMeant(exchange)) {
                handleEncrypted(exchange, request, encrypted.get());
            } else if (!isAllowed(exchange)) {
                refuse(exchange);
            } else if (!isSoap(exchange)) {
                send(exchange, 415, "");
            } else {
                Optional<WsmanService.Answer> answer = answer(request);
                if (answer.isPresent()) {
                    send(exchange, answer.get().status(), answer.get().envelope());
                }
            }
        }
    }

    private void handleEncrypted(HttpExchange exchange, byte[] body, EncryptedSessions sessions) throws IOException {
        Optional<EncryptedSessions.Session> session =
                misbehaviours.has(Misbehaviour.UNAUTHORIZED) ? Optional.empty() : sessions.of(exchange);
        Optional<byte[]> request = session.flatMap(each -> each.decrypt(exchange, body));
        if (session.isPresent() && body.length == 0) {
            send(exchange, 200, "");
        } else if (session.isEmpty() || request.isEmpty()) {
            sessions.end(exchange);
            exchange.getResponseHeaders().remove("WWW-Authenticate");
            refuse(exchange);
        } else {
            Optional<WsmanService.Answer> answer = answer(request.get());
            if (answer.isPresent()) {
                byte[] sealed = session.get().encrypt(answer.get().envelope());
                send(exchange, answer.get().status(), EncryptedSessions.CONTENT_TYPE, sealed);
            }
        }
    }

    private void refuse(HttpExchange exchange) throws IOException {
        new NtlmChallenge(service.hostName()).addTo(exchange);
        encrypted.ifPresent(_ -> exchange.getResponseHeaders().add("WWW-Authenticate", "Negotiate"));
        authentications.forEach(each -> each.challenges()
                .forEach(challenge -> exchange.getResponseHeaders().add("WWW-Authenticate", challenge)));
        send(exchange, 401, "");
    }

    /** Paths are case-insensitive, as on Windows. */
    private static boolean isOurs(HttpExchange exchange) {
        String path = pathOf(exchange);
        return path.equals(PATH) || path.startsWith(PATH + "/") || path.equals(ANONYMOUS_PATH);
    }

    private static String pathOf(HttpExchange exchange) {
        return exchange.getRequestURI().getPath().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the caller asks for an anonymous Identify, which hosts answer for anyone. */
    private static boolean isStranger(HttpExchange exchange) {
        String said = exchange.getRequestHeaders().getFirst("WSMANIDENTIFY");
        return pathOf(exchange).equals(ANONYMOUS_PATH) || (said != null && said.equalsIgnoreCase("unauthenticated"));
    }

    /** Returns empty if no answer is to be sent. Closing the exchange without one closes the connection. */
    private Optional<WsmanService.Answer> answer(byte[] request) throws IOException {
        if (!service.meter().admit()) {
            return Optional.empty();
        }
        WsmanService.Answer answer = timeline.inTurn(() -> service.answer(request));
        if (!answer.delay().isZero()) {
            timeline.await(answer.delay());
        }
        return misbehaviours.has(Misbehaviour.ANSWERS_LOST) || misbehaviours.has(Misbehaviour.CONNECTIONS_RESET)
                ? Optional.empty()
                : Optional.of(answer);
    }

    private boolean isAllowed(HttpExchange exchange) {
        return !misbehaviours.has(Misbehaviour.UNAUTHORIZED)
                && authentications.stream().anyMatch(each -> each.isGood(exchange));
    }

    private static boolean isSoap(HttpExchange exchange) {
        String type = exchange.getRequestHeaders().getFirst("Content-Type");
        return type != null && MEDIA_TYPE.equalsIgnoreCase(type.split(";", 2)[0].strip());
    }

    /** Adds a byte order mark for the XML parser, because Windows clients declare UTF-16 only in the header. */
    private static byte[] withByteOrder(HttpExchange exchange, byte[] bytes) {
        String type = exchange.getRequestHeaders().getFirst("Content-Type");
        boolean isWide = type != null && type.toLowerCase(Locale.ROOT).contains("utf-16");
        if (!isWide || bytes.length < 2 || (bytes[0] == 0) == (bytes[1] == 0)) {
            return bytes;
        }
        byte[] marked = new byte[bytes.length + 2];
        marked[0] = (byte) (bytes[0] == 0 ? 0xFE : 0xFF);
        marked[1] = (byte) (bytes[0] == 0 ? 0xFF : 0xFE);
        System.arraycopy(bytes, 0, marked, 2, bytes.length);
        return marked;
    }

    /** Drains an oversized request, up to a limit, so that the caller receives the service's error. */
    private static byte[] read(InputStream body) throws IOException {
        byte[] bytes = body.readNBytes(REQUEST_MAX + 1);
        byte[] rest = new byte[8192];
        int ignored = 0;
        int count = bytes.length > REQUEST_MAX ? body.read(rest) : -1;
        while (count >= 0 && ignored < IGNORED_MAX) {
            ignored += count;
            count = body.read(rest);
        }
        return bytes;
    }

    private void send(HttpExchange exchange, int status, String envelope) throws IOException {
        send(exchange, status, "application/soap+xml;charset=UTF-8", envelope.getBytes(StandardCharsets.UTF_8));
    }

    private void send(HttpExchange exchange, int status, String type, byte[] bytes) throws IOException {
        if (status != 200 && status != 401 && !misbehaviours.has(Misbehaviour.FAULTS_WITH_TOKEN)) {
            exchange.getResponseHeaders().remove("WWW-Authenticate");
        }
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.getResponseHeaders().set("Server", "Microsoft-HTTPAPI/2.0");
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        if (bytes.length > 0) {
            exchange.getResponseBody().write(bytes);
        }
    }

    /** Requests a client certificate but does not require one. */
    private static final class Configurator extends HttpsConfigurator {
        Configurator(SSLContext context) {
            super(context);
        }

        @Override
        public void configure(HttpsParameters parameters) {
            SSLParameters wanted = getSSLContext().getDefaultSSLParameters();
            wanted.setWantClientAuth(true);
            parameters.setSSLParameters(wanted);
        }
    }
}
