package io.drover.hyperv.wsman;

import io.drover.hyperv.wsman.CimException.Kind;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.platform.remote.BoundedBody;
import io.drover.platform.remote.RemoteText;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Sends requests to one host over a bounded number of connections, one request at a time on each. Uses HTTP/1.1 with no
 * redirects and no proxy. Thread-safe.
 */
final class HttpExchanges implements AutoCloseable {
    private static final int UNAUTHORIZED = 401;

    private final WsmanSettings settings;
    private final Prover prover;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("wsman-http").daemon().factory());
    private final Optional<HttpClient> shared;

    /** A client has no way to choose a connection, so a login with a challenge gets a client to itself. */
    private final Queue<HttpClient> idle = new ConcurrentLinkedQueue<>();

    private final Optional<SealedConnections> sealed;
    private final Semaphore connections;
    private final Map<NotedBody, Future<?>> underWay = new ConcurrentHashMap<>();
    private volatile boolean closed;
    private volatile Optional<X509Certificate> certificate = Optional.empty();

    /** Whether requests go to loopback, which works while the host's own address has no link. */
    private volatile boolean isOnLoopback;

    HttpExchanges(WsmanSettings settings, Prover prover) {
        this(settings, prover, MonotonicClock.SYSTEM);
    }

    /** Takes the clock that says how long a connection has been idle. */
    HttpExchanges(WsmanSettings settings, Prover prover, MonotonicClock clock) {
        this.settings = settings;
        this.prover = prover;
        this.connections = new Semaphore(settings.limits().connections(), true);
        this.isOnLoopback = settings.isOwnHost();
        this.sealed = settings.isSealed()
                ? Optional.of(new SealedConnections(settings, prover, () -> client(settings, threads), clock))
                : Optional.empty();
        this.shared = prover.needsChallenge() || settings.isSealed()
                ? Optional.empty()
                : Optional.of(client(settings, threads));
    }

    private static HttpClient client(WsmanSettings settings, ExecutorService threads) {
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(settings.limits().connectTimeout())
                .executor(threads);
        settings.tls().ifPresent(builder::sslContext);
        return builder.sslParameters(tlsParameters(settings)).build();
    }

    private static SSLParameters tlsParameters(WsmanSettings settings) {
        SSLParameters parameters = new SSLParameters();
        if (settings.isOwnHost()) {
            // The certificate is checked against this name, whatever the address.
            parameters.setServerNames(
                    List.of(new SNIHostName(settings.endpoint().getHost())));
        }
        if (settings.authentication() instanceof WsmanAuthentication.ClientCertificate) {
            // With TLS 1.3, WinRM asks for the certificate after the handshake, which Java does not implement.
            parameters.setProtocols(new String[] {"TLSv1.2"});
        }
        return parameters;
    }

    /** Returns the certificate that the host has shown last; empty before its first answer, and without TLS. */
    Optional<X509Certificate> certificate() {
        return certificate;
    }

    private static Optional<X509Certificate> certificateOf(SSLSession session) {
        try {
            return Optional.of((X509Certificate) session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    /** An HTTP status and the complete body. */
    static final class Answer {
        private final int status;
        private final byte[] body;

        Answer(int status, byte[] body) {
            this.status = status;
            this.body = body;
        }

        int status() {
            return status;
        }

        byte[] body() {
            return body;
        }
    }

    /** A connection failed without delivering a response. */
    static final class Broken extends Exception {
        private static final long serialVersionUID = 1;
        private final boolean sent;

        Broken(Throwable cause, boolean sent) {
            super(cause);
            this.sent = sent;
        }
    }

    /**
     * Sends a request. If the host had closed a pooled connection, retries once, but only if nothing was sent or the
     * request is idempotent.
     *
     * @param repeatable whether the request is idempotent
     * @param forProof until when to wait for a ticket
     * @throws CimException if there is no answer
     */
    Answer send(Envelopes.Request request, boolean repeatable, Deadline deadline, Deadline forProof) {
        return attempt(request, repeatable, deadline, () -> sendOnce(request, deadline, forProof));
    }

    /** Returns the names of the schemes with which the host lets callers log in. Sends no credentials. */
    List<String> schemes(Deadline deadline) {
        Envelopes.Request request = new Envelopes.Request("connecting", "", "");
        HttpClient client = client(settings, threads);
        try {
            HttpResponse<byte[]> response = attempt(
                    request,
                    true,
                    deadline,
                    () -> await(
                            client,
                            request,
                            post(WsmanNames.CONTENT_TYPE, BodyPublishers.noBody())
                                    .build(),
                            new NotedBody(""),
                            deadline));
            int status = response.statusCode();
            if (status != UNAUTHORIZED) {
                throw WsmanSession.refusal(status, request.what() + " at " + settings.endpoint(), settings)
                        .orElseGet(
                                () -> CimException.protocol(about(request) + "HTTP " + status + " (expected: WinRM)"));
            }
            return Prover.challenges(response.headers()).stream()
                    .map(each -> RemoteText.of(each.split(" ", 2)[0]))
                    .filter(each -> !each.isEmpty())
                    .toList();
        } finally {
            client.shutdownNow();
        }
    }

    private interface Attempt<T> {
        T run() throws Broken, InterruptedException;
    }

    private <T> T attempt(Envelopes.Request request, boolean repeatable, Deadline deadline, Attempt<T> attempt) {
        for (boolean again = false; ; again = true) {
            boolean wasOnLoopback = isOnLoopback;
            try {
                return attempt.run();
            } catch (Broken e) {
                if (closed) {
                    // A cancelled exchange may end as a broken one.
                    throw cancelled(request, e.sent, "the session was closed");
                }
                if (settings.isOwnHost() && e.getCause() instanceof ConnectException) {
                    // A policy may keep WinRM from listening on loopback.
                    isOnLoopback = !wasOnLoopback;
                    if (!again) {
                        continue;
                    }
                }
                if (again || !isConnectionLost(e) || (e.sent && !repeatable) || deadline.isOver()) {
                    throw failure(request, e);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw cancelled(request, false, "interrupted");
            }
        }
    }

    /** Makes a proof without sending it, and throws a {@link CimException} if there are no credentials. */
    void tryToProve(Deadline deadline) throws InterruptedException {
        prover.begin(certificate, deadline).close();
    }

    private Answer sendOnce(Envelopes.Request request, Deadline deadline, Deadline forProof)
            throws Broken, InterruptedException {
        if (closed) {
            throw cancelled(request, false, "the session is closed");
        }
        if (!connections.tryAcquire(deadline.remainingNs(), TimeUnit.NANOSECONDS)) {
            throw CimException.of(
                            Kind.BUSY,
                            about(request) + "all " + settings.limits().connections() + " connections were in use for "
                                    + deadline.whole())
                    .build();
        }
        try {
            if (sealed.isPresent()) {
                return sealed.get().send(request, posts(request, deadline), forProof);
            }
            Optional<Answer> answer = sendProven(request, deadline, forProof, true);
            // A request that failed authentication did not run, so it is always safe to resend.
            return answer.isPresent()
                    ? answer.get()
                    : sendProven(request, deadline, forProof, false).orElseThrow();
        } finally {
            connections.release();
        }
    }

    /**
     * Sends an authenticated request.
     *
     * @param mayRenew whether another attempt is possible
     * @return empty if the credential was rejected and a fresh one may be available
     */
    private Optional<Answer> sendProven(
            Envelopes.Request request, Deadline deadline, Deadline forProof, boolean mayRenew)
            throws Broken, InterruptedException {
        Optional<X509Certificate> assumed = certificate;
        HttpClient client =
                shared.or(() -> Optional.ofNullable(idle.poll())).orElseGet(() -> client(settings, threads));
        try (Prover.Proof proof = prover.begin(assumed, forProof)) {
            if (prover.needsChallenge()) {
                HttpResponse<byte[]> challenge = challenge(client, request, proof.authorization(), deadline);
                Optional<byte[]> token = Prover.token(challenge.headers());
                if (token.isEmpty()) {
                    return Optional.of(new Answer(UNAUTHORIZED, new byte[0]));
                }
                proof.answer(token.get(), challenge.sslSession().flatMap(HttpExchanges::certificateOf));
            }
            NotedBody body = new NotedBody(request.document());
            HttpResponse<byte[]> response = await(client, request, http(proof.authorization(), body), body, deadline);
            Optional<X509Certificate> shown = response.sslSession().flatMap(HttpExchanges::certificateOf);
            certificate = shown;
            if (response.statusCode() == UNAUTHORIZED && proof.isOutdated(shown) && mayRenew && !deadline.isOver()) {
                return Optional.empty();
            }
            proof.check(response.statusCode(), response.headers());
            return Optional.of(new Answer(response.statusCode(), response.body()));
        } finally {
            if (shared.isEmpty()) {
                idle.add(client);
            }
        }
    }

    /** Asks without a body, so the request itself is still unsent if this fails. */
    private HttpResponse<byte[]> challenge(
            HttpClient client, Envelopes.Request request, String authorization, Deadline deadline) throws Broken {
        return await(client, request, http(authorization, BodyPublishers.noBody()), new NotedBody(""), deadline);
    }

    private SealedConnections.Posts posts(Envelopes.Request request, Deadline deadline) {
        return new SealedConnections.Posts() {
            @Override
            public HttpResponse<byte[]> logIn(HttpClient client, String authorization) throws Broken {
                return challenge(client, request, authorization, deadline);
            }

            @Override
            public HttpResponse<byte[]> send(HttpClient client, String contentType, byte[] bytes) throws Broken {
                NotedBody body = new NotedBody(bytes);
                return await(client, request, post(contentType, body).build(), body, deadline);
            }
        };
    }

    private URI loopback() {
        URI named = settings.endpoint();
        return URI.create(named.getScheme() + "://127.0.0.1:" + named.getPort() + named.getRawPath());
    }

    private HttpRequest http(String authorization, BodyPublisher body) {
        return post(WsmanNames.CONTENT_TYPE, body)
                .header("Authorization", authorization)
                .build();
    }

    private HttpRequest.Builder post(String contentType, BodyPublisher body) {
        return HttpRequest.newBuilder(isOnLoopback ? loopback() : settings.endpoint())
                .header("Content-Type", contentType)
                .POST(body);
    }

    private HttpResponse<byte[]> await(
            HttpClient client, Envelopes.Request request, HttpRequest http, NotedBody body, Deadline deadline)
            throws Broken {
        Future<HttpResponse<byte[]>> answer = threads.submit(() -> exchange(client, http));
        underWay.put(body, answer);
        try {
            if (closed) {
                throw cancelled(request, !body.withdraw(), "the session is closed");
            }
            return answer.get(deadline.remainingNs(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw CimException.of(Kind.TIMED_OUT, about(request) + "no complete answer within " + deadline.whole())
                    .outcomeUnknown(!body.withdraw())
                    .cause(e)
                    .build();
        } catch (ExecutionException e) {
            throw new Broken(e.getCause() == null ? e : e.getCause(), !body.withdraw());
        } catch (CancellationException e) {
            throw cancelled(request, !body.withdraw(), "the session was closed");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw cancelled(request, !body.withdraw(), "interrupted");
        } finally {
            underWay.remove(body);
            // Closes the connection if the response is still pending, and otherwise does nothing.
            answer.cancel(true);
        }
    }

    /**
     * Blocks until it is interrupted, which cancels the exchange. {@code sendAsync} would answer through the common pool,
     * which other work can block, and which starts a thread for each task on two processors.
     */
    private HttpResponse<byte[]> exchange(HttpClient client, HttpRequest http) throws Exception {
        try {
            return client.send(
                    http, headers -> new BoundedBody(settings.limits().answerBytes()));
        } catch (IOException e) {
            // The client wraps each failure to add its caller's stack.
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    private static boolean isConnectionLost(Broken broken) {
        Throwable cause = broken.getCause();
        return cause instanceof IOException
                && !(cause instanceof ConnectException)
                && !(cause instanceof HttpConnectTimeoutException)
                && !(cause instanceof SSLException)
                && !isTooLarge(cause);
    }

    private CimException failure(Envelopes.Request request, Broken broken) {
        Throwable cause = broken.getCause() == null ? broken : broken.getCause();
        if (isTooLarge(cause)) {
            return CimException.of(
                            Kind.PROTOCOL,
                            about(request) + "the answer is larger than "
                                    + settings.limits().answerBytes() + " bytes")
                    .outcomeUnknown(true)
                    .remedy("expected: a narrower query, or a larger limit")
                    .build();
        }
        CimException.Builder builder = isTls(cause) ? tls(request, cause) : transport(request, cause, broken.sent);
        return builder.outcomeUnknown(broken.sent).cause(cause).build();
    }

    private CimException.Builder tls(Envelopes.Request request, Throwable cause) {
        return CimException.of(Kind.TLS, about(request) + "no TLS: " + reason(cause))
                .remedy("expected: a certificate for " + settings.endpoint().getHost()
                        + " from an authority that is trusted here");
    }

    private CimException.Builder transport(Envelopes.Request request, Throwable cause, boolean sent) {
        return sent
                ? CimException.of(Kind.TRANSPORT, about(request) + "the connection broke: " + reason(cause))
                : CimException.of(Kind.TRANSPORT, about(request) + "no connection: " + reason(cause))
                        .remedy("expected: a host that is up, with WinRM listening there");
    }

    private static boolean isTls(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof SSLException || each instanceof CertificateException) {
                return true;
            }
        }
        return false;
    }

    private static boolean isTooLarge(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof BoundedBody.TooLarge) {
                return true;
            }
        }
        return false;
    }

    /** The innermost cause is the most informative. */
    private static String reason(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && !(cause instanceof CertificateException)) {
            cause = cause.getCause();
        }
        String message = cause.getMessage() == null ? "" : ": " + cause.getMessage();
        return RemoteText.of(cause.getClass().getSimpleName() + message);
    }

    private CimException cancelled(Envelopes.Request request, boolean sent, String why) {
        return CimException.of(Kind.CANCELLED, about(request) + why)
                .outcomeUnknown(sent)
                .build();
    }

    private String about(Envelopes.Request request) {
        return request.what() + " at " + settings.endpoint() + ": ";
    }

    /** Cancels requests in flight, and closes the connections without waiting for that. */
    @Override
    public void close() {
        closed = true;
        underWay.values().forEach(each -> each.cancel(true));
        shared.ifPresent(HttpClient::shutdown);
        idle.forEach(HttpClient::shutdown);
        sealed.ifPresent(SealedConnections::close);
        prover.close();
    }
}
