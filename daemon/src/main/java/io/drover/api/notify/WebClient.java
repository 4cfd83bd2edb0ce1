package io.drover.api.notify;

import io.drover.config.HostPort;
import io.drover.tls.ServerTrust;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Sends a target's HTTP requests, with its trust and through its proxy. For one thread at a time. */
final class WebClient {
    private final ServerTrust trust;
    private final Optional<HostPort> proxy;
    private @Nullable HttpClient client;

    WebClient(ServerTrust trust, Optional<HostPort> proxy) {
        this.trust = trust;
        this.proxy = proxy;
    }

    /**
     * Sends a request, and waits for the answer.
     *
     * @throws IOException with a reason that names only the host, because the rest of a URL may be a secret
     */
    <T> HttpResponse<T> send(HttpRequest.Builder unsent, HttpResponse.BodyHandler<T> body) throws IOException {
        HttpRequest request = unsent.timeout(NotificationSender.STEP_TIMEOUT).build();
        if (client == null) {
            HttpClient.Builder builder =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(trust.context());
            proxy.ifPresent(each ->
                    builder.proxy(ProxySelector.of(InetSocketAddress.createUnresolved(each.host(), each.port()))));
            client = builder.build();
        }
        try {
            return client.sendAsync(request, body)
                    .get(2 * NotificationSender.STEP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException | IllegalArgumentException e) {
            String way = proxy.map(each -> " through the proxy " + each).orElse("");
            throw new IOException(
                    request.uri().getHost() + way + ": " + ServerTrust.explain(e.getCause() == null ? e : e.getCause()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
