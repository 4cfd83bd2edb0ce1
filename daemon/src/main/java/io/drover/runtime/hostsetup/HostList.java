package io.drover.runtime.hostsetup;

import io.drover.config.ConfigException;
import io.drover.config.ConfigFile;
import io.drover.config.HypervisorConfig;
import io.drover.config.MigrationNetwork;
import io.drover.config.MigrationSettings.Authentication;
import io.drover.config.MigrationSettings.Performance;
import io.drover.config.NetworkText;
import io.drover.config.WantedSettings;
import io.drover.config.WinRmAddress;
import io.drover.proto.v1.HostAccess;
import io.drover.proto.v1.WantedHostSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Resolves a command's hosts and their desired settings. */
final class HostList {
    private HostList() {}

    /**
     * Returns each host's connection settings.
     *
     * @throws IllegalArgumentException if the configuration or an address is invalid, or neither is given
     */
    static List<HypervisorConfig.Hyperv> of(HostAccess access) {
        if (access.getConfig().isEmpty()) {
            if (access.getHostsList().isEmpty()) {
                throw new IllegalArgumentException(
                        "no host is named (expected: names of hosts, or --config with the file of the host's agent)");
            }
            return access.getHostsList().stream()
                    .map(each -> at(
                            WinRmAddress.parse(each, false),
                            new HypervisorConfig.Hyperv.Login.OwnTickets(),
                            Optional.empty()))
                    .toList();
        }
        HypervisorConfig.Hyperv own = configured(Path.of(access.getConfig()));
        boolean isBasic = own.login() instanceof HypervisorConfig.Hyperv.Login.Basic;
        return access.getHostsList().isEmpty()
                ? List.of(own)
                : access.getHostsList().stream()
                        .map(each -> own.at(WinRmAddress.parse(each, isBasic)))
                        .toList();
    }

    static HypervisorConfig.Hyperv configured(Path file) {
        try {
            if (ConfigFile.read(file).hypervisor() instanceof HypervisorConfig.Hyperv own) {
                return own;
            }
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        throw new IllegalArgumentException(
                file + ": hypervisor.type is not hyperv (expected: the file of an agent of a" + " Hyper-V host)");
    }

    /** Returns the settings of a host that has no configuration file. */
    static HypervisorConfig.Hyperv at(
            URI address, HypervisorConfig.Hyperv.Login login, Optional<Path> trustedCertificates) {
        return new HypervisorConfig.Hyperv(
                address, login, trustedCertificates, Optional.empty(), List.of(), Map.of(), Map.of(), Optional.empty());
    }

    /**
     * Returns a host's desired settings. The command line overrides the configuration.
     *
     * @throws IllegalArgumentException if the settings are invalid
     */
    static WantedSettings wanted(Optional<WantedSettings> ofFile, WantedHostSettings given) {
        WantedSettings configured = ofFile.orElse(WantedSettings.DEFAULTS);
        List<MigrationNetwork> networks =
                given.getNetworksList().stream().map(NetworkText::parse).toList();
        return new WantedSettings(
                given.getAuthentication().isEmpty()
                        ? configured.authentication()
                        : option(Authentication.class, "--authentication", given.getAuthentication()),
                given.getPerformance().isEmpty()
                        ? configured.performance()
                        : option(Performance.class, "--performance", given.getPerformance()),
                given.getMigrations() == 0 ? configured.migrations() : given.getMigrations(),
                given.getStorageMigrations() == 0 ? configured.storageMigrations() : given.getStorageMigrations(),
                networks.isEmpty() ? configured.networks() : Optional.of(networks));
    }

    private static <E extends Enum<E>> E option(Class<E> type, String name, String text) {
        return Arrays.stream(type.getEnumConstants())
                .filter(each -> each.name().toLowerCase(Locale.ROOT).equals(text.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + ": '" + text + "' (expected: one of "
                        + Arrays.stream(type.getEnumConstants())
                                .map(WantedSettings::word)
                                .collect(Collectors.joining(", "))
                        + ")"));
    }
}
