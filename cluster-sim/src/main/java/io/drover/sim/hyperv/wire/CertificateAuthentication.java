package io.drover.sim.hyperv.wire;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;

/** A client certificate, already verified by the TLS handshake. */
public final class CertificateAuthentication implements Authentication {
    /** The value that clients send in the Authorization header. */
    public static final String SCHEME = "http://schemas.dmtf.org/wbem/wsman/1/wsman/secprofile/https/mutual";

    /** Accepts any certificate that the server trusts. */
    public CertificateAuthentication() {}

    @Override
    public boolean isGood(HttpExchange exchange) {
        // With TLS 1.3, Windows asks for the certificate after the handshake. Java can neither ask nor answer then.
        if (!(exchange instanceof HttpsExchange secure)
                || secure.getSSLSession().getProtocol().equals("TLSv1.3")) {
            return false;
        }
        try {
            return secure.getSSLSession().getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    @Override
    public List<String> challenges() {
        return List.of(SCHEME);
    }
}
