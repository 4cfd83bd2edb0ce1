package io.drover.tls;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The authorities that may issue the certificate of a server outside the cluster. There is no trust-all mode.
 *
 * @param caFile empty for the authorities that this system trusts
 */
public record ServerTrust(Optional<Path> caFile) {
    /** Where Windows keeps its trusted authorities, among them those of its domain. Java does not look there itself. */
    private static final String WINDOWS_STORE = "Windows-ROOT";

    /** Reads the authorities anew. The message of a failure names the cause. */
    public SSLContext context() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("caFile cannot be used: " + e.getMessage(), e);
        }
    }

    /** Like {@link #context}, for a client that has a certificate of its own. */
    public TrustManager[] managers() throws GeneralSecurityException, IOException {
        return caFile.isPresent() ? trusting(CaFiles.read(caFile.get())) : ofSystem();
    }

    /** Returns trust in the authorities of the Java runtime, and in those of Windows where it runs. */
    private static TrustManager[] ofSystem() throws GeneralSecurityException, IOException {
        TrustManager[] ofJava = ofStore(null);
        if (Security.getProviders("KeyStore." + WINDOWS_STORE) == null) {
            return ofJava;
        }
        List<Certificate> authorities = new ArrayList<>(List.of(((X509TrustManager) ofJava[0]).getAcceptedIssuers()));
        KeyStore windows = KeyStore.getInstance(WINDOWS_STORE);
        windows.load(null, null);
        for (String alias : Collections.list(windows.aliases())) {
            authorities.add(windows.getCertificate(alias));
        }
        return trusting(authorities);
    }

    /** Returns trust in these authorities alone. */
    public static TrustManager[] trusting(Collection<? extends Certificate> authorities)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate authority : authorities) {
            store.setCertificateEntry("ca" + store.size(), authority);
        }
        return ofStore(store);
    }

    private static TrustManager[] ofStore(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return trust.getTrustManagers();
    }

    /** Says why a connection failed. Libraries bury the reason under several exceptions, often without a message. */
    public static String explain(Throwable failure) {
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
