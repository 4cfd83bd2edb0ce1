package io.drover.fencing.redfish;

import io.drover.fencing.FencingException;
import io.drover.fencing.Secret;
import io.drover.fencing.redfish.ServiceConnection.Answer;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * A login at a Redfish service. It is kept, because logging in is slow and fills the controller's log. Controllers allow
 * only a few, so one that is not used is ended. Thread-safe.
 */
final class Login {
    private static final Logger LOG = LoggerFactory.getLogger(Login.class);
    private static final String SESSIONS = ServiceConnection.ROOT + "SessionService/Sessions";

    /** Longer than the time between two health checks, and shorter than controllers keep an idle login. */
    private static final Duration IDLE = Duration.ofSeconds(150);

    private static final Duration LOGOUT_TIMEOUT = Duration.ofSeconds(1);

    private final ServiceConnection connection;
    private final String user;
    private final Lock loggingIn = new ReentrantLock();
    private final AtomicReference<@Nullable Granted> current = new AtomicReference<>();
    private volatile Deadline idleAt = MonotonicClock.SYSTEM.in(IDLE);
    private volatile String sessions = SESSIONS;

    /** @param location the path by which it is ended, if the service has named one */
    private record Granted(String token, Optional<String> location) {}

    Login(ServiceConnection connection, String user) {
        this.connection = connection;
        this.user = user;
    }

    /**
     * Returns the token of the login, and logs in if there is none.
     *
     * @throws FencingException if the service does not answer, or refuses
     */
    String token(Secret password, Deadline deadline) {
        try {
            if (!loggingIn.tryLock(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)) {
                throw new FencingException("login of " + user + ": no answer in time");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FencingException("login of " + user + ": interrupted", e);
        }
        try {
            idleAt = MonotonicClock.SYSTEM.in(IDLE);
            Granted granted = current.get();
            if (granted == null) {
                granted = logIn(password, deadline);
                current.set(granted);
                endWhenIdle(granted.token);
            }
            return granted.token;
        } finally {
            loggingIn.unlock();
        }
    }

    private Granted logIn(Secret password, Deadline deadline) {
        JsonNode login =
                JsonNodeFactory.instance.objectNode().put("UserName", user).put("Password", password.reveal());
        Answer answer = connection.send("POST", sessions, null, login, deadline);
        if (answer.status() == HttpURLConnection.HTTP_NOT_FOUND
                || answer.status() == HttpURLConnection.HTTP_BAD_METHOD) {
            // Before Redfish 1.6, a service could choose the path.
            sessions = connection.root(deadline).at("/Links/Sessions/@odata.id").asString(SESSIONS);
            answer = connection.send("POST", sessions, null, login, deadline);
        }
        String what = "login of " + user + ": " + password.hideIn(answer.words());
        if (!answer.isSuccess()) {
            boolean isRefused = answer.status() / 100 == 4;
            throw new FencingException(
                    what + (isRefused ? " (expected: a user that may log in, and the right password)" : ""));
        }
        String token = answer.headers()
                .firstValue("X-Auth-Token")
                .filter(text -> text.matches("[!-~]{1,4096}"))
                .orElseThrow(() -> new FencingException(what + " without a token (expected: X-Auth-Token)"));
        return new Granted(token, location(answer));
    }

    /** Services give the path with or without their own address. */
    private static Optional<String> location(Answer answer) {
        return answer.headers()
                .firstValue("Location")
                .or(() -> Optional.of(answer.body().path("@odata.id").asString("")))
                .flatMap(text -> {
                    try {
                        return Optional.ofNullable(new URI(text).getRawPath());
                    } catch (URISyntaxException e) {
                        return Optional.empty();
                    }
                })
                .filter(path -> path.startsWith("/") && !path.startsWith("//"));
    }

    private void endWhenIdle(String token) {
        CompletableFuture.delayedExecutor(idleAt.remainingNs(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                .execute(() -> {
                    if (!idleAt.isOver() && granted(token).isPresent()) {
                        endWhenIdle(token);
                    } else {
                        end(token);
                    }
                });
    }

    private Optional<Granted> granted(String token) {
        return Optional.ofNullable(current.get()).filter(granted -> granted.token.equals(token));
    }

    /** Ends the login that has this token, unless another has replaced it. Blocks for up to a second. */
    void end(String token) {
        granted(token)
                .filter(granted -> current.compareAndSet(granted, null))
                .flatMap(Granted::location)
                .ifPresent(path -> {
                    try {
                        connection.send("DELETE", path, token, null, MonotonicClock.SYSTEM.in(LOGOUT_TIMEOUT));
                    } catch (FencingException e) {
                        LOG.debug("{}: the login is left to expire: {}", connection, e.getMessage());
                    }
                });
    }

    /** Ends the login, if there is one. */
    void end() {
        Optional.ofNullable(current.get()).ifPresent(granted -> end(granted.token));
    }
}
