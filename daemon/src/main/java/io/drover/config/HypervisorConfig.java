package io.drover.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The hypervisor type and its settings. */
public sealed interface HypervisorConfig {
    /**
     * QEMU guests on this machine.
     *
     * @param binary the program, as a name on the PATH or an absolute path
     * @param directory holds the sockets, logs and definitions of this node's guests
     * @param accelerator {@code tcg}, {@code kvm}, or {@code auto} for KVM wherever it works
     * @param migrationHost the address for incoming migrations
     * @param memory total bytes available to guests; empty for the machine's memory
     */
    record Qemu(String binary, Path directory, String accelerator, String migrationHost, Optional<Long> memory)
            implements HypervisorConfig {}

    /**
     * Guests that only pretend to run, for trying Drover out without a hypervisor.
     *
     * @param directory the folder that the simulated hosts share
     * @param memory bytes of the simulated host
     * @param cpus logical processors of the simulated host
     */
    record Simulated(Path directory, long memory, int cpus) implements HypervisorConfig {}

    /**
     * A Hyper-V host, reached over WS-Management.
     *
     * @param address its WinRM endpoint, {@code https://NAME:5986/wsman}
     * @param trustedCertificates CAs for the host's certificate, as PEM, binary, or PKCS12 without a password; empty
     *     for the system's CAs
     * @param migrationHost the name that other hosts use for this one; empty for its own full name
     * @param folders where to search for VMs that are not registered here, as the host sees the paths
     * @param switches maps the virtual switch names that a VM used elsewhere to local names
     * @param fileServers the WinRM endpoints of the file servers on which a dead host's files may be closed, by their
     *     names in paths, in lower case
     * @param liveMigration the host's desired migration settings; empty if unspecified
     * @param mounts where an agent that does not run on Windows finds the shares, by the beginnings of their paths
     * @param smbServers how such an agent logs on to file servers to close handles, by their names in paths, in lower case
     */
    record Hyperv(
            URI address,
            Login login,
            Optional<Path> trustedCertificates,
            Optional<String> migrationHost,
            List<String> folders,
            Map<String, String> switches,
            Map<String, URI> fileServers,
            Optional<WantedSettings> liveMigration,
            Map<String, Path> mounts,
            Map<String, SmbServer> smbServers)
            implements HypervisorConfig {
        /** Creates the configuration of an agent that sees the shares as its host does. */
        public Hyperv(
                URI address,
                Login login,
                Optional<Path> trustedCertificates,
                Optional<String> migrationHost,
                List<String> folders,
                Map<String, String> switches,
                Map<String, URI> fileServers,
                Optional<WantedSettings> liveMigration) {
            this(
                    address,
                    login,
                    trustedCertificates,
                    migrationHost,
                    folders,
                    switches,
                    fileServers,
                    liveMigration,
                    Map.of(),
                    Map.of());
        }

        public Hyperv {
            mounts = Map.copyOf(mounts);
            smbServers = Map.copyOf(smbServers);
            folders = List.copyOf(folders);
            switches = Map.copyOf(switches);
            fileServers = Map.copyOf(fileServers);
        }

        /** Returns a configuration that reaches another host in the same way. */
        public Hyperv at(URI other) {
            return new Hyperv(
                    other,
                    login instanceof Login.KerberosOrCertificate both && !other.equals(address)
                            ? both.kerberos()
                            : login,
                    trustedCertificates,
                    Optional.empty(),
                    folders,
                    switches,
                    fileServers,
                    liveMigration,
                    mounts,
                    smbServers);
        }

        /**
         * An account on a file server.
         *
         * @param user a name, or {@code DOMAIN\name}
         * @param passwordFile read for each connection
         */
        public record SmbServer(HostPort address, String user, Path passwordFile) {}

        /** The credentials used to call the host. */
        public sealed interface Login {
            /** Kerberos with the process account's tickets: from the OS on Windows, from {@code kinit} elsewhere. */
            record OwnTickets() implements Login {}

            /** Kerberos with a key from a file. */
            record Keytab(String principal, Path file) implements Login {}

            /** A certificate and its key, as PKCS12. */
            record Certificate(Path keyStore, Optional<Path> passwordFile) implements Login {}

            /** Kerberos and, while that gives no ticket, a certificate that only the configured host accepts. */
            record KerberosOrCertificate(Login kerberos, Certificate local) implements Login {}

            /**
             * A password that a person has given to a command: Negotiate over HTTP, and Basic over HTTPS.
             *
             * @param isStored whether it comes from a file
             */
            record Account(String user, String password, boolean isStored) implements Login {
                @Override
                public String toString() {
                    return user;
                }
            }

            /** User and password; for tests. */
            record Basic(String user, Path passwordFile) implements Login {}
        }
    }

    /** No hypervisor. Used by a witness, which runs no VMs. */
    record Absent() implements HypervisorConfig {}
}
