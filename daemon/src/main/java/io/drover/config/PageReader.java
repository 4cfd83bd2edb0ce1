package io.drover.config;

import io.drover.config.PageConfig.Domain;
import io.drover.tls.AccessRole;
import io.drover.tls.PageCertificate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads the section {@code page}. */
final class PageReader {
    private static final ValueKind<Duration> LIFETIME = ValueKind.duration(Duration.ofSeconds(1), Duration.ofDays(7));

    private static final ValueKind<String> DOMAIN = new ValueKind<>("a DNS name, such as corp.example", "x", text -> {
        if (!text.matches("[A-Za-z0-9-]{1,63}(\\.[A-Za-z0-9-]{1,63}){1,20}")) {
            throw new IllegalArgumentException("'" + text + "' is not the full name of a domain");
        }
        return text.toLowerCase(Locale.ROOT);
    });

    private static final ValueKind<HostPort> SERVER = new ValueKind<>(
            "a host name, with :PORT unless that is " + Domain.LDAPS_PORT, new HostPort("x", 1), text -> {
                String server = text.replaceFirst("(?i)^ldaps://", "").replaceFirst("/$", "");
                if (server.contains("/")) {
                    throw new IllegalArgumentException("'" + text + "' is not a server for LDAPS");
                }
                return HostPortText.parse(server.matches(".*:\\d+") ? server : server + ":" + Domain.LDAPS_PORT);
            });

    /** Windows shows a group with its domain before it. */
    private static final ValueKind<String> GROUP = new ValueKind<>(
            "the name of a group",
            "x",
            text -> text.substring(text.indexOf('\\') + 1).strip());

    private final ValueKind<Path> file;

    PageReader(Path folder) {
        this.file = ValueKind.path(folder);
    }

    PageConfig read(Section section) {
        Optional<Path> keyFile = section.optional("keyFile", file);
        Optional<Path> passwordFile = section.optional("passwordFile", file);
        if ((keyFile.isPresent() || passwordFile.isPresent()) && !section.has("certificate")) {
            section.reject("certificate", "missing", "the certificate that the key or password is for");
        }
        PageConfig config = new PageConfig(
                section.optional("certificate", file).map(path -> new PageCertificate(path, keyFile, passwordFile)),
                section.optional("loginLifetime", LIFETIME, PageConfig.DEFAULTS.loginLifetime()),
                section.section("directory").map(this::domain));
        section.finish();
        return config;
    }

    Domain domain(Section section) {
        Domain domain = new Domain(
                section.required("domain", DOMAIN),
                section.oneOrMore("servers", SERVER),
                section.optional("caFile", file),
                Map.of(
                        AccessRole.ADMINISTRATOR, section.oneOrMore("administrators", GROUP),
                        AccessRole.OPERATOR, section.oneOrMore("operators", GROUP),
                        AccessRole.VIEWER, section.oneOrMore("viewers", GROUP)));
        if (domain.groups().values().stream().allMatch(List::isEmpty)) {
            section.reject("assigns no role to any group", "a group under administrators, operators or viewers");
        }
        section.finish();
        return domain;
    }
}
