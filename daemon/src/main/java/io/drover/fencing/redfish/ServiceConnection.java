package io.drover.fencing.redfish;

import io.drover.config.FencingConfig.Trust;
import io.drover.fencing.FencingException;
import io.drover.platform.polling.Deadline;
import io.drover.platform.remote.BoundedBody;
import io.drover.platform.remote.RemoteText;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * An HTTPS client for one Redfish service, with no proxy, a response size limit and a deadline. It identifies the
 * service only by the configured address and trust, and follows no link or redirect that leads elsewhere.
 * Thread-safe.
 */
final class ServiceConnection {
    static final String ROOT = "/redfish/v1/";

    /** A list with all its parts in full can be large. */
    private static final int ANSWER_BYTES_MAX = 4 << 20;

    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 307, 308);
    private static final int REDIRECTS_MAX = 3;
    private static final int SLASHED_MAX = 1024;
    private static final int NESTING_MAX = 100;

    /** A controller on its own network either accepts a connection at once or is not there. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(NESTING_MAX)
                            .build())
                    .build())
            .build();

    private final URI service;
    private final Trust trust;

    /** The paths that the service has redirected to the same with a slash. That would double each request. */
    private final Set<String> slashed = ConcurrentHashMap.newKeySet();

    private Set<Certificate> authorities = Set.of();
    private @Nullable HttpClient client;

    ServiceConnection(URI service, Trust trust) {
        this.service = service;
        this.trust = trust;
    }

    /**
     * An HTTP response.
     *
     * @param body the JSON, or a missing node if there is none
     */
    record Answer(int status, HttpHeaders headers, JsonNode body) {
        boolean isSuccess() {
            return status >= 200 && status < 300;
        }

        boolean isResource() {
            return isSuccess() && body.isObject();
        }

        /** Returns the status code and the service's error message. */
        String words() {
            String message = body.at("/error/@Message.ExtendedInfo/0/Message").asString("");
            String text = message.isEmpty() ? body.at("/error/message").asString("") : message;
            return "HTTP " + status + (text.isEmpty() ? "" : " (" + RemoteText.of(text) + ")");
        }
    }

    /**
     * Reads the service root, which needs no login.
     *
     * @throws FencingException if there is none
     */
    JsonNode root(Deadline deadline) {
        Answer root = send("GET", ROOT, null, null, deadline);
        if (!root.isSuccess() || !root.body().has("RedfishVersion")) {
            throw new FencingException("GET " + ROOT + ": " + root.words() + " (expected: a Redfish service)");
        }
        return root.body();
    }

    /**
     * Sends a request, and repeats it with the same method where the service redirects it.
     *
     * @param path the path as given by the service or the configuration
     * @param token the session token, or null
     * @param body the JSON to send, or null
     * @throws FencingException if the response is late or unreadable
     */
    Answer send(String method, String path, @Nullable String token, @Nullable JsonNode body, Deadline deadline) {
        URI url = within(slashed.contains(path) ? path + "/" : path);
        for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
            String what = method + " " + path;
            HttpResponse<byte[]> response = await(what, request(method, url, token, body), deadline);
            Optional<String> location = response.headers().firstValue("Location");
            if (!REDIRECTS.contains(response.statusCode()) || location.isEmpty()) {
                return new Answer(response.statusCode(), response.headers(), json(what, response));
            }
            url = redirected(what, url, location.get());
            if (url.getRawPath().equals(path + "/") && slashed.size() < SLASHED_MAX) {
                slashed.add(path);
            }
        }
        throw new FencingException(method + " " + path + ": more than " + REDIRECTS_MAX + " redirects");
    }

    private URI redirected(String what, URI from, String location) {
        try {
            URI to = from.resolve(new URI(location));
            if ("https".equalsIgnoreCase(to.getScheme())
                    && service.getHost().equalsIgnoreCase(to.getHost())
                    && portOf(service) == portOf(to)) {
                return within(to.getRawPath() + (to.getRawQuery() == null ? "" : "?" + to.getRawQuery()));
            }
        } catch (URISyntaxException e) {
            // It is told below.
        }
        throw new FencingException(
                what + ": it redirects to '" + RemoteText.of(location) + "' (expected: an address of " + service + ")");
    }

    private static int portOf(URI url) {
        return url.getPort() < 0 ? 443 : url.getPort();
    }

    private static HttpRequest request(String method, URI url, @Nullable String token, @Nullable JsonNode body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(url)
                .header("Accept", "application/json")
                .header("OData-Version", "4.0")
                .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body.toString()));
        if (body != null) {
            request.header("Content-Type", "application/json");
        }
        if (token != null) {
            request.header("X-Auth-Token", token);
        }
        return request.build();
    }

    private HttpResponse<byte[]> await(String what, HttpRequest request, Deadline deadline) {
        CompletableFuture<HttpResponse<byte[]>> answer =
                client().sendAsync(request, headers -> new BoundedBody(ANSWER_BYTES_MAX));
        try {
            return answer.get(deadline.remaining().toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new FencingException(what + ": no answer in time", e);
        } catch (ExecutionException e) {
            throw new FencingException(what + ": " + reason(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FencingException(what + ": interrupted", e);
        } finally {
            answer.cancel(true);
        }
    }

    /** Describes the root cause, or the certificate exception if the chain has one. */
    private static String reason(ExecutionException failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && !(cause instanceof CertificateException)) {
            cause = cause.getCause();
        }
        String message = cause.getMessage() == null ? "" : cause.getMessage();
        return RemoteText.of(
                cause instanceof CertificateException
                        ? "the service is not trusted: " + message
                        : cause.getClass().getSimpleName() + (message.isEmpty() ? "" : ": " + message));
    }

    private static JsonNode json(String what, HttpResponse<byte[]> response) {
        if (response.body().length == 0) {
            return MissingNode.getInstance();
        }
        try {
            return Optional.ofNullable(JSON.readTree(response.body())).orElseGet(MissingNode::getInstance);
        } catch (JacksonException e) {
            if (response.statusCode() >= 400) {
                // The web server in front of the service words its errors in HTML.
                return MissingNode.getInstance();
            }
            // The exception's message quotes the response, which could contain anything.
            throw new FencingException(
                    what + ": HTTP " + response.statusCode() + ", and the answer is not JSON (expected: Redfish)");
        }
    }

    /** Resolves a link from the service to a URL on the same service. */
    private URI within(String path) {
        try {
            URI link = new URI(path);
            boolean here = link.getScheme() == null && link.getRawAuthority() == null;
            if (here && path.startsWith("/") && link.getRawFragment() == null) {
                return URI.create(service + path);
            }
        } catch (URISyntaxException e) {
            throw new FencingException(
                    "link '" + RemoteText.of(path) + "' is not a path (expected: an absolute path)", e);
        }
        throw new FencingException("link '" + RemoteText.of(path) + "' leads away (expected: an absolute path)");
    }

    private synchronized HttpClient client() {
        Set<Certificate> now = ServiceTrust.authorities(trust);
        HttpClient present = client;
        if (present != null && now.equals(authorities)) {
            return present;
        }
        HttpClient made = HttpClient.newBuilder()
                .sslContext(ServiceTrust.tls(trust, now))
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(CONNECT_TIMEOUT)
                .build();
        client = made;
        authorities = now;
        return made;
    }

    /** Drops the client. Its threads exit after its last request ends. */
    synchronized void close() {
        client = null;
    }

    @Override
    public String toString() {
        return service.toString();
    }
}
