package io.drover.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Whom an agent tells about faults and events.
 *
 * @param after how long a fault must last, or be gone, before it is told
 * @param targets who is told about faults; their names are unique
 * @param syslog the server that gets this node's events by UDP
 * @param windowsEventLog whether this node's events go to the Application log
 */
public record NotificationConfig(
        Duration after, List<Target> targets, Optional<HostPort> syslog, boolean windowsEventLog) {
    public static final NotificationConfig NONE =
            new NotificationConfig(Duration.ofSeconds(15), List.of(), Optional.empty(), false);

    public NotificationConfig {
        targets = List.copyOf(targets);
    }

    /**
     * A receiver of notifications.
     *
     * @param name agents with a target of the same name share the work
     * @param caFile the authorities that vouch for the server; empty for those of the Java runtime
     * @param proxy the HTTP proxy for webhooks and for tokens; mail goes to its server directly
     */
    public record Target(
            String name, boolean isCriticalOnly, Optional<Path> caFile, Optional<HostPort> proxy, Route route) {}

    /** The way to a target. */
    public sealed interface Route {}

    /**
     * An HTTP POST, to exactly one of {@code url} and the URL in {@code urlFile}.
     *
     * @param hasCard whether the message also comes as an Adaptive Card, which Teams needs
     */
    public record Webhook(Optional<URI> url, Optional<Path> urlFile, Optional<Path> tokenFile, boolean hasCard)
            implements Route {
        /**
         * Parses an address.
         *
         * @throws IllegalArgumentException without the text, which may be a secret
         */
        public static URI parse(String text) {
            try {
                URI url = new URI(text.strip());
                if (String.valueOf(url.getScheme()).matches("(?i)https?")
                        && url.getHost() != null
                        && url.getUserInfo() == null) {
                    return url;
                }
            } catch (URISyntaxException e) {
                // Its message quotes the text.
            }
            throw new IllegalArgumentException("is not an http or https URL with a host and without a user");
        }
    }

    /** An application that gets a token for each login by OAuth 2.0, with its own secret. */
    public record OAuth(URI tokenUrl, String clientId, String scope) {}

    /**
     * An e-mail by SMTP. The user and the password file come together or not at all.
     *
     * @param oauth present if the password file has the secret of an application
     */
    public record Email(
            HostPort server,
            Encryption encryption,
            Optional<String> user,
            Optional<Path> passwordFile,
            Optional<OAuth> oauth,
            String from,
            List<String> to)
            implements Route {
        public Email {
            to = List.copyOf(to);
        }

        public Email withTo(List<String> recipients) {
            return new Email(server, encryption, user, passwordFile, oauth, from, recipients);
        }
    }

    /** How a connection to a mail server is protected. */
    public enum Encryption {
        /** A server that does not offer it gets nothing. */
        STARTTLS,

        /** From the first byte, as on port 465. */
        TLS,
        NONE
    }
}
