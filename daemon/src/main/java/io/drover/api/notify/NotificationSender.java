package io.drover.api.notify;

import io.drover.config.NotificationConfig.Email;
import io.drover.config.NotificationConfig.Target;
import io.drover.config.NotificationConfig.Webhook;
import io.drover.tls.ServerTrust;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Sends notifications to one target. For one thread at a time. */
public interface NotificationSender {
    /** How long a server may take for each step. */
    Duration STEP_TIMEOUT = Duration.ofSeconds(15);

    /**
     * Makes one attempt, and blocks until the server has accepted the notification.
     *
     * @throws IOException with a reason for people that holds no secret, also if only some recipients are refused
     */
    void deliver(Notification notification) throws IOException;

    /** Returns a sender to these of the target's recipients alone; empty if it has none of them. */
    default Optional<NotificationSender> only(List<String> recipients) {
        return Optional.empty();
    }

    /** Reads files that hold one secret. They are read for each attempt, so a new secret needs no restart. */
    interface Secrets {
        String read(Path file) throws IOException;
    }

    /** Touches neither files nor the network yet. */
    static NotificationSender to(Target target, Secrets secrets) {
        ServerTrust trust = new ServerTrust(target.caFile());
        WebClient client = new WebClient(trust, target.proxy());
        return target.route() instanceof Webhook webhook
                ? new WebhookSender(webhook, client, secrets)
                : new MailSender((Email) target.route(), trust, client, secrets);
    }
}
