package io.drover.tls;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Checks a peer's chain in a handshake at a time of our choice. The JDK's own check goes by the host's clock, which may
 * be wrong. Host names are not checked. Thread-safe.
 */
final class ChainCheck extends X509ExtendedTrustManager {
    private final Supplier<List<X509Certificate>> trusted;
    private final Function<List<X509Certificate>, Instant> date;
    private final Peers peers;

    /** Judges a peer whose chain is verified. */
    interface Peers {
        void check(List<X509Certificate> chain) throws CertificateException;
    }

    /** Takes, beside its parts, the function that says at which time a chain has to be valid. */
    ChainCheck(Supplier<List<X509Certificate>> trusted, Function<List<X509Certificate>, Instant> date, Peers peers) {
        this.trusted = trusted;
        this.date = date;
        this.peers = peers;
    }

    private X509TrustManager checkOf(X509Certificate[] chain) throws CertificateException {
        Instant at = date.apply(List.of(chain));
        try {
            PKIXBuilderParameters rules = new PKIXBuilderParameters(
                    trusted.get().stream()
                            .map(each -> new TrustAnchor(each, null))
                            .collect(Collectors.toSet()),
                    null);
            rules.setRevocationEnabled(false);
            rules.setDate(Date.from(at));
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(new CertPathTrustManagerParameters(rules));
            return (X509TrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new CertificateException(e);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        checkOf(chain).checkClientTrusted(chain, type);
        peers.check(List.of(chain));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        checkOf(chain).checkServerTrusted(chain, type);
        peers.check(List.of(chain));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return trusted.get().toArray(X509Certificate[]::new);
    }
}
