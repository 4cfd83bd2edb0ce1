package io.drover.tls;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.attribute.FileTime;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.bouncycastle.asn1.x509.GeneralName;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the certificate that the page shows. A client that asks for one of the names in the organisation's
 * certificate gets that one. Any other gets the node's, as programs that trust only the cluster expect. Thread-safe.
 */
public final class PageKeys extends X509ExtendedKeyManager {
    private static final String ORGANISATION = "organisation";
    private static final String NODE = "node";
    private static final Duration WARN_BEFORE = Duration.ofDays(14);

    private final TlsKeys node;
    private final Optional<PageCertificate> files;
    private volatile Optional<CertifiedKey> organisation = Optional.empty();
    private List<FileTime> readAt = List.of();

    /** Shows only the node's certificate until {@link #refresh} has succeeded. */
    public PageKeys(TlsKeys node, Optional<PageCertificate> files) {
        this.node = node;
        this.files = files;
    }

    /**
     * Takes up the organisation's certificate if its files have changed.
     *
     * @throws IOException if they are unusable, or it expires within two weeks; the last usable one stays in use
     */
    public synchronized void refresh(Instant now) throws IOException {
        if (files.isEmpty()) {
            return;
        }
        List<FileTime> changedAt = files.get().changedAt();
        if (organisation.isEmpty() || !changedAt.equals(readAt)) {
            organisation = Optional.of(files.get().read());
            readAt = changedAt;
        }
        Instant expires = organisation.orElseThrow().expires();
        if (expires.isBefore(now.plus(WARN_BEFORE))) {
            throw new IOException("the web UI's certificate " + files.get().file() + " is valid only until " + expires);
        }
    }

    /** Returns a context for the page's port. The sender of each request must be identified. */
    public SSLContext context() {
        return FullHandshakes.context(this, node.trustManagerForCallers());
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        List<SNIServerName> asked = ((ExtendedSSLSession) engine.getHandshakeSession()).getRequestedServerNames();
        String alias =
                organisation.filter(own -> isFor(own.certificate(), asked)).isPresent() ? ORGANISATION : NODE;
        return named(alias).key().getAlgorithm().equals(keyType) ? alias : null;
    }

    /** A client that connects to an IP address asks for no name. */
    private static boolean isFor(X509Certificate certificate, List<SNIServerName> asked) {
        Optional<String> host = asked.stream()
                .filter(SNIHostName.class::isInstance)
                .map(name -> ((SNIHostName) name).getAsciiName())
                .findFirst();
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .anyMatch(name -> host.map(wanted -> matches(name.get(1).toString(), wanted))
                            .orElseGet(() -> name.get(0).equals(GeneralName.iPAddress)));
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    private static boolean matches(String name, String host) {
        return name.equalsIgnoreCase(host) || name.equalsIgnoreCase(host.replaceFirst("^[^.]+", "*"));
    }

    private CertifiedKey named(String alias) {
        return organisation.filter(own -> alias.equals(ORGANISATION)).orElseGet(node::identity);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return named(alias).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return named(alias).key();
    }

    @Override
    public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[] {NODE};
    }

    @Override
    public String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return NODE;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[0];
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return null;
    }
}
