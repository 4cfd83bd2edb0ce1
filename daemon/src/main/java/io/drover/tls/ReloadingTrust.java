package io.drover.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A client's trust in servers, which reads its authorities again before it refuses one. A server can then get a new
 * self-signed certificate while its clients run on. Thread-safe.
 */
public final class ReloadingTrust extends X509ExtendedTrustManager {
    private final Source source;
    private volatile X509ExtendedTrustManager known;

    /** Reads the authorities. */
    @FunctionalInterface
    public interface Source {
        TrustManager[] read() throws IOException, GeneralSecurityException;
    }

    private interface Check {
        void by(X509ExtendedTrustManager trust) throws CertificateException;
    }

    /** Reads the authorities for the first time. */
    public ReloadingTrust(Source source) throws IOException, GeneralSecurityException {
        this.source = source;
        this.known = (X509ExtendedTrustManager) source.read()[0];
    }

    private void check(Check check) throws CertificateException {
        try {
            check.by(known);
        } catch (CertificateException refusal) {
            try {
                known = (X509ExtendedTrustManager) source.read()[0];
            } catch (IOException | GeneralSecurityException e) {
                refusal.addSuppressed(e);
                throw refusal;
            }
            check.by(known);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(trust -> trust.checkServerTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(trust -> trust.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(trust -> trust.checkServerTrusted(chain, type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("only servers are trusted here");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return known.getAcceptedIssuers();
    }
}
