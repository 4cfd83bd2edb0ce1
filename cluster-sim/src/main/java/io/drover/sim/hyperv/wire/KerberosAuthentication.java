package io.drover.sim.hyperv.wire;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.misbehaviour.Misbehaviours;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KeyTab;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSCredential;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;

/** Negotiate with Kerberos. Accepts tickets for any principal in a keytab, and checks channel bindings as WinRM does. */
public final class KerberosAuthentication implements Authentication {
    private static final String SCHEME = "Negotiate";

    private final Subject subject;
    private final KeyTab keys;
    private final Misbehaviours misbehaviours;

    /**
     * Loads the hosts' keys.
     *
     * @throws IllegalArgumentException if the file has none
     */
    public KerberosAuthentication(Path keytab, Misbehaviours misbehaviours) {
        this.keys = KeyTab.getUnboundInstance(keytab.toFile());
        this.misbehaviours = misbehaviours;
        Map<String, String> options = Map.of(
                "useKeyTab", "true",
                "keyTab", keytab.toAbsolutePath().toString(),
                "principal", "*",
                "storeKey", "true",
                "doNotPrompt", "true",
                "isInitiator", "false");
        AppConfigurationEntry entry = new AppConfigurationEntry(
                "com.sun.security.auth.module.Krb5LoginModule", LoginModuleControlFlag.REQUIRED, options);
        try {
            LoginContext login = new LoginContext("hosts", new Subject(), null, new Configuration() {
                @Override
                public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                    return new AppConfigurationEntry[] {entry};
                }
            });
            login.login();
            subject = login.getSubject();
        } catch (LoginException e) {
            throw new IllegalArgumentException("keytab " + keytab + ": " + e.getMessage(), e);
        }
    }

    @Override
    public boolean isGood(HttpExchange exchange) {
        Optional<GSSContext> login = logIn(exchange);
        login.ifPresent(KerberosAuthentication::dispose);
        return login.isPresent();
    }

    /** Returns the context of the caller's login, if the request has a good ticket. Adds the host's own token. */
    Optional<GSSContext> logIn(HttpExchange exchange) {
        String given = exchange.getRequestHeaders().getFirst("Authorization");
        if (given == null || !given.startsWith(SCHEME + " ")) {
            return Optional.empty();
        }
        try {
            byte[] token =
                    Base64.getDecoder().decode(given.substring(SCHEME.length()).strip());
            GSSContext context = GSSManager.getInstance().createContext((GSSCredential) null);
            // Kerberos needs one message each way.
            byte[] answer = Subject.callAs(subject, () -> context.acceptSecContext(token, 0, token.length));
            if (!context.isEstablished() || (exchange instanceof HttpsExchange secure && !isBoundWell(token, secure))) {
                return Optional.empty();
            }
            if (answer != null && answer.length > 0) {
                exchange.getResponseHeaders()
                        .add(
                                "WWW-Authenticate",
                                SCHEME + " " + Base64.getEncoder().encodeToString(answer));
            }
            return Optional.of(context);
        } catch (CompletionException | GSSException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private boolean isBoundWell(byte[] token, HttpsExchange exchange) {
        if (misbehaviours.has(Misbehaviour.BINDING_IGNORED)) {
            return true;
        }
        return switch (ChannelBindings.judge(
                token, keys, exchange.getSSLSession().getLocalCertificates()[0])) {
            case RIGHT -> true;
            case WRONG -> false;
            case ABSENT -> !misbehaviours.has(Misbehaviour.BINDING_REQUIRED);
        };
    }

    private static void dispose(GSSContext context) {
        try {
            context.dispose();
        } catch (GSSException e) {
            // It is of no further use.
        }
    }

    @Override
    public List<String> challenges() {
        return List.of(SCHEME);
    }
}
