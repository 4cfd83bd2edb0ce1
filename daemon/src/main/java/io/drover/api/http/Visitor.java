package io.drover.api.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import io.drover.api.Callers;
import io.drover.tls.AccessRole;
import io.drover.tls.CertificateSubject;
import io.drover.tls.TlsKeys;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * The sender of an HTTP request.
 *
 * @param name the certificate's holder, or else the address
 * @param limit why it has no higher role, as a sentence
 */
record Visitor(String name, AccessRole role, String limit) {
    /** The hosts that a foreign site cannot claim for itself by pointing its own name at this machine. */
    private static final Pattern UNCLAIMABLE = Pattern.compile("(?i)(localhost|[0-9.]+|\\[[0-9a-f:.]+])(:[0-9]+)?");

    /**
     * Identifies the sender. Without TLS the port may be open to people who are not meant to act, so only this host may.
     *
     * @throws CertificateException if the certificate is no longer valid
     */
    static Visitor of(HttpExchange exchange, Optional<TlsKeys> keys)
            throws CertificateException, SSLPeerUnverifiedException {
        Headers headers = exchange.getRequestHeaders();
        String host = Objects.requireNonNullElse(headers.getFirst("Host"), "");
        Visitor visitor;
        if (keys.isPresent()) {
            CertificateSubject holder = keys.get().identify((X509Certificate)
                    ((HttpsExchange) exchange).getSSLSession().getPeerCertificates()[0]);
            visitor = new Visitor(holder.name(), holder.role(), holder.name() + " has the role " + holder.role());
        } else {
            boolean isProxied = Stream.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via")
                    .anyMatch(headers::containsKey);
            boolean isLocal = Callers.isSameHost(exchange.getRemoteAddress(), exchange.getLocalAddress())
                    && UNCLAIMABLE.matcher(host).matches()
                    && !isProxied;
            visitor = new Visitor(
                    exchange.getRemoteAddress().getAddress().getHostAddress(),
                    isLocal ? AccessRole.ADMINISTRATOR : AccessRole.VIEWER,
                    "without TLS, changes are taken only from the agent's own host, at localhost or an IP address");
        }
        // A browser sends its certificate whichever site asks.
        String origin = headers.getFirst("Origin");
        boolean isForeign =
                origin != null && !origin.equalsIgnoreCase((keys.isPresent() ? "https://" : "http://") + host);
        return isForeign
                ? new Visitor(visitor.name, AccessRole.VIEWER, "the request comes from another site")
                : visitor;
    }
}
