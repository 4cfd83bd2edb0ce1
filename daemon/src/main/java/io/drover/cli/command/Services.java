package io.drover.cli.command;

import io.drover.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The program's functions other than calling agents. Loaded through {@link java.util.ServiceLoader}, so that the CLI
 * does not depend on the implementing packages.
 */
public interface Services {
    /** Runs the agent until it is stopped and returns the process exit code. */
    int agent(Path config);

    /** Runs a witness until it is stopped and returns the process exit code. */
    int witness(Path config);

    /**
     * Runs an agent's watchdog process until it is stopped or has no guests to guard, and returns the process exit code.
     *
     * @param config the agent's configuration file
     */
    int watchdog(Path config);

    /** Runs one ZooKeeper server until it is stopped and returns the process exit code. */
    int zookeeper(Path config);

    /**
     * What commands need from an agent's configuration.
     *
     * @param address host:port of the agent from its own host, with an IPv6 address in brackets
     * @param tls the folder of its keys; empty if it is open
     * @param node its name; empty if the data folder is new or unreadable
     * @param hasFixedServer whether it runs a ZooKeeper server that the ensemble cannot take away
     */
    record LocalAgent(
            String address,
            Optional<TlsFolder> tls,
            Path dataDirectory,
            Optional<String> node,
            boolean hasFixedServer) {}

    /**
     * Reads an agent's configuration file.
     *
     * @throws IllegalArgumentException if the file is invalid; the message says why
     */
    LocalAgent readAgent(Path config);

    /**
     * Checks values for the settings of a new cluster.
     *
     * @throws IllegalArgumentException if a setting is unknown or its value is invalid; the message says why
     */
    void checkSettings(Map<String, String> values);

    /** A guest's serial port on this host. */
    interface SerialConsole {
        /**
         * Connects the process's input and output to it, until the person or the guest leaves.
         *
         * @param isTerminal whether the input is a terminal
         * @return whether the guest is still here
         * @throws io.drover.shell.CommandException if it is in use or cannot be reached
         */
        boolean attach(boolean isTerminal);
    }

    /**
     * Returns a VM's console, or empty if the agent of a valid configuration file does not run it under QEMU.
     *
     * @throws io.drover.shell.CommandException if this account may not look
     */
    Optional<SerialConsole> console(Path config, String vm);

    /** What became of the test message to one target or log. */
    record TestMessage(String target, Optional<String> failure) {}

    /** Sends a test message to each target and log of a valid configuration file, and waits for them. */
    List<TestMessage> testNotifications(Path config);

    /**
     * Writes the boot image for a small demo guest and returns its path.
     *
     * @param directory the guest's own folder, which must exist
     * @throws IOException if the image cannot be written
     */
    Path prepareGuest(Path directory, String name) throws IOException;
}
