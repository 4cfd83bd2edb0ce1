package io.drover.cli.command;

import io.drover.client.AgentList;
import io.drover.config.ConfigFile;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.tls.CertifiedKey;
import io.drover.tls.PageCertificate;
import io.drover.tls.TlsFolder;
import io.drover.tls.TlsKeys;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/** The configuration file of this host's agent. */
public record AgentFile(Path file, Services.LocalAgent content) {
    /**
     * Reads and validates the file.
     *
     * @throws CommandException with all of its errors
     */
    public static AgentFile read(Path file) {
        try {
            return new AgentFile(file, RootCommand.services().readAgent(file));
        } catch (IllegalArgumentException e) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "the configuration is not valid",
                    String.valueOf(e.getMessage()),
                    "correct the file, or specify the file that this host's agent uses");
        }
    }

    /**
     * Returns the way to the agent, with the node's own keys if it has any.
     *
     * @throws CommandException if this account cannot use those keys
     */
    public AgentList agent(InstantSource clock) {
        return other(content.address(), clock);
    }

    /** Like {@link #agent}, for the agent at another address. */
    public AgentList other(String address, InstantSource clock) {
        try {
            ChannelCredentials credentials = content.tls().isPresent()
                    ? TlsKeys.ofNode(content.tls().get(), clock).channelCredentials()
                    : InsecureChannelCredentials.create();
            return AgentList.single(address, file.toString(), credentials);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /**
     * Checks the keys that the agent needs at its start. With an authority, it creates the others itself.
     *
     * @throws CommandException if they are unusable
     */
    public void checkKeys(InstantSource clock) {
        Optional<Path> authority = content.tls().map(TlsFolder::authority).filter(Files::exists);
        try {
            Optional<PageCertificate> page = ConfigFile.read(file).page().certificate();
            if (page.isPresent()) {
                page.get().read();
            }
            if (authority.isPresent()) {
                CertifiedKey.read(authority.get());
            } else {
                agent(clock);
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private static CommandException unusable(IOException cause) {
        return CommandException.of(
                ExitCode.USAGE,
                "the node's keys cannot be used",
                String.valueOf(cause.getMessage()),
                "correct the file, or run this under the agent's account");
    }
}
