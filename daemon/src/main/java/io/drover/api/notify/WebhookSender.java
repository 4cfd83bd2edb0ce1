package io.drover.api.notify;

import io.drover.config.NotificationConfig.Webhook;
import io.drover.model.problem.Fault;
import io.drover.platform.json.ProtoJson;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Posts notifications as JSON. Teams shows its card, and other chat services its field {@code text}. */
record WebhookSender(Webhook webhook, WebClient client, Secrets secrets) implements NotificationSender {
    @Override
    public void deliver(Notification notification) throws IOException {
        URI url = url();
        HttpRequest.Builder request = HttpRequest.newBuilder(url)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json(notification)));
        if (webhook.tokenFile().isPresent()) {
            String token = secrets.read(webhook.tokenFile().get());
            if (!token.matches("[ -~]+")) {
                throw new IOException("the token in " + webhook.tokenFile().get() + " is not ASCII");
            }
            request.header("Authorization", "Bearer " + token);
        }
        // The body is not read, because it may never end.
        HttpResponse<InputStream> response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
        response.body().close();
        int status = response.statusCode();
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

    private String json(Notification notification) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("title", notification.title())
                .put("text", notification.text())
                .put("cluster", notification.cluster())
                .put("sender", notification.sender().value())
                .put("at", notification.at().toString());
        add(notification.begun(), json.putArray("begun"));
        add(notification.over(), json.putArray("over"));
        if (webhook.hasCard()) {
            // Teams requires the type. Mattermost has types of its own, and ignores this one only beside attachments.
            json.put("type", "message");
            addCard(notification, json.putArray("attachments").addObject());
        }
        return ProtoJson.compact(json);
    }

    /** Services in the manner of Slack have attachments too, and want a fallback in each. */
    private static void addCard(Notification notification, ObjectNode attachment) {
        ArrayNode body = attachment
                .put("fallback", notification.title())
                .put("contentType", "application/vnd.microsoft.card.adaptive")
                .putObject("content")
                .put("type", "AdaptiveCard")
                .put("version", "1.2")
                .putArray("body");
        addParagraph(notification.title(), body).put("weight", "Bolder");
        notification.text().lines().filter(line -> !line.isEmpty()).forEach(line -> addParagraph(line, body));
    }

    /** A run of text is shown as it is, whereas a text block would take a VM's name for Markdown. */
    private static ObjectNode addParagraph(String text, ArrayNode body) {
        return body.addObject()
                .put("type", "RichTextBlock")
                .putArray("inlines")
                .addObject()
                .put("type", "TextRun")
                .put("text", text);
    }

    private static void add(List<Fault> faults, ArrayNode array) {
        faults.forEach(fault -> array.addObject()
                .put("kind", fault.kind().label())
                .put("subject", fault.subject())
                .put("severity", fault.severityWord())
                .put("text", fault.line()));
    }
}
