package io.drover.hyperv.setup;

import java.util.Map;
import java.util.Optional;

/**
 * The VM configuration versions that each Windows Server release supports. New VMs get the newest (see Microsoft's
 * "Upgrade virtual machine version in Hyper-V"). All releases support versions from 5.0 on.
 */
final class ConfigurationVersions {
    private static final Map<String, String> NEWEST = Map.of(
            "10.0.14393", "8.0", // Windows Server 2016
            "10.0.17763", "9.0", // 2019
            "10.0.20348", "10.0", // 2022
            "10.0.26100", "12.0"); // 2025

    private ConfigurationVersions() {}

    /**
     * Returns the newest version a host supports.
     *
     * @param windows the Windows version, such as {@code 10.0.20348}
     * @return empty if that version is not in the table; nothing is assumed about intermediate or later ones
     */
    static Optional<String> newestOf(String windows) {
        return Optional.ofNullable(NEWEST.get(windows));
    }
}
