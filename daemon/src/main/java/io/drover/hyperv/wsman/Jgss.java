package io.drover.hyperv.wsman;

import io.drover.hyperv.wsman.CimException.Kind;
import java.security.Provider;
import java.security.Security;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.Oid;

/**
 * Selects one of the JDK's two GSS-API implementations. The JDK chooses once per process, from a system property that
 * {@code GSSManagerImpl} reads when loaded. This class sets it before the first manager is created, so no launch flag
 * is needed. {@code javax.security.auth.useSubjectCredsOnly} is left alone, because without a Subject native JGSS uses
 * the system's tickets even if it is not false. Thread-safe.
 */
final class Jgss {
    /** The JDK reads this like {@link Boolean#getBoolean}. */
    static final String NATIVE = "sun.security.jgss.native";

    private static final String OF_JAVA = "SunJGSS";

    private static boolean hasBegun;
    private static boolean isNative;

    private Jgss() {}

    /**
     * Returns a manager for the system's tickets for this process's account. It uses the native library, which on
     * Windows is the JDK's SSPI bridge.
     *
     * @throws CimException if it is too late to select native JGSS, or it was disabled
     */
    static synchronized GSSManager ofSystem(String service) {
        if (!hasBegun && System.getProperty(NATIVE) == null) {
            System.setProperty(NATIVE, "true");
        }
        begin();
        if (!isNative) {
            throw CimException.of(
                            Kind.KERBEROS_NO_CREDENTIALS,
                            "Kerberos for " + service + ": this process does not use the system's tickets")
                    .remedy("expected: no -D" + NATIVE
                            + "=false, and no login with a keytab before in the same process")
                    .build();
        }
        return GSSManager.getInstance();
    }

    /**
     * Returns a manager for tickets this process fetched or read from a cache. It uses the JDK's own Kerberos, even if
     * the process uses the native library for other tickets.
     */
    static synchronized GSSManager ofJava(Oid mechanism) throws GSSException {
        begin();
        GSSManager manager = GSSManager.getInstance();
        Provider own = Security.getProvider(OF_JAVA);
        if (isNative && own != null) {
            manager.addProviderAtFront(own, mechanism);
        }
        return manager;
    }

    private static void begin() {
        if (!hasBegun) {
            hasBegun = true;
            isNative = Boolean.getBoolean(NATIVE);
        }
    }
}
