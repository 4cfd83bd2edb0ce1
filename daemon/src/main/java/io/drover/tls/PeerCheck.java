package io.drover.tls;

import io.grpc.util.AdvancedTlsX509TrustManager;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;

/** Checks a peer's certificate during the handshake, for sockets and engines alike. */
@FunctionalInterface
interface PeerCheck extends AdvancedTlsX509TrustManager.SslSocketAndEnginePeerVerifier {
    void check(X509Certificate peer) throws CertificateException;

    @Override
    default void verifyPeerCertificate(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        check(chain[0]);
    }

    @Override
    default void verifyPeerCertificate(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        check(chain[0]);
    }
}
