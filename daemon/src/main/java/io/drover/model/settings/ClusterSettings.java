package io.drover.model.settings;

import io.drover.model.BackOff;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateLead;
import io.drover.model.update.RollingUpdateOrder;
import io.drover.model.update.UpdateHistory;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Cluster-wide settings, stored in ZooKeeper.
 *
 * @param rules which VMs belong together or apart
 * @param longestLease the longest terms that a node or voter unaware of {@code lease} may still be using; never shorter
 *     than {@code lease}
 * @param featureLevel the cluster's {@link FeatureLevel}; may exceed what this version knows
 * @param defaultsRevision the revision of the {@link OldDefaults} that have been replaced
 * @param chosen the stored names of the settings that a person has set, even to their defaults. Releases before 0.9 did
 *     not store them
 * @param forcedQuorum present from a forced quorum until a majority is back
 * @param rollingUpdateRun the current or last rolling update
 */
@RecordBuilder
public record ClusterSettings(
        @Setting(
                label = "Migrations per host",
                byDefault = "2",
                least = "1",
                most = "" + ClusterSettings.MIGRATIONS_PER_NODE_MAX,
                help = "maximum simultaneous migrations per host, incoming and outgoing combined")
        int migrationsPerNode,

        @Setting(
                label = "Migrations in the cluster",
                byDefault = "8",
                least = "1",
                most = "" + ClusterSettings.MIGRATIONS_MAX,
                help = "maximum simultaneous migrations in the cluster")
        int migrationsPerCluster,

        @Setting(
                label = "Migration attempts",
                byDefault = "3",
                least = "1",
                most = "100",
                help = "number of attempts before a migration counts as failed")
        int attemptsPerStep,

        @Setting(
                label = "Delay between attempts",
                byDefault = "1s",
                help = "delay before the second attempt; doubles with each attempt, up to 60s")
        Duration retryDelay,

        @Setting(label = "Keep operations for", byDefault = "7d", help = "how long a finished operation is kept")
        Duration operationsKept,

        @Setting(
                label = "Bandwidth of a migration",
                byDefault = "0",
                isRate = true,
                help = "bandwidth limit of one migration in bytes per second, such as 100MiB; 0: no limit")
        long migrationBandwidth,

        @Setting(
                label = "Longest blackout",
                byDefault = "50ms",
                help = "target for the longest pause of a guest during a live migration")
        Duration downtimeLimit,

        @Setting(
                label = "Longest migration",
                byDefault = "30m",
                help = "how long a live migration may go without progress; any value but the default limits its total"
                        + " time")
        Duration migrationTimeout,

        @Setting(
                label = "Time to shut down",
                byDefault = "2m",
                help = "how long a guest has to shut down before it is turned off; with the default, one that keeps"
                        + " using its disks gets up to 1h")
        Duration shutdownTimeout,

        @Setting.Group LeaseTerms lease,
        @Setting.Group FailoverPolicy failover,
        List<AffinityRule> rules,
        LeaseTerms longestLease,
        int featureLevel,
        int defaultsRevision,
        Set<String> chosen,
        Optional<ForcedQuorum> forcedQuorum,
        @Setting.Group PlacementPolicy placement,
        @Setting.Group HealthPolicy health,
        @Setting.Group RollingUpdatePolicy maintenance,
        Optional<RollingUpdate> rollingUpdateRun,
        RollingUpdateLead rollingUpdateLead,
        UpdateHistory updateHistory,
        Integrations integrations) {

    public static final int MIGRATIONS_PER_NODE_MAX = 100;
    public static final int MIGRATIONS_MAX = 1000;

    public static final SettingTable<ClusterSettings> SETTINGS = new SettingTable<>(ClusterSettings.class, "");

    /**
     * What the first release meant by settings that it had not stored. Two migrations per host is Hyper-V's own default
     * (Set-VMHost, MaximumVirtualMachineMigrations). The cluster-wide limit of one that Windows introduced in 2022 makes
     * drains slow, and is not followed.
     */
    public static final ClusterSettings UNSTORED = SETTINGS.defaults(
            LeaseTerms.UNSTORED,
            FailoverPolicy.UNSTORED,
            List.of(),
            LeaseTerms.UNSTORED,
            FeatureLevel.FIRST,
            0,
            Set.of(),
            Optional.empty(),
            PlacementPolicy.DEFAULTS,
            HealthPolicy.UNSTORED,
            RollingUpdatePolicy.DEFAULTS,
            Optional.empty(),
            RollingUpdateLead.NONE,
            UpdateHistory.NONE,
            Integrations.NONE);

    /** How long a guest that keeps using its disks may take to shut down. */
    public static final Duration LONGEST_SHUTDOWN = Duration.ofHours(1);

    /** The defaults. A new cluster starts with these, as adapted by {@link #initial}. */
    public static final ClusterSettings DEFAULTS = ClusterSettingsBuilder.builder(UNSTORED)
            .lease(LeaseTerms.DEFAULTS)
            .failover(FailoverPolicy.DEFAULTS)
            .health(HealthPolicy.DEFAULTS)
            .build()
            .upToDate();

    public ClusterSettings {
        rules = List.copyOf(rules);
        chosen = Set.copyOf(chosen);
        longestLease = lease.orLonger(longestLease);
    }

    /**
     * Returns a copy with the settings that an operator has typed, by name. A blank value means the default.
     *
     * @throws IllegalArgumentException if a name is unknown, or a value is wrong
     */
    public ClusterSettings with(Map<String, String> texts) {
        Map<String, Object> values = SETTINGS.parse(texts);
        // The lease follows from these two, and the present one may be too short for the new time to pause.
        ClusterSettings before =
                values.containsKey("lease.blip") && values.get("lease.pauseBefore") instanceof Duration time
                        ? withLease(lease.withPauseBefore(time))
                        : this;
        ClusterSettings next = SETTINGS.with(before, values);
        // The past dates of a new window were not missed.
        return next.maintenance.window().equals(maintenance.window())
                ? next
                : next.withUpdateHistory(updateHistory.withWindowsCheckedAt(Optional.empty()));
    }

    /** Returns the settings with values that a person has given. A blank value resets a setting, which undoes the choice. */
    public ClusterSettings choosing(Map<String, String> texts) {
        ClusterSettings next = with(texts);
        Set<String> names = new HashSet<>(chosen);
        texts.forEach((name, text) -> {
            Set<String> stored = SETTINGS.parse(Map.of(name, text)).keySet();
            if (text.isBlank()) {
                names.removeAll(stored);
            } else {
                names.addAll(stored);
            }
        });
        return ClusterSettingsBuilder.builder(next).chosen(names).build();
    }

    public ClusterSettings withLease(LeaseTerms lease) {
        return ClusterSettingsBuilder.builder(this).lease(lease).build();
    }

    /** Returns the settings for when all nodes have used the current lease terms long enough. */
    public ClusterSettings leaseKnown() {
        return ClusterSettingsBuilder.builder(this).longestLease(lease).build();
    }

    /**
     * Returns the settings of a new cluster. Whoever gives the length of the lease or the time to pause gets the same
     * terms on every hypervisor.
     *
     * @param given by name
     * @throws IllegalArgumentException if a value is invalid, or the values do not fit each other
     */
    public static ClusterSettings initial(boolean isHyperv, Map<String, String> given) {
        boolean hasOwnTerms = LeaseTerms.SET_FOR_HYPERV.keySet().stream().anyMatch(given::containsKey);
        return (isHyperv && !hasOwnTerms ? DEFAULTS.withLease(LeaseTerms.HYPERV) : DEFAULTS)
                .choosing(given)
                .leaseKnown();
    }

    public ClusterSettings withFailover(FailoverPolicy failover) {
        return ClusterSettingsBuilder.builder(this).failover(failover).build();
    }

    /** Returns whether the settings have today's level, and the values that an earlier release chose are replaced. */
    public boolean isUpToDate() {
        return featureLevel >= FeatureLevel.NEWEST && defaultsRevision >= OldDefaults.REVISION;
    }

    /** Returns a copy in which no value is replaced any more. */
    public ClusterSettings upToDate() {
        return ClusterSettingsBuilder.builder(this)
                .featureLevel(Math.max(featureLevel, FeatureLevel.NEWEST))
                .defaultsRevision(Math.max(defaultsRevision, OldDefaults.REVISION))
                .build();
    }

    /** Returns the settings as an earlier release has stored them at this level. */
    public ClusterSettings asOfLevel(int level) {
        return ClusterSettingsBuilder.builder(this)
                .featureLevel(level)
                .defaultsRevision(0)
                .build();
    }

    public ClusterSettings withForcedQuorum(Optional<ForcedQuorum> forced) {
        return ClusterSettingsBuilder.builder(this).forcedQuorum(forced).build();
    }

    public ClusterSettings withPlacement(PlacementPolicy placement) {
        return ClusterSettingsBuilder.builder(this).placement(placement).build();
    }

    /** Returns a copy with this revision of the run. The hosts that it has finished enter the update history. */
    public ClusterSettings withRollingUpdate(RollingUpdate run, RollingUpdateLead lead) {
        UpdateHistory history = run.changedAt()
                .map(at -> updateHistory.withResults(rollingUpdateRun.orElse(RollingUpdate.NONE), run, at))
                .orElse(updateHistory);
        return ClusterSettingsBuilder.builder(withUpdateHistory(history))
                .rollingUpdateRun(run)
                .rollingUpdateLead(lead)
                .build();
    }

    public ClusterSettings withUpdateHistory(UpdateHistory history) {
        return ClusterSettingsBuilder.builder(this).updateHistory(history).build();
    }

    /** Returns the order of the rolling update, if it is for the coordinator to lead that now or later. */
    public Optional<RollingUpdateOrder> openOrder() {
        return rollingUpdateRun
                .filter(run -> run.runner().equals(RollingUpdate.CLUSTER))
                .flatMap(run -> rollingUpdateLead.order());
    }

    public ClusterSettings withIntegrations(Integrations integrations) {
        return ClusterSettingsBuilder.builder(this).integrations(integrations).build();
    }

    public ClusterSettings withRules(List<AffinityRule> rules) {
        return ClusterSettingsBuilder.builder(this).rules(rules).build();
    }

    /** Returns the delay after this many attempts, doubling from {@link #retryDelay} up to a minute. */
    public Duration delayAfter(int attempts) {
        return new BackOff(retryDelay, Duration.ofMinutes(1)).after(attempts);
    }

    /** Returns whether a guest that is still working may exceed {@link #shutdownTimeout}. A changed limit is strict. */
    public boolean extendsShutdowns() {
        return shutdownTimeout.equals(DEFAULTS.shutdownTimeout);
    }

    /** Returns whether a migration that advances may exceed {@link #migrationTimeout}. A changed limit is strict. */
    public boolean extendsMigrations() {
        return migrationTimeout.equals(DEFAULTS.migrationTimeout);
    }
}
