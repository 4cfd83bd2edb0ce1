package io.drover.runtime.integrations;

import io.drover.config.IntegrationReader;
import io.drover.config.NotificationConfig;
import io.drover.model.Limits;
import io.drover.model.node.NodeHome;
import io.drover.model.settings.Integration;
import io.drover.model.settings.IntegrationType;
import io.drover.model.settings.Mailbox;
import io.drover.model.text.Printable;
import io.drover.model.text.Words;
import io.drover.tls.Pem;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** An integration while a request changes it. Mistakes throw {@link IllegalArgumentException}, which quotes no secret. */
final class IntegrationDraft {
    final IntegrationType type;
    final String name;
    final NodeHome host;
    final Map<String, String> values = new TreeMap<>();
    final Map<String, String> secrets = new TreeMap<>();

    IntegrationDraft(IntegrationType type, String name, NodeHome host) {
        this.type = type;
        this.name = name;
        this.host = host;
    }

    /** Takes the values and secrets of a request. Empty ones stay until {@link #complete}. */
    void change(Map<String, String> newValues, Map<String, String> newSecrets) {
        newValues.forEach((typed, text) -> {
            String key = known(typed, type.keys(), "setting");
            values.put(key, key.equals("ca") && !text.isBlank() ? certificates(text) : line(key, text.strip()));
            if (Set.of("url", "server", "proxy").contains(key) && text.contains("@")) {
                throw new IllegalArgumentException(
                        key + ": has a user or a password in it (expected: only the address)");
            }
        });
        values.computeIfPresent("url", (key, text) -> IntegrationReader.usualBmcAddress(text));
        // The address and the name are stored apart.
        Optional.ofNullable(values.get("from")).map(Mailbox::of).ifPresent(sender -> {
            values.put("from", sender.address());
            values.merge("fromName", sender.name(), (given, typed) -> typed.isEmpty() ? given : typed);
        });
        newSecrets.forEach((typed, text) -> {
            String key = known(typed, type.secretKeys(), "secret");
            secrets.put(key, line(key, text));
        });
    }

    /** Keeps what the request has not changed. Stored secrets never go to another receiver. */
    void inherit(Integration before, IntegrationFiles files) {
        before.values().forEach(values::putIfAbsent);
        List<String> kept = before.secretNames().stream()
                .filter(key -> !secrets.containsKey(key))
                .toList();
        if (kept.isEmpty()) {
            return;
        }
        String again = ", so enter the " + String.join(" and the ", kept) + " again";
        for (String key : type.connectionKeys()) {
            if (!values.getOrDefault(key, "").equals(before.values().getOrDefault(key, ""))) {
                throw new IllegalArgumentException("the setting '" + key + "' changes" + again);
            }
        }
        if (secrets.containsKey("url")) {
            throw new IllegalArgumentException("the URL changes" + again);
        }
        try {
            files.secretsOf(before).forEach(secrets::putIfAbsent);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage() + again, e);
        }
    }

    /** Drops what the request has emptied, and checks the secrets, which {@link IntegrationReader} does not see. */
    void complete() {
        values.values().removeIf(String::isEmpty);
        secrets.values().removeIf(String::isEmpty);
        if ((type == IntegrationType.BMC || values.containsKey("user")) && !secrets.containsKey("password")) {
            throw new IllegalArgumentException("the password is missing");
        } else if (type == IntegrationType.EMAIL
                && new IntegrationReader(integration(), Optional.empty())
                                .target()
                                .route()
                        instanceof NotificationConfig.Email email) {
            // The port is stored, too.
            values.put("server", email.server().toString());
        } else if (type == IntegrationType.WEBHOOK) {
            try {
                NotificationConfig.Webhook.parse(secrets.getOrDefault("url", ""));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("the secret 'url' is missing, or " + e.getMessage(), e);
            }
        }
    }

    /** Returns it as it would be stored, but without the encrypted secrets. */
    Integration integration() {
        return new Integration(type, name, values, secrets.keySet(), "", host.asTested());
    }

    private String known(String typed, List<String> keys, String what) {
        return Words.find(typed, keys)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + Printable.line(typed) + "' is not a " + what + " of the type " + type.word()
                                + " (expected: " + (keys.isEmpty() ? "none" : String.join(", ", keys)) + ")"));
    }

    private static String line(String key, String text) {
        if (text.length() > Limits.TEXT
                || text.chars().anyMatch(each -> each != '\t' && Character.isISOControl(each))) {
            throw new IllegalArgumentException(key + ": is not one line of at most " + Limits.TEXT + " characters");
        }
        return text;
    }

    /** Keeps only the certificates, because viewers can read them, and a private key may have been pasted too. */
    private static String certificates(String pem) {
        try {
            String found = Pem.format(Pem.certificates(pem));
            if (found.isEmpty()) {
                throw new GeneralSecurityException("no certificate");
            }
            return found;
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("ca: has no certificates that can be read (expected: PEM)", e);
        }
    }
}
