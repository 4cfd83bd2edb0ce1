package io.drover.config;

import io.drover.model.NodeId;
import io.drover.model.text.Words;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Which devices can power off which node. Holds no secrets, only the names of the files that do.
 *
 * @param offTimeout how long one level's devices have to report the node off before the next level is tried
 * @param nodes the devices of each node that has any, ordered by level
 */
public record FencingConfig(Duration offTimeout, SortedMap<NodeId, List<Device>> nodes) {
    public FencingConfig {
        TreeMap<NodeId, List<Device>> copy = new TreeMap<>();
        nodes.forEach((node, devices) -> copy.put(node, List.copyOf(devices)));
        nodes = Collections.unmodifiableSortedMap(copy);
    }

    /** Returns a node's first Redfish service. */
    public Optional<Redfish> controllerOf(NodeId node) {
        return nodes.getOrDefault(node, List.of()).stream()
                .filter(Redfish.class::isInstance)
                .map(Redfish.class::cast)
                .findFirst();
    }

    /** A fencing device. */
    public sealed interface Device {
        /** The fencing level, from 1. Lower levels go first; devices on one level are used together. */
        int level();

        /** The timeout for one request, from start to response. */
        Duration timeout();
    }

    /**
     * A Redfish service, which most BMCs provide.
     *
     * @param level see {@link Device}
     * @param timeout see {@link Device}
     * @param url an https URL with a host and an optional port
     * @param system the path of the node's system; if empty, it is found by its identity
     * @param identity what the system must report before its state is trusted or changed
     * @param user the login name
     * @param passwordFile the file whose only line is the password
     * @param trust how the service is authenticated
     */
    public record Redfish(
            int level,
            Duration timeout,
            URI url,
            Optional<String> system,
            Identity identity,
            String user,
            Path passwordFile,
            Trust trust)
            implements Device {}

    /** Identifies a system by UUID, serial number or both. At least one is required, and all given must match. */
    public record Identity(Optional<UUID> uuid, Optional<String> serial) {}

    /** How a service is authenticated. */
    public sealed interface Trust {
        /**
         * Trusts a certificate for the service's name that chains to one of these.
         *
         * @param file PEM certificates
         */
        record CaFile(Path file) implements Trust {}

        /**
         * Pins a single certificate.
         *
         * @param sha256 the certificate's SHA-256, as 64 lower-case hex digits
         */
        record Fingerprint(String sha256) implements Trust {
            /** Matches no certificate. */
            public static final Fingerprint NOBODY = new Fingerprint("0".repeat(64));
        }
    }

    /**
     * A program that follows the contract of the fence-agents project.
     *
     * @param level see {@link Device}
     * @param timeout see {@link Device}; on expiry the program and its descendants are killed
     * @param program its absolute path
     * @param options its options other than the action and the password
     * @param passwordFile the file whose only line is the password; if empty, none is passed
     */
    public record FenceAgent(
            int level, Duration timeout, Path program, SortedMap<String, String> options, Optional<Path> passwordFile)
            implements Device {
        /** The options that are known to hold no secret. */
        private static final Set<String> PUBLIC_OPTIONS = Set.of(
                "ip",
                "ipaddr",
                "ipport",
                "plug",
                "port",
                "switch",
                "username",
                "login",
                "method",
                "cipher",
                "privlvl",
                "delay",
                "power_wait",
                "power_timeout",
                "login_timeout",
                "shell_timeout",
                "snmp_version",
                "snmp_auth_prot",
                "snmp_priv_prot",
                "snmp_sec_level");

        public FenceAgent {
            options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
        }

        /** Returns whether an option's value must be hidden. Agents differ, so an unknown option counts as secret. */
        public static boolean isSecret(String option, String value) {
            boolean isSwitch = value.equals("0") || value.equals("1");
            return !isSwitch && Words.find(option, PUBLIC_OPTIONS).isEmpty();
        }
    }
}
