package io.drover.api.notify;

import java.io.IOException;

/** A message has reached some recipients, and the server has refused the others. */
final class RecipientsRefused extends IOException {
    private static final long serialVersionUID = 1;

    /** Sends to the refused recipients alone. */
    final transient NotificationSender refused;

    RecipientsRefused(String message, NotificationSender refused, Throwable cause) {
        super(message, cause);
        this.refused = refused;
    }
}
