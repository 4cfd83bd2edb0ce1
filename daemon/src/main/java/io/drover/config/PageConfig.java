package io.drover.config;

import io.drover.tls.AccessRole;
import io.drover.tls.PageCertificate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How people get into the page of a closed cluster.
 *
 * @param certificate empty if the page shows only the node's own
 * @param directory empty if people log in only by links and certificates
 */
public record PageConfig(Optional<PageCertificate> certificate, Duration loginLifetime, Optional<Domain> directory) {
    public static final PageConfig DEFAULTS = new PageConfig(Optional.empty(), Duration.ofHours(8), Optional.empty());

    /**
     * An Active Directory domain whose accounts may log in.
     *
     * @param name its DNS name
     * @param servers its controllers' ports for LDAPS; empty for those that DNS lists
     * @param caFile vouches for the controllers; empty for the system's authorities
     * @param groups the names of the groups that have each role
     */
    public record Domain(
            String name, List<HostPort> servers, Optional<Path> caFile, Map<AccessRole, List<String>> groups) {
        public static final int LDAPS_PORT = 636;

        public Domain {
            servers = List.copyOf(servers);
            groups = Map.copyOf(groups);
        }
    }
}
