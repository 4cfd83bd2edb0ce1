package io.drover.api.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import io.drover.api.Callers;
import io.drover.api.access.Person;
import io.drover.tls.AccessRole;
import io.drover.tls.CertificateSubject;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * The sender of an HTTP request.
 *
 * @param name the holder of the login or the certificate, or else the address
 * @param limit why it has no higher role, as a sentence
 * @param hasLogin whether it could log out
 * @param isStillValid whether its login or certificate is valid when this is asked, also after the request
 */
record Visitor(String name, AccessRole role, String limit, boolean hasLogin, BooleanSupplier isStillValid) {
    /** The hosts that a foreign site cannot claim for itself by pointing its own name at this machine. */
    private static final Pattern UNCLAIMABLE = Pattern.compile("(?i)(localhost|[0-9.]+|\\[[0-9a-f:.]+])(:[0-9]+)?");

    /** Identifies the sender on a port without TLS. That may be open to people who are not meant to act, so only this host may. */
    static Visitor ofOpenPort(HttpExchange exchange) {
        if (hasForeignOrigin(exchange, "http")) {
            return new Visitor(
                    addressOf(exchange), AccessRole.VIEWER, "the request comes from another site", false, () -> true);
        }
        boolean isProxied = Stream.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via")
                .anyMatch(exchange.getRequestHeaders()::containsKey);
        boolean isLocal = Callers.isSameHost(exchange.getRemoteAddress(), exchange.getLocalAddress())
                && UNCLAIMABLE.matcher(header(exchange, "Host")).matches()
                && !isProxied;
        return new Visitor(
                addressOf(exchange),
                isLocal ? AccessRole.ADMINISTRATOR : AccessRole.VIEWER,
                "without TLS, changes are accepted only from the agent's own host, at localhost or an IP" + " address",
                false,
                () -> true);
    }

    /**
     * Identifies the sender by a login, or else by a certificate. Empty if it has neither.
     *
     * @throws CertificateException if the certificate is no longer valid
     */
    static Optional<Visitor> ofClosedPort(HttpExchange exchange, PageAccess access) throws CertificateException {
        Optional<String> secret = Entrance.secretOf(exchange);
        Optional<Person> person = secret.flatMap(access.logins()::find);
        if (person.isPresent()) {
            return Optional.of(known(
                    person.get().name(),
                    person.get().role(),
                    true,
                    () -> secret.flatMap(access.logins()::find).isPresent()));
        }
        try {
            X509Certificate certificate =
                    (X509Certificate) ((HttpsExchange) exchange).getSSLSession().getPeerCertificates()[0];
            CertificateSubject holder = access.keys().identify(certificate);
            return Optional.of(known(
                    holder.name(), holder.role(), false, () -> access.keys().isStillValid(certificate)));
        } catch (SSLPeerUnverifiedException noCertificate) {
            return Optional.empty();
        }
    }

    private static Visitor known(String name, AccessRole role, boolean hasLogin, BooleanSupplier isStillValid) {
        return new Visitor(name, role, name + " has the role " + role, hasLogin, isStillValid);
    }

    /**
     * Returns whether a page of another site has made the browser ask, with the person's login or certificate. Such a
     * page may only link to this one.
     */
    static boolean isFromAnotherSite(HttpExchange exchange) {
        boolean isLink = exchange.getRequestMethod().equals("GET")
                && header(exchange, "Sec-Fetch-Dest").equals("document");
        return hasForeignOrigin(exchange, "https")
                || (header(exchange, "Sec-Fetch-Site").endsWith("-site") && !isLink);
    }

    private static boolean hasForeignOrigin(HttpExchange exchange, String scheme) {
        String origin = header(exchange, "Origin");
        return !origin.isEmpty() && !origin.equalsIgnoreCase(scheme + "://" + header(exchange, "Host"));
    }

    static String addressOf(HttpExchange exchange) {
        return exchange.getRemoteAddress().getAddress().getHostAddress();
    }

    private static String header(HttpExchange exchange, String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
    }
}
