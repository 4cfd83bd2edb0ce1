package io.drover.model.settings;

import io.drover.model.text.Words;
import java.util.List;
import java.util.stream.Stream;

/** The kinds of {@link Integration}, and the settings that each takes. None of them names a program or a file. */
public enum IntegrationType {
    /** A host's Redfish service. */
    BMC,
    EMAIL,
    WEBHOOK,
    /** The Active Directory domain whose accounts may log in to the web UI. */
    DOMAIN;

    /** Reads a type in any case. Throws {@link IllegalArgumentException} if there is none of that name. */
    public static IntegrationType named(String text) {
        return Words.constant(text, values());
    }

    public String word() {
        return Words.of(this);
    }

    public boolean isNotified() {
        return this == EMAIL || this == WEBHOOK;
    }

    /** Returns the settings that decide who receives the secrets. Changing one requires the secrets again. */
    public List<String> connectionKeys() {
        return switch (this) {
            case BMC -> List.of("url", "user", "fingerprint", "ca");
            case EMAIL ->
                List.of(
                        "server",
                        "encryption",
                        "user",
                        "ca",
                        "proxy",
                        "oauth.tokenUrl",
                        "oauth.clientId",
                        "oauth.scope");
            case WEBHOOK -> List.of("ca", "proxy");
            case DOMAIN -> List.of("servers", "ca");
        };
    }

    /** Returns all settings that are not secret. */
    public List<String> keys() {
        Stream<String> others = switch (this) {
            case BMC -> Stream.of("serial", "uuid", "system", "timeout");
            case EMAIL -> Stream.of("from", "fromName", "to", "severity");
            case WEBHOOK -> Stream.of("card", "severity");
            case DOMAIN -> Stream.of("administrators", "operators", "viewers");
        };
        return Stream.concat(connectionKeys().stream(), others).toList();
    }

    /** Returns the write-only settings. A webhook's URL is one, because chat services put their token into it. */
    public List<String> secretKeys() {
        return switch (this) {
            case BMC, EMAIL -> List.of("password");
            case WEBHOOK -> List.of("url", "token");
            case DOMAIN -> List.of();
        };
    }
}
