package io.drover.api.http;

import com.sun.net.httpserver.HttpExchange;
import io.drover.api.ProblemTrailer;
import io.drover.api.access.CallRate;
import io.drover.api.access.Logins;
import io.drover.model.problem.RequestException;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.ProblemKind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** All that a closed page offers to somebody without credentials: how to get in, and the logins. Thread-safe. */
final class Entrance {
    /** Each may wait for a domain controller. */
    static final int ATTEMPTS_MAX = 2;

    /** With this prefix, a browser lets no other host of the domain set the cookie. */
    private static final String COOKIE = "__Host-drover";

    private static final Pattern SECRET = Pattern.compile("(?:^|;) *" + COOKIE + "=([\\w-]{1,64})");
    private static final List<String> FILES = List.of("/login.js", "/page.css", "/icon.svg");
    private static final int REQUEST_BYTES_MAX = 4096;

    private final Logins logins;
    private final Semaphore attempts = new Semaphore(ATTEMPTS_MAX);
    private final CallRate ofAddress;
    private final CallRate ofAccount;

    Entrance(Logins logins, LongSupplier nanoTime) {
        this.logins = logins;
        this.ofAddress = new CallRate(Duration.ofSeconds(3), 20, nanoTime);
        this.ofAccount = new CallRate(Duration.ofMinutes(1), 5, nanoTime);
    }

    /** Returns the secret of the login that a browser sends. */
    static Optional<String> secretOf(HttpExchange exchange) {
        Matcher cookie =
                SECRET.matcher(String.join(";", exchange.getRequestHeaders().getOrDefault("Cookie", List.of())));
        return cookie.find() ? Optional.of(cookie.group(1)) : Optional.empty();
    }

    /** Answers a request that needs no credentials; empty if it is for anything else. */
    Optional<Page> answer(HttpExchange exchange, String path) throws IOException {
        if (exchange.getRequestMethod().equals("POST")) {
            return switch (path) {
                case "/login" -> Optional.of(logIn(exchange));
                case "/logout" -> Optional.of(logOut(exchange));
                default -> Optional.empty();
            };
        } else if (path.equals("/login")) {
            return Optional.of(PageFiles.login(200, logins.takesPasswords()));
        }
        return Optional.of(path)
                .filter(FILES::contains)
                .map(PageFiles.assets()::get)
                .map(Supplier::get);
    }

    /** Tells somebody without credentials how to get in. */
    Page refusal(HttpExchange exchange, String path) {
        return path.equals("/")
                ? PageFiles.login(401, logins.takesPasswords())
                : Router.refusal(
                        exchange, 401, "this needs a login at /, or a client certificate from 'drover certs issue'");
    }

    private Page logIn(HttpExchange exchange) throws IOException {
        String address = Visitor.addressOf(exchange);
        if (ofAddress.reserve(address, Duration.ZERO).isEmpty()) {
            return tooMany();
        }
        JsonNode form;
        try {
            form = new ObjectMapper().readTree(exchange.getRequestBody().readNBytes(REQUEST_BYTES_MAX));
        } catch (JacksonException e) {
            return ApiCalls.refusal(400, ProblemKind.PROBLEM_KIND_USAGE, "it is not JSON of at most 4 KiB");
        }
        String user = form.path("user").asString("").strip();
        // A link needs no directory, so it gets in however many people wait for one.
        if (form.has("link")) {
            return admit(exchange, () -> logins.byLink(form.path("link").asString(""), address));
        } else if (!attempts.tryAcquire()) {
            return ApiCalls.refusal(503, ProblemKind.PROBLEM_KIND_UNREACHABLE, "busy with other logins; try again");
        }
        try {
            return ofAccount.reserve(Logins.accountOf(user), Duration.ZERO).isEmpty()
                    ? tooMany()
                    : admit(
                            exchange,
                            () -> logins.byPassword(user, form.path("password").asString(""), address));
        } finally {
            attempts.release();
        }
    }

    private interface Attempt {
        /** Returns the secret of the new login. */
        String run() throws IOException;
    }

    private Page admit(HttpExchange exchange, Attempt attempt) {
        try {
            setCookie(exchange, attempt.run(), logins.lifetime());
            return Page.json(200, "{}");
        } catch (RequestException e) {
            int status = e.problem().kind() == io.drover.model.problem.ErrorKind.REFUSED ? 403 : 503;
            return new Page(status, Page.JSON, ProtoJson.prettyBytes(ProblemTrailer.toProto(e.problem())));
        } catch (IOException e) {
            return diskFails();
        }
    }

    private Page logOut(HttpExchange exchange) {
        try {
            logins.end(secretOf(exchange).orElse(""));
        } catch (IOException e) {
            return diskFails();
        }
        setCookie(exchange, "", Duration.ZERO);
        return Page.json(200, "{}");
    }

    private static void setCookie(HttpExchange exchange, String secret, Duration lifetime) {
        exchange.getResponseHeaders()
                .set(
                        "Set-Cookie",
                        COOKIE + "=" + secret + "; Max-Age=" + lifetime.toSeconds()
                                + "; Path=/; Secure; HttpOnly; SameSite=Lax");
    }

    private static Page tooMany() {
        return ApiCalls.refusal(
                429, ProblemKind.PROBLEM_KIND_REFUSED, "there have been too many attempts; wait a minute");
    }

    private static Page diskFails() {
        return ApiCalls.refusal(
                503, ProblemKind.PROBLEM_KIND_FAILED, "this host cannot write to its data folder; use another");
    }
}
