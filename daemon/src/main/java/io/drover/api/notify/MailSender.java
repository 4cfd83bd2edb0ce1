package io.drover.api.notify;

import io.drover.config.NotificationConfig.Email;
import io.drover.config.NotificationConfig.Encryption;
import io.drover.config.NotificationConfig.OAuth;
import io.drover.model.settings.Mailbox;
import io.drover.model.text.Summaries;
import io.drover.platform.remote.BoundedBody;
import io.drover.platform.remote.RemoteText;
import io.drover.tls.ServerTrust;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends notifications as plain text by SMTP. */
record MailSender(Email email, ServerTrust trust, WebClient client, Secrets secrets) implements NotificationSender {
    private static final int TOKEN_BYTES_MAX = 1 << 16;

    @Override
    public void deliver(Notification notification) throws IOException {
        try {
            MimeMessage message = new MimeMessage(Session.getInstance(settings()));
            Mailbox sender = Mailbox.of(email.from());
            message.setFrom(
                    new InternetAddress(sender.address(), sender.name().isEmpty() ? null : sender.name(), "UTF-8"));
            message.setRecipients(Message.RecipientType.TO, String.join(",", email.to()));
            message.setSentDate(Date.from(notification.at()));
            message.setSubject(notification.title(), "UTF-8");
            // Keeps out-of-office replies away.
            message.setHeader("Auto-Submitted", "auto-generated");
            message.setText(notification.text(), "UTF-8");
            if (email.user().isPresent()) {
                String secret = secrets.read(email.passwordFile().orElseThrow());
                Transport.send(
                        message,
                        email.user().get(),
                        email.oauth().isPresent() ? token(email.oauth().get(), secret) : secret);
            } else {
                Transport.send(message);
            }
        } catch (MessagingException e) {
            if (e instanceof SendFailedException partly
                    && partly.getValidSentAddresses() != null
                    && partly.getValidSentAddresses().length > 0) {
                throw refusal(partly);
            }
            throw new IOException(email.server() + ": " + ServerTrust.explain(e), e);
        }
    }

    @Override
    public Optional<NotificationSender> only(List<String> recipients) {
        List<String> left = email.to().stream().filter(recipients::contains).toList();
        return left.isEmpty()
                ? Optional.empty()
                : Optional.of(new MailSender(email.withTo(left), trust, client, secrets));
    }

    private RecipientsRefused refusal(SendFailedException partly) {
        List<String> refused = Stream.of(partly.getInvalidAddresses(), partly.getValidUnsentAddresses())
                .filter(Objects::nonNull)
                .flatMap(Stream::of)
                .map(Object::toString)
                .toList();
        return new RecipientsRefused(
                email.server() + " refuses " + Summaries.names(refused) + ": " + ServerTrust.explain(partly),
                refused,
                partly);
    }

    /** Asks for a new token each time, because notifications are rarer than tokens expire. */
    private String token(OAuth oauth, String secret) throws IOException {
        String form = "grant_type=client_credentials&client_id=" + encoded(oauth.clientId()) + "&scope="
                + encoded(oauth.scope()) + "&client_secret=" + encoded(secret);
        HttpResponse<byte[]> response = client.send(
                HttpRequest.newBuilder(oauth.tokenUrl())
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(form)),
                headers -> new BoundedBody(TOKEN_BYTES_MAX));
        String refusal = oauth.tokenUrl().getHost() + " gives no token: HTTP status " + response.statusCode();
        try {
            JsonNode answer = new JsonMapper().readTree(response.body());
            if (!answer.hasNonNull("access_token")) {
                String why = answer.path("error_description")
                        .asString(answer.path("error").asString(""));
                throw new IOException(refusal + " (" + RemoteText.of(why.replace(secret, "(secret)")) + ")");
            }
            return answer.path("access_token").asString("");
        } catch (JacksonException e) {
            // Its message quotes the answer.
            throw new IOException(refusal + ", and the answer is not JSON");
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private Properties settings() throws IOException {
        Properties settings = new Properties();
        settings.put("mail.from", Mailbox.of(email.from()).address());
        settings.put("mail.smtp.host", email.server().host());
        settings.put("mail.smtp.port", email.server().port());
        settings.put("mail.smtp.connectiontimeout", (int) STEP_TIMEOUT.toMillis());
        settings.put("mail.smtp.timeout", (int) STEP_TIMEOUT.toMillis());
        settings.put("mail.smtp.quitwait", false);
        settings.put("mail.smtp.sendpartial", true);
        settings.put("mail.smtp.starttls.enable", email.encryption() == Encryption.STARTTLS);
        settings.put("mail.smtp.starttls.required", email.encryption() == Encryption.STARTTLS);
        settings.put("mail.smtp.ssl.enable", email.encryption() == Encryption.TLS);
        settings.put("mail.smtp.ssl.checkserveridentity", true);
        settings.put("mail.smtp.ssl.socketFactory", trust.context().getSocketFactory());
        // Otherwise a server that caFile does not vouch for is tried again with the runtime's authorities.
        settings.put("mail.smtp.socketFactory.fallback", false);
        email.oauth().ifPresent(oauth -> settings.put("mail.smtp.auth.mechanisms", "XOAUTH2"));
        return settings;
    }
}
