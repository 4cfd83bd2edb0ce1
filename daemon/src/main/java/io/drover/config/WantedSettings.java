package io.drover.config;

import io.drover.config.MigrationSettings.Authentication;
import io.drover.config.MigrationSettings.Performance;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The desired live migration settings for hosts. Migration is always enabled.
 *
 * @param performance how memory is transferred
 * @param migrations the limit of simultaneous migrations, {@value #LEAST} to {@value #MOST}
 * @param storageMigrations the limit of simultaneous storage moves, in the same range
 * @param networks the networks for incoming migrations; empty to keep the host's setting
 */
public record WantedSettings(
        Authentication authentication,
        Performance performance,
        int migrations,
        int storageMigrations,
        Optional<List<MigrationNetwork>> networks) {
    /** The lowest limit of simultaneous moves. */
    public static final int LEAST = 1;

    /** The highest limit of simultaneous moves, more than any network can carry. */
    public static final int MOST = 64;

    /** Hyper-V's defaults, but with Kerberos, because a service is not signed in anywhere. */
    public static final WantedSettings DEFAULTS =
            new WantedSettings(Authentication.KERBEROS, Performance.COMPRESSION, 2, 2, Optional.empty());

    private static final String ABSENT = "absent";

    /**
     * Checks the numbers and copies the networks.
     *
     * @throws IllegalArgumentException if a number is out of range, a subnet is named twice, or the list is empty
     */
    public WantedSettings {
        checkRange("migrations", migrations);
        checkRange("storageMigrations", storageMigrations);
        networks = networks.map(List::copyOf);
        networks.ifPresent(WantedSettings::check);
    }

    private static void checkRange(String name, int value) {
        if (value < LEAST || value > MOST) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + LEAST + " to " + MOST + ")");
        }
    }

    private static void check(List<MigrationNetwork> networks) {
        if (networks.isEmpty()) {
            throw new IllegalArgumentException("networks: none, so that no VM could arrive (expected: one or more)");
        }
        long different =
                networks.stream().map(MigrationNetwork::subnet).distinct().count();
        if (different < networks.size()) {
            throw new IllegalArgumentException("networks: one is named twice (expected: each subnet once)");
        }
    }

    /** Returns the host's settings that differ from these, in a fixed order. */
    public List<SettingDifference> differences(MigrationSettings is) {
        List<SettingDifference> differences = new ArrayList<>();
        compare(differences, "enabled", is.isEnabled(), true);
        if (!is.isInWorkgroup()) {
            compare(differences, "authentication", word(is.authentication()), word(authentication));
        }
        compare(differences, "performance", word(is.performance()), word(performance));
        compare(differences, "migrations", is.migrations(), migrations);
        compare(differences, "storageMigrations", is.storageMigrations(), storageMigrations);
        networks.ifPresent(wanted -> compare(differences, is.networks(), wanted));
        return List.copyOf(differences);
    }

    private static void compare(List<SettingDifference> differences, String setting, Object is, Object wanted) {
        if (!is.equals(wanted)) {
            differences.add(new SettingDifference(setting, is.toString(), wanted.toString()));
        }
    }

    private static void compare(
            List<SettingDifference> differences, List<MigrationNetwork> is, List<MigrationNetwork> wanted) {
        for (MigrationNetwork each : wanted) {
            compare(
                    differences,
                    "network " + each.subnet(),
                    priority(is, each.subnet()),
                    priority(wanted, each.subnet()));
        }
        for (MigrationNetwork each : is) {
            if (priorityOf(wanted, each.subnet()).isEmpty()) {
                compare(differences, "network " + each.subnet(), priority(is, each.subnet()), ABSENT);
            }
        }
    }

    private static String priority(List<MigrationNetwork> networks, String subnet) {
        OptionalLong priority = priorityOf(networks, subnet);
        return priority.isPresent() ? "priority " + priority.getAsLong() : ABSENT;
    }

    private static OptionalLong priorityOf(List<MigrationNetwork> networks, String subnet) {
        return networks.stream()
                .filter(each -> each.subnet().equals(subnet))
                .mapToLong(MigrationNetwork::priority)
                .findFirst();
    }

    /** Returns the configuration keyword for an authentication or performance option. */
    public static String word(Enum<?> option) {
        return option.name().toLowerCase(Locale.ROOT);
    }
}
