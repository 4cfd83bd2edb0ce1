package io.drover.hyperv.calls;

import io.drover.config.HypervisorConfig;
import io.drover.config.HypervisorConfig.Hyperv.Login;
import io.drover.config.OwnName;
import io.drover.config.WinRmAddress;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hyperv.wsman.WsmanAuthentication;
import io.drover.hyperv.wsman.WsmanAuthentication.Negotiate;
import io.drover.hyperv.wsman.WsmanExchange;
import io.drover.hyperv.wsman.WsmanLimits;
import io.drover.hyperv.wsman.WsmanSession;
import io.drover.hyperv.wsman.WsmanSettings;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.platform.files.SecretText;
import io.drover.platform.files.SmallFiles;
import io.drover.tls.ReloadingTrust;
import io.drover.tls.ServerTrust;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Creates a session from the configuration. Secrets are read on demand and never disclosed. */
public final class HypervConnection {

    /** Enough for what the VMs in the usual start slots read at once. WinRM allows 300. */
    private static final int CONNECTIONS = 32;

    private static final String PKCS12 = "PKCS12";
    private static final char[] NO_PASSWORD = {};

    private static final int KEYTAB_BYTES_MAX = 1 << 20;

    private HypervConnection() {}

    public static CimSession open(HypervisorConfig.Hyperv config) {
        return open(config, exchange -> {});
    }

    /** Opens a session that passes all wire traffic to a listener. */
    public static CimSession open(HypervisorConfig.Hyperv config, Consumer<? super WsmanExchange> listener) {
        return connect(config, settings -> WsmanSession.of(settings, listener));
    }

    /**
     * Asks the host, without credentials, whether it offers the configured Kerberos or password login.
     *
     * @throws CimException if it names only others, or no WinRM answers
     */
    public static void requireLoginOffered(HypervisorConfig.Hyperv config, Duration within) {
        WsmanSettings settings = connect(config, Function.identity());
        String needed = settings.authentication() instanceof WsmanAuthentication.Basic ? "Basic" : "Negotiate";
        List<String> offered = WsmanSession.schemesOf(settings, within);
        // A proxy may drop the challenges, and then only the login can tell.
        if (!offered.isEmpty() && offered.stream().noneMatch(needed::equalsIgnoreCase)) {
            throw CimException.of(
                            CimException.Kind.LOGIN_NOT_OFFERED,
                            config.address() + " does not allow " + needed + " authentication, only "
                                    + String.join(" and ", offered))
                    .build();
        }
    }

    /** Returns whether Windows' own logins are at hand. */
    public static boolean isOnWindows() {
        return System.getProperty("os.name").startsWith("Windows");
    }

    private static <T> T connect(HypervisorConfig.Hyperv config, Function<WsmanSettings, T> use) {
        try {
            boolean isHttp = config.address().getScheme().equals("http");
            boolean isOwnHost = OwnName.isOfThisHost(config.address().getHost());
            boolean isLoopback = WinRmAddress.isLoopback(config.address());
            return use.apply(new WsmanSettings(
                    config.address(),
                    isHttp && isOnWindows()
                            ? ofWindowsOverHttp(config, isOwnHost || isLoopback)
                            : authentication(config, config.login()),
                    isHttp ? Optional.empty() : Optional.of(tls(config, config.login())),
                    isLoopback,
                    WsmanLimits.USUAL.withConnections(CONNECTIONS),
                    isOwnHost));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new HypervisorException(
                    Kind.FAILED,
                    "the connection to Hyper-V cannot be set up: " + reason(e),
                    "check the files that the section hypervisor names",
                    e);
        }
    }

    /** NTLM does not prove who the host is, so it needs a named account, or this very host. */
    private static WsmanAuthentication ofWindowsOverHttp(HypervisorConfig.Hyperv config, boolean isOwnHost)
            throws IOException, GeneralSecurityException {
        return switch (config.login()) {
            case Login.Account account ->
                new Negotiate(Optional.of(new Negotiate.Account(account.user(), account.password())));
            case Login.OwnTickets _ when isOwnHost -> new Negotiate(Optional.empty());
            default -> authentication(config, config.login());
        };
    }

    private static WsmanAuthentication authentication(HypervisorConfig.Hyperv config, Login login)
            throws IOException, GeneralSecurityException {
        return switch (login) {
            case Login.KerberosOrCertificate both ->
                new WsmanAuthentication.Kerberos(ticket(both.kerberos()), true, Optional.of(tls(config, both.local())));
            case Login.Basic basic -> new WsmanAuthentication.Basic(basic.user(), () -> password(basic.passwordFile()));
            case Login.Account account ->
                new WsmanAuthentication.Basic(account.user(), account.password()::toCharArray);
            case Login.Certificate _ -> new WsmanAuthentication.ClientCertificate();
            default -> WsmanAuthentication.Kerberos.with(ticket(login));
        };
    }

    private static WsmanAuthentication.Ticket ticket(Login login) throws IOException {
        if (login instanceof Login.Keytab keytab) {
            // The JDK would read any file whole. A missing one may still arrive.
            if (keytab.file().toFile().length() > KEYTAB_BYTES_MAX) {
                throw new IOException("keytab " + keytab.file() + " is larger than 1 MiB");
            }
            return new WsmanAuthentication.Ticket.Keytab(keytab.principal(), keytab.file());
        }
        return WsmanAuthentication.Ticket.ofProcess(isOnWindows());
    }

    /** The password is read per request so that it can change. The file may therefore be missing at run time. */
    private static char[] password(Path file) {
        try {
            return secret(file);
        } catch (IOException e) {
            throw CimException.of(CimException.Kind.UNAUTHORIZED, reason(e))
                    .remedy(
                            "expected: the password in the file that hypervisor.passwordFile names, readable for the account"
                                    + " that runs this process")
                    .cause(e)
                    .build();
        }
    }

    private static char[] secret(Path file) throws IOException {
        try {
            return SecretText.read(file).toCharArray();
        } catch (IOException e) {
            throw unreadable("password file", file, e);
        }
    }

    /** Names the file exactly once (Java's own message may omit it) and never includes its contents. */
    private static IOException unreadable(String what, Path file, Exception cause) {
        return new IOException(what + " " + file + " cannot be read", cause);
    }

    private static String reason(Exception failure) {
        Throwable cause = failure.getCause();
        return failure.getMessage() + (cause == null ? "" : " (" + kind(cause) + ")");
    }

    private static String kind(Throwable cause) {
        return cause instanceof FileSystemException
                ? cause.getClass().getSimpleName()
                : String.valueOf(cause.getMessage());
    }

    private static SSLContext tls(HypervisorConfig.Hyperv config, Login login)
            throws IOException, GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(
                keys(login),
                new TrustManager[] {new ReloadingTrust(new ServerTrust(config.trustedCertificates())::managers)},
                null);
        return tls;
    }

    private static KeyManager[] keys(Login login) throws IOException, GeneralSecurityException {
        if (!(login instanceof Login.Certificate certificate)) {
            return new KeyManager[0];
        }
        char[] password = certificate.passwordFile().isPresent()
                ? secret(certificate.passwordFile().get())
                : NO_PASSWORD;
        KeyStore store = KeyStore.getInstance(PKCS12);
        try {
            store.load(new ByteArrayInputStream(SmallFiles.bytes(certificate.keyStore(), 1)), password);
        } catch (IOException e) {
            throw unreadable("key store", certificate.keyStore(), e);
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        return keys.getKeyManagers();
    }
}
