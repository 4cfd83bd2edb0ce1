package io.drover.cli.command;

import io.drover.config.HypervisorConfig.Hyperv.Login;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The one login of a command to all its hosts.
 *
 * @param trustedCertificates empty for the system's CAs
 */
public record HostLogin(Login login, Optional<Path> trustedCertificates) {
    /** The current user, without options. */
    public static final HostLogin OWN = new HostLogin(new Login.OwnTickets(), Optional.empty());

    /** Returns whether an option names certificates, which only HTTPS has. */
    public boolean meansHttps() {
        return trustedCertificates.isPresent() || login instanceof Login.Certificate;
    }
}
