package io.drover.config;

import io.drover.config.NotificationConfig.Email;
import io.drover.config.NotificationConfig.Encryption;
import io.drover.config.NotificationConfig.OAuth;
import io.drover.config.NotificationConfig.Route;
import io.drover.config.NotificationConfig.Target;
import io.drover.config.NotificationConfig.Webhook;
import io.drover.model.settings.Mailbox;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Reads the section {@code notifications}. */
final class NotificationReader {

    private static final int TARGETS_MAX = 8;
    private static final ValueKind<Duration> AFTER = ValueKind.duration(Duration.ofSeconds(1), Duration.ofHours(1));
    private static final Set<String> KEYS_OF_TYPES = Set.of(
            "url",
            "urlFile",
            "tokenFile",
            "card",
            "oauth",
            "server",
            "encryption",
            "user",
            "passwordFile",
            "from",
            "to");
    private static final ValueKind<URI> URL =
            new ValueKind<>("an http or https URL", URI.create("https://x"), Webhook::parse);
    private static final ValueKind<HostPort> SERVER = new ValueKind<>("host:port", new HostPort("x", 1), text -> {
        HostPort server = HostPortText.parse(text);
        if (server.port() == 0) {
            throw new IllegalArgumentException("'" + text + "' has port 0");
        }
        return server;
    });
    /** People know a proxy as a URL. */
    private static final ValueKind<HostPort> PROXY = new ValueKind<>(
            "host:port", SERVER.standIn(), text -> SERVER.reader().apply(text.replaceAll("(?i)^http://|/$", "")));

    private static final ValueKind<String> ADDRESS = new ValueKind<>("an address such as ops@example.org", "", text -> {
        if (!text.matches("[\\w.!#$%&'*+/=?^`{|}~-]+@[A-Za-z0-9.-]+")) {
            throw new IllegalArgumentException("'" + text + "' is not one plain e-mail address");
        }
        return text;
    });

    private static final ValueKind<String> SENDER =
            new ValueKind<>("an address such as hv@example.org, or Drover <hv@example.org>", "", text -> {
                Mailbox sender = Mailbox.of(text);
                return new Mailbox(sender.name(), ADDRESS.reader().apply(sender.address())).toString();
            });

    private final ValueKind<Path> file;

    NotificationReader(Path folder) {
        this.file = ValueKind.path(folder);
    }

    NotificationConfig read(Section section) {
        Set<String> names = new HashSet<>();
        List<Target> targets = section.sections("targets").stream()
                .flatMap(target -> target(target, names).stream())
                .toList();
        if (targets.size() > TARGETS_MAX) {
            section.reject("targets", targets.size() + " targets", "at most " + TARGETS_MAX);
        }
        NotificationConfig config = new NotificationConfig(
                section.optional("after", AFTER, NotificationConfig.NONE.after()),
                targets,
                section.optional("syslog", SERVER),
                section.optional("windowsEventLog", ValueKind.TRUTH, false));
        section.finish();
        return config;
    }

    Optional<Target> target(Section section, Set<String> names) {
        // The name is also that of a file.
        String name = section.required("name", ValueKind.NAME_TEXT).toLowerCase(Locale.ROOT);
        if (section.has("name") && !names.add(name)) {
            section.reject("name", "'" + name + "' appears twice", "each name once");
        }
        boolean isCriticalOnly = section.optional("severity", ValueKind.oneOf("warning", "critical"), "warning")
                .equals("critical");
        Optional<Path> caFile = section.optional("caFile", file);
        Optional<HostPort> proxy = section.optional("proxy", PROXY);
        Optional<Route> route = section.choice("type", ValueKind.oneOf("webhook", "email"), KEYS_OF_TYPES)
                .map(type -> type.equals("webhook") ? webhook(section) : email(section));
        section.finish();
        return route.map(way -> new Target(name, isCriticalOnly, caFile, proxy, way));
    }

    private Route webhook(Section section) {
        if (section.has("url") == section.has("urlFile")) {
            String what = section.has("url") ? "cannot be combined with urlFile" : "missing, and so is urlFile";
            section.reject("url", what, "either url or urlFile");
        }
        return new Webhook(
                section.optional("url", URL),
                section.optional("urlFile", file),
                section.optional("tokenFile", file),
                section.optional("card", ValueKind.TRUTH, true));
    }

    private Route email(Section section) {
        Encryption encryption = Encryption.valueOf(
                section.optional("encryption", ValueKind.oneOf("starttls", "tls", "none"), "starttls")
                        .toUpperCase(Locale.ROOT));
        if (section.has("user") != section.has("passwordFile")) {
            section.reject(section.has("user") ? "passwordFile" : "user", "missing", "both user and passwordFile");
        } else if (section.has("user") && encryption == Encryption.NONE) {
            section.reject("encryption", "would send the password in the clear", "starttls or tls");
        }
        if (section.has("oauth") && !section.has("user")) {
            section.reject("user", "missing", "the mailbox as user, and the application's secret in passwordFile");
        }
        List<String> to = section.oneOrMore("to", ADDRESS);
        if (to.isEmpty()) {
            section.reject("to", "names nobody", "one address or a list of them");
        }
        return new Email(
                section.required("server", mailServer(encryption, section.has("user"))),
                encryption,
                section.optional("user", ValueKind.TEXT),
                section.optional("passwordFile", file),
                section.section("oauth").map(NotificationReader::oauth),
                section.required("from", SENDER),
                to);
    }

    /** Without a port, it is the usual one: for TLS, for a login, or for a relay. */
    private static ValueKind<HostPort> mailServer(Encryption encryption, boolean hasLogin) {
        int usualPort = encryption == Encryption.TLS ? 465 : (hasLogin ? 587 : 25);
        return new ValueKind<>("host or host:port", SERVER.standIn(), text -> {
            String server = text.replaceAll("(?i)^smtp://|/$", "");
            boolean hasPort = server.lastIndexOf(':') > server.lastIndexOf(']');
            return SERVER.reader().apply(hasPort ? server : server + ":" + usualPort);
        });
    }

    private static OAuth oauth(Section section) {
        OAuth oauth = new OAuth(
                section.required("tokenUrl", URL),
                section.required("clientId", ValueKind.TEXT),
                section.optional("scope", ValueKind.TEXT, "https://outlook.office365.com/.default"));
        if (!oauth.tokenUrl().getScheme().equalsIgnoreCase("https")) {
            section.reject("tokenUrl", "would send the secret in the clear", "an https URL");
        }
        section.finish();
        return oauth;
    }
}
