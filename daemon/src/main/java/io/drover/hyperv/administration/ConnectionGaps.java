package io.drover.hyperv.administration;

import com.google.common.base.Throwables;
import io.drover.hyperv.calls.HypervConnection;
import io.drover.hyperv.wsman.CimException;
import io.drover.model.report.HostReading.Gap;
import io.drover.model.report.HostReading.Part;
import io.drover.tls.ServerTrust;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;

/** Words the failures of connecting and logging in, each with the remedy for its own cause. */
final class ConnectionGaps {
    private ConnectionGaps() {}

    /** Returns empty for a failure of another kind. */
    static Optional<Gap> of(Part part, CimException call, String why) {
        String login = (part == Part.HOST ? "the login failed: " : "") + why;
        boolean isWindows = HypervConnection.isOnWindows();
        return switch (call.kind()) {
            case TRANSPORT ->
                gap(
                        part,
                        "it cannot be reached: "
                                + ServerTrust.explain(Objects.requireNonNullElse(call.getCause(), call)),
                        isCausedBy(call, UnresolvedAddressException.class)
                                ? "check its name, or name it by one that this machine resolves"
                                : "check that it is up, and that its firewall lets WinRM in: Test-WSMan HOST");
            case TLS ->
                gap(
                        part,
                        "no trusted connection: " + why,
                        isCausedBy(call, CertificateException.class)
                                ? "use the name in its certificate, and give its CA with --trusted-certificates"
                                : "check its listener for HTTPS; name one for HTTP as http://HOST:PORT");
            case LOGIN_NOT_OFFERED ->
                gap(part, login, "use another login, or see there: winrm get winrm/config/service/auth");
            case UNAUTHORIZED ->
                gap(
                        part,
                        login,
                        "check the credentials, and that their account is in its group Administrators; on the host itself, run as administrator");
            case KERBEROS_NO_CREDENTIALS, KERBEROS_TICKET_EXPIRED ->
                gap(
                        part,
                        login,
                        isWindows
                                ? "sign in to its domain, or name one of its administrators with --user"
                                : "run kinit, or give --user with --keytab");
            case KERBEROS_WRONG_SERVICE ->
                gap(
                        part,
                        login,
                        "use the host's full name in its domain; outside a domain, name an administrator with --user");
            case KERBEROS_WRONG_KEY -> gap(part, login, "export the keytab again");
            case KERBEROS_CLOCK_SKEW -> gap(part, login, "set the clocks of this machine and of the host");
            case KERBEROS_KDC_UNREACHABLE ->
                gap(
                        part,
                        login,
                        "check that this machine reaches a domain controller, or use a local account with --user");
            case KERBEROS_OTHER -> gap(part, login, "");
            default -> Optional.empty();
        };
    }

    private static boolean isCausedBy(CimException call, Class<? extends Exception> type) {
        return Throwables.getCausalChain(call).stream().anyMatch(type::isInstance);
    }

    private static Optional<Gap> gap(Part part, String why, String remedy) {
        return Optional.of(new Gap(part, why, remedy));
    }
}
