package io.drover.api.notify;

import io.drover.tls.Pem;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Whom a target's server must have its certificate from. There is no trust-all mode.
 *
 * @param caFile empty for the authorities of the Java runtime
 */
record ServerTrust(Optional<Path> caFile) {
    SSLContext context() throws IOException {
        try {
            if (caFile.isEmpty()) {
                return SSLContext.getDefault();
            }
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (X509Certificate authority : Pem.certificates(Pem.read(caFile.get()))) {
                store.setCertificateEntry("ca" + store.size(), authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("caFile cannot be used: " + e.getMessage(), e);
        }
    }

    /** Says why a connection failed. Libraries bury the reason under several exceptions, often without a message. */
    static String explain(Throwable failure) {
        String why = failure.getClass().getSimpleName();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertPathBuilderException || cause instanceof CertPathValidatorException) {
                return "its certificate is not trusted (" + cause.getMessage() + "); name its authority in caFile";
            } else if (cause instanceof UnknownHostException || cause instanceof UnresolvedAddressException) {
                return "its name is not known";
            } else if (cause.getMessage() != null) {
                why = cause.getMessage();
            } else if (cause instanceof ConnectException) {
                why = "Connection refused";
            }
        }
        return why.replaceAll("\\p{Cc}+", " ").strip();
    }
}
