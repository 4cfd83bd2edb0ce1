package io.drover.api.notify;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.drover.api.json.ProtoJson;
import io.drover.config.NotificationConfig.Webhook;
import io.drover.model.Fault;
import io.drover.tls.ServerTrust;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Posts notifications as JSON. Chat services show its field {@code text}. */
final class WebhookCourier implements Courier {
    private final Webhook webhook;
    private final ServerTrust trust;
    private final Secrets secrets;
    private @Nullable HttpClient client;

    WebhookCourier(Webhook webhook, ServerTrust trust, Secrets secrets) {
        this.webhook = webhook;
        this.trust = trust;
        this.secrets = secrets;
    }

    @Override
    public void deliver(Notification notification) throws IOException {
        URI url = url();
        HttpRequest.Builder request = HttpRequest.newBuilder(url)
                .timeout(STEP_TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json(notification)));
        if (webhook.tokenFile().isPresent()) {
            String token = secrets.read(webhook.tokenFile().get());
            if (!token.matches("[ -~]+")) {
                throw new IOException("the token in " + webhook.tokenFile().get() + " is not ASCII");
            }
            request.header("Authorization", "Bearer " + token);
        }
        int status = send(request.build());
        if (status / 100 != 2) {
            throw new IOException(url.getHost() + " answers with HTTP status " + status);
        }
    }

    private URI url() throws IOException {
        if (webhook.urlFile().isEmpty()) {
            return webhook.url().orElseThrow();
        }
        try {
            return Webhook.parse(secrets.read(webhook.urlFile().get()));
        } catch (IllegalArgumentException e) {
            throw new IOException("the line in " + webhook.urlFile().get() + " " + e.getMessage(), e);
        }
    }

    private int send(HttpRequest request) throws IOException {
        if (client == null) {
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .sslContext(trust.context())
                    .build();
        }
        try {
            // The body is not read, because it may never end.
            HttpResponse<InputStream> response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
            response.body().close();
            return response.statusCode();
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(request.uri().getHost() + ": " + ServerTrust.explain(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static String json(Notification notification) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("title", notification.title())
                .put("text", notification.text())
                .put("cluster", notification.cluster())
                .put("sender", notification.sender().value())
                .put("at", notification.at().toString());
        add(notification.begun(), json.putArray("begun"));
        add(notification.over(), json.putArray("over"));
        return ProtoJson.compact(json);
    }

    private static void add(List<Fault> faults, ArrayNode array) {
        faults.forEach(fault -> array.addObject()
                .put("kind", fault.kind().label())
                .put("subject", fault.subject())
                .put("severity", Notification.severity(fault))
                .put("text", fault.line()));
    }
}
