package io.drover.hyperv.wsman;

import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import io.drover.hyperv.wsman.CimException.Kind;
import io.drover.hyperv.wsman.HttpExchanges.Answer;
import io.drover.hyperv.wsman.HttpExchanges.Broken;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Supplier;

/**
 * Sends encrypted requests over HTTP, and believes only encrypted answers that name their request. A login belongs to
 * its TCP connection, and is dropped with it after any failure. Thread-safe.
 */
final class SealedConnections implements AutoCloseable {
    /** After 30 s, the JDK's client replaces a connection without telling, and the host would not know the new one. */
    private static final Duration IDLE_MAX = Duration.ofSeconds(20);

    /** Kerberos needs one round trip, NTLM two, and Negotiate may try both. */
    private static final int LOGIN_STEPS_MAX = 5;

    private final WsmanSettings settings;
    private final Prover prover;
    private final Supplier<HttpClient> clients;
    private final MonotonicClock clock;
    private final Deque<Idle> idle = new ConcurrentLinkedDeque<>();
    private volatile boolean isClosed;

    /** The host's refusal of a password, which is not tried again, because that could lock the account. */
    private volatile Optional<CimException> wrongPassword = Optional.empty();

    /** The HTTP of one request, within its deadline. */
    interface Posts {
        /** Posts a step of a login, without a body. */
        HttpResponse<byte[]> logIn(HttpClient client, String authorization) throws Broken;

        HttpResponse<byte[]> send(HttpClient client, String contentType, byte[] body) throws Broken;
    }

    /** A client has no way to choose a connection, so each login has a client to itself. */
    private record Connection(HttpClient client, Prover.Proof proof) {
        void close() {
            client.shutdownNow();
            proof.close();
        }
    }

    private record Idle(Connection connection, Seal seal, Deadline usable) {}

    SealedConnections(WsmanSettings settings, Prover prover, Supplier<HttpClient> clients, MonotonicClock clock) {
        this.settings = settings;
        this.prover = prover;
        this.clients = clients;
        this.clock = clock;
    }

    /** Returns the decrypted answer. Logs in first, unless a connection is idle. */
    Answer send(Envelopes.Request request, Posts posts, Deadline forProof) throws Broken, InterruptedException {
        Optional<Idle> known = takeIdle();
        Connection connection = known.isPresent() ? known.get().connection() : open(forProof);
        boolean isKept = false;
        try {
            Seal seal = known.isPresent() ? known.get().seal() : logIn(connection, posts);
            byte[] body = SealedBodies.write(request.document(), seal);
            Answer answer = read(request, posts.send(connection.client(), SealedBodies.CONTENT_TYPE, body), seal);
            idle.push(new Idle(connection, seal, clock.in(IDLE_MAX)));
            isKept = true;
            return answer;
        } catch (Broken e) {
            // What has ended this connection has probably ended the others.
            closeIdle();
            throw e;
        } finally {
            if (!isKept) {
                connection.close();
            } else if (isClosed) {
                closeIdle();
            }
        }
    }

    private Optional<Idle> takeIdle() {
        for (Idle next = idle.poll(); next != null; next = idle.poll()) {
            if (!next.usable().isOver()) {
                return Optional.of(next);
            }
            next.connection().close();
        }
        return Optional.empty();
    }

    private Connection open(Deadline forProof) throws InterruptedException {
        if (wrongPassword.isPresent()) {
            throw wrongPassword.get();
        }
        Prover.Proof proof = prover.begin(Optional.empty(), forProof);
        return new Connection(clients.get(), proof);
    }

    private Seal logIn(Connection connection, Posts posts) throws Broken {
        Prover.Proof proof = connection.proof();
        for (int step = 0; step < LOGIN_STEPS_MAX; step++) {
            HttpResponse<byte[]> response = posts.logIn(connection.client(), proof.authorization());
            int status = response.statusCode();
            if (status != HTTP_OK && status != HTTP_UNAUTHORIZED) {
                throw WsmanSession.refusal(status, "the login at " + settings.endpoint(), settings)
                        .orElseGet(() -> CimException.protocol(
                                settings.endpoint() + " answers the login with HTTP " + status + " (expected: WinRM)"));
            }
            Optional<byte[]> token = Prover.token(response.headers());
            boolean isContinued = token.isPresent() && proof.proceed(token.get());
            if (status == HTTP_OK) {
                return proof.seal()
                        .orElseThrow(() -> CimException.protocol(
                                settings.endpoint() + " has not proven that it has the key of the login"));
            } else if (!isContinued) {
                break;
            }
        }
        CimException refused = WsmanSession.refusal(HTTP_UNAUTHORIZED, "the login at " + settings.endpoint(), settings)
                .orElseThrow();
        if (settings.authentication() instanceof WsmanAuthentication.Negotiate) {
            wrongPassword = Optional.of(refused);
        }
        throw refused;
    }

    /** Anybody on the way can write a status or a clear body, so neither proves that the request did not run. */
    private Answer read(Envelopes.Request request, HttpResponse<byte[]> response, Seal seal) throws Broken {
        int status = response.statusCode();
        try {
            if (SealedBodies.isSealed(
                    response.headers().firstValue("Content-Type").orElse(""))) {
                byte[] document = SealedBodies.read(response.body(), seal);
                checkRelation(request, document);
                return new Answer(status == HTTP_OK ? HTTP_OK : HTTP_INTERNAL_ERROR, document);
            } else if (status == HTTP_UNAUTHORIZED) {
                throw new Broken(new IOException("the host has forgotten the login, or cannot decrypt"), true);
            }
            throw CimException.protocol("it is not encrypted (HTTP " + status + ")");
        } catch (CimException e) {
            throw CimException.of(
                            Kind.PROTOCOL,
                            request.what() + " at " + settings.endpoint() + ": the answer is refused: "
                                    + e.getMessage())
                    .outcomeUnknown(true)
                    .cause(e)
                    .build();
        }
    }

    /** The JDK takes an earlier answer again once the number in its clear header is raised. That holds for faults too. */
    private void checkRelation(Envelopes.Request request, byte[] document) {
        String relatesTo = WsmanSession.relatesTo(XmlReader.read("its text", document, settings.limits()))
                .orElse("");
        if (!relatesTo.equalsIgnoreCase(request.messageId())) {
            throw CimException.protocol(relatesTo.isEmpty() ? "it names no request" : "it belongs to another request");
        }
    }

    private void closeIdle() {
        for (Idle next = idle.poll(); next != null; next = idle.poll()) {
            next.connection().close();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        closeIdle();
    }
}
