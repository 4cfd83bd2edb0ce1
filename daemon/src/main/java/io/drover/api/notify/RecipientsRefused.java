package io.drover.api.notify;

import java.io.IOException;
import java.util.List;

/** A message has reached some recipients, and the server has refused the others. */
final class RecipientsRefused extends IOException {
    private static final long serialVersionUID = 1;

    final transient List<String> refused;

    RecipientsRefused(String message, List<String> refused, Throwable cause) {
        super(message, cause);
        this.refused = refused;
    }
}
