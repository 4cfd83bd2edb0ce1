package io.drover.api.notify;

import io.drover.config.NotificationConfig.Email;
import io.drover.config.NotificationConfig.Encryption;
import io.drover.tls.ServerTrust;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.util.Date;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends notifications as plain text by SMTP. */
record MailCourier(Email email, ServerTrust trust, Secrets secrets) implements Courier {
    private static final Logger LOG = LoggerFactory.getLogger(MailCourier.class);

    @Override
    public void deliver(Notification notification) throws IOException {
        try {
            MimeMessage message = new MimeMessage(Session.getInstance(settings()));
            message.setFrom(email.from());
            message.setRecipients(Message.RecipientType.TO, String.join(",", email.to()));
            message.setSentDate(Date.from(notification.at()));
            message.setSubject(notification.title(), "UTF-8");
            // Keeps out-of-office replies away.
            message.setHeader("Auto-Submitted", "auto-generated");
            message.setText(notification.text(), "UTF-8");
            if (email.user().isPresent()) {
                Transport.send(
                        message,
                        email.user().get(),
                        secrets.read(email.passwordFile().orElseThrow()));
            } else {
                Transport.send(message);
            }
        } catch (MessagingException e) {
            // A retry would reach the other recipients again and again.
            if (e instanceof SendFailedException partly
                    && partly.getValidSentAddresses() != null
                    && partly.getValidSentAddresses().length > 0) {
                LOG.warn("{} refuses some recipients: {}", email.server(), ServerTrust.explain(e));
                return;
            }
            throw new IOException(email.server() + ": " + ServerTrust.explain(e), e);
        }
    }

    private Properties settings() throws IOException {
        Properties settings = new Properties();
        settings.put("mail.from", email.from());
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
        return settings;
    }
}
