package io.drover.cli.host;

import io.drover.cli.command.HostLogin;
import io.drover.config.HypervisorConfig.Hyperv.Login;
import io.drover.platform.files.SecretText;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** How a command logs in to hosts that have no agent. */
final class LoginOptions {
    @Option(
            names = "--user",
            paramLabel = "NAME",
            description =
                    "Log in with this account, such as HV1\\Administrator, and ask for its password. Outside"
                            + " Windows, a password needs HTTPS and Basic authentication. With --keytab, the Kerberos principal.")
    private Optional<String> user = Optional.empty();

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "The file that has the password of --user or of --key-store.")
    private Optional<Path> passwordFile = Optional.empty();

    @Option(names = "--keytab", paramLabel = "FILE", description = "Log in with Kerberos and the key in this file.")
    private Optional<Path> keytab = Optional.empty();

    @Option(
            names = "--key-store",
            paramLabel = "FILE",
            description = "Use HTTPS, and log in with the certificate in this PKCS #12 file.")
    private Optional<Path> keyStore = Optional.empty();

    @Option(
            names = "--trusted-certificates",
            paramLabel = "FILE",
            description =
                    "Use HTTPS, with these CAs for the hosts' certificates instead of those that this machine trusts.")
    private Optional<Path> trustedCertificates = Optional.empty();

    boolean isGiven() {
        return Stream.of(user, passwordFile, keytab, keyStore, trustedCertificates)
                .anyMatch(Optional::isPresent);
    }

    /** Returns the login. Asks for a password that no file has. */
    HostLogin read(Surroundings surroundings) {
        return new HostLogin(login(surroundings.interactive()), trustedCertificates);
    }

    private Login login(boolean hasTerminal) {
        if (keyStore.isPresent() && user.isEmpty() && keytab.isEmpty()) {
            return new Login.Certificate(keyStore.get(), passwordFile);
        } else if (user.isEmpty() && keytab.isEmpty() && passwordFile.isEmpty()) {
            return new Login.OwnTickets();
        } else if (user.isEmpty() || keyStore.isPresent() || (keytab.isPresent() && passwordFile.isPresent())) {
            throw usage(
                    "give --user alone or with either --keytab or --password-file, or --key-store without --user", "");
        } else if (user.get().isBlank() || user.get().endsWith("\\")) {
            throw usage("--user has no account's name", "");
        } else if (keytab.isPresent()) {
            return new Login.Keytab(user.get(), keytab.get());
        } else if (passwordFile.isEmpty() && !hasTerminal) {
            throw usage("--user needs --password-file here", "there is no terminal at which to ask for the password");
        }
        String password = passwordFile.map(LoginOptions::stored).orElseGet(this::typed);
        if (password.isEmpty()) {
            throw usage("the password of " + user.get() + " is empty", "WinRM lets no account in without one");
        }
        return new Login.Account(user.get(), password, passwordFile.isPresent());
    }

    private static String stored(Path file) {
        try {
            return SecretText.read(file);
        } catch (IOException e) {
            String why = switch (e) {
                case NoSuchFileException _ -> "there is no such file";
                case FileSystemException _ -> "access is denied";
                case SecretText.NoSecretException _ -> "it " + e.getMessage();
                default -> String.valueOf(e.getMessage());
            };
            throw usage("the password file " + file + " cannot be read", why);
        }
    }

    private String typed() {
        String question = "password of " + user.orElseThrow();
        try {
            return Surroundings.askSecrets(List.of(question)).getOrDefault(question, "");
        } catch (IOException e) {
            throw usage(String.valueOf(e.getMessage()), "");
        }
    }

    private static CommandException usage(String what, String why) {
        return CommandException.of(ExitCode.USAGE, what, why);
    }
}
