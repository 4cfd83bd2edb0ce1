package io.drover.hyperv.wsman;

import io.drover.platform.remote.RemoteText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.net.URI;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * How a session reaches its host.
 *
 * @param endpoint such as {@code https://hv1.corp.example:5986/wsman} or {@code http://hv1.corp.example:5985/wsman}
 * @param tls the trusted certificates and any client certificate; if empty, the JDK default. The host's certificate
 *     must match the name in the endpoint
 * @param unsafePlainHttp for tests only: allows Basic over plain HTTP, which exposes the password to anyone on the
 *     network path
 * @param isOwnHost whether the endpoint names this host, which is then reached on loopback where it listens there
 */
@RecordBuilder
public record WsmanSettings(
        URI endpoint,
        WsmanAuthentication authentication,
        Optional<SSLContext> tls,
        boolean unsafePlainHttp,
        WsmanLimits limits,
        boolean isOwnHost)
        implements WsmanSettingsBuilder.With {
    /** The path on which Windows listens. */
    public static final String PATH = "/wsman";

    /** Rejects settings that cannot work or are unsafe. */
    public WsmanSettings {
        String scheme = endpoint.getScheme();
        boolean http = "http".equals(scheme);
        String host = endpoint.getHost();
        if ((!http && !"https".equals(scheme)) || host == null || endpoint.getUserInfo() != null) {
            throw new IllegalArgumentException("endpoint " + RemoteText.of(String.valueOf(endpoint.getHost()))
                    + " (expected: https://<host>:5986/wsman)");
        }
        boolean isProtected = switch (authentication) {
            case WsmanAuthentication.Kerberos kerberos -> !http || kerberos.mutual();
            case WsmanAuthentication.Negotiate _ -> true;
            case WsmanAuthentication.Basic _ -> !http || unsafePlainHttp;
            case WsmanAuthentication.ClientCertificate _ -> !http;
        };
        if (!isProtected) {
            throw new IllegalArgumentException("endpoint " + endpoint + " would send unencrypted (expected: https)");
        }
        if (!http && authentication instanceof WsmanAuthentication.Negotiate) {
            throw new IllegalArgumentException("endpoint " + endpoint + " is not for Negotiate (expected: http)");
        }
        if (authentication instanceof WsmanAuthentication.Kerberos && isAddress(host)) {
            throw new IllegalArgumentException(
                    "endpoint " + endpoint + " has an address, for which Kerberos has no service"
                            + " (expected: the host's full name, such as hv1.corp.example)");
        }
    }

    /** Creates the settings for another host. */
    public WsmanSettings(
            URI endpoint,
            WsmanAuthentication authentication,
            Optional<SSLContext> tls,
            boolean unsafePlainHttp,
            WsmanLimits limits) {
        this(endpoint, authentication, tls, unsafePlainHttp, limits, false);
    }

    /** Returns HTTPS settings with the default limits. */
    public static WsmanSettings of(URI endpoint, WsmanAuthentication authentication, SSLContext tls) {
        return new WsmanSettings(endpoint, authentication, Optional.of(tls), false, WsmanLimits.USUAL);
    }

    /** Returns whether the key of the login encrypts the messages, because there is no TLS. */
    boolean isSealed() {
        return endpoint.getScheme().equals("http") && !(authentication instanceof WsmanAuthentication.Basic);
    }

    private static boolean isAddress(String host) {
        return host.startsWith("[") || host.matches("[0-9.]+");
    }
}
