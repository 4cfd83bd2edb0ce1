package io.drover.tls;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * A TLS context that resumes no session. A resumed session carries the certificates of its first handshake and skips
 * their check, so it outlives a renewal, a revocation and the replacement of the authority. The JDK has no switch for
 * that, and honours a ticket beyond the session timeout. Each engine and each socket factory therefore comes from a new
 * context, which knows no earlier session. Ask for a factory for each connection. Thread-safe.
 */
final class FullHandshakes extends SSLContextSpi {
    private final KeyManager shown;
    private final TrustManager trust;

    private FullHandshakes(KeyManager shown, TrustManager trust) {
        this.shown = shown;
        this.trust = trust;
    }

    static SSLContext context(KeyManager shown, TrustManager trust) {
        FullHandshakes contexts = new FullHandshakes(shown, trust);
        SSLContext sample = contexts.fresh();
        return new SSLContext(contexts, sample.getProvider(), sample.getProtocol()) {};
    }

    private SSLContext fresh() {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[] {shown}, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new AssertionError("Java has TLS 1.3", e);
        }
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trusts, SecureRandom random) {
        throw new UnsupportedOperationException("the context has its keys already");
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return fresh().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        throw new UnsupportedOperationException("the connections of a server socket would share their sessions");
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return fresh().createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        return fresh().createSSLEngine(host, port);
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return fresh().getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return fresh().getClientSessionContext();
    }
}
