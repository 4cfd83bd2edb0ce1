package io.drover.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Cluster-wide settings, stored in ZooKeeper.
 *
 * @param migrationsPerNode concurrent migrations per node, incoming plus outgoing; 1 to 100
 * @param migrationsPerCluster concurrent migrations in the cluster; 1 to 1000
 * @param attemptsPerStep attempts before an operation's step fails; 1 to 100
 * @param retryDelay the delay before the second attempt; doubles with each further one, up to 60 s
 * @param operationsKept how long a finished operation is kept
 * @param migrationBandwidth the limit per migration in bytes per second; 0 for unlimited
 * @param downtimeLimit the longest blackout a live migration may aim for
 * @param migrationTimeout the time limit for one live migration
 * @param shutdownTimeout how long a guest has to shut down before it is turned off
 * @param lease the timing of leases and self-fencing
 * @param failover the policy for automatic actions
 * @param rules which VMs belong together or apart
 * @param longestLease the longest terms that a node or voter unaware of {@code lease} may still be using; never shorter
 *     than {@code lease}
 * @param featureLevel the cluster's {@link FeatureLevel}; may exceed what this version knows
 * @param forcedQuorum present from a forced quorum until a majority is back
 * @param maintenance the current or last maintenance run
 */
@RecordBuilder
public record ClusterSettings(
        int migrationsPerNode,
        int migrationsPerCluster,
        int attemptsPerStep,
        Duration retryDelay,
        Duration operationsKept,
        long migrationBandwidth,
        Duration downtimeLimit,
        Duration migrationTimeout,
        Duration shutdownTimeout,
        LeaseTerms lease,
        FailoverPolicy failover,
        List<AffinityRule> rules,
        LeaseTerms longestLease,
        int featureLevel,
        Optional<ForcedQuorum> forcedQuorum,
        PlacementPolicy placement,
        Optional<Maintenance> maintenance) {

    /**
     * The defaults. Two migrations per host is Hyper-V's own default (Set-VMHost, MaximumVirtualMachineMigrations);
     * the cluster-wide limit of one that Windows introduced in 2022 makes drains slow and is not followed.
     */
    public static final ClusterSettings DEFAULTS = new ClusterSettings(
            2,
            8,
            3,
            Duration.ofSeconds(1),
            Duration.ofDays(7),
            0,
            Duration.ofMillis(50),
            Duration.ofMinutes(30),
            Duration.ofMinutes(2),
            LeaseTerms.DEFAULTS,
            FailoverPolicy.DEFAULTS,
            List.of());

    /** Creates settings whose lease terms all nodes know. */
    public ClusterSettings(
            int migrationsPerNode,
            int migrationsPerCluster,
            int attemptsPerStep,
            Duration retryDelay,
            Duration operationsKept,
            long migrationBandwidth,
            Duration downtimeLimit,
            Duration migrationTimeout,
            Duration shutdownTimeout,
            LeaseTerms lease,
            FailoverPolicy failover,
            List<AffinityRule> rules) {
        this(
                migrationsPerNode,
                migrationsPerCluster,
                attemptsPerStep,
                retryDelay,
                operationsKept,
                migrationBandwidth,
                downtimeLimit,
                migrationTimeout,
                shutdownTimeout,
                lease,
                failover,
                rules,
                lease,
                FeatureLevel.FIRST,
                Optional.empty(),
                PlacementPolicy.DEFAULTS,
                Optional.empty());
    }

    /**
     * Checks the ranges.
     *
     * @throws IllegalArgumentException if a value is out of its range
     */
    public ClusterSettings {
        rules = List.copyOf(rules);
        longestLease = lease.orLonger(longestLease);
        Limits.check("migrationsPerNode", migrationsPerNode, 1, 100);
        Limits.check("migrationsPerCluster", migrationsPerCluster, 1, 1000);
        Limits.check("attemptsPerStep", attemptsPerStep, 1, 100);
        if (migrationBandwidth < 0) {
            throw new IllegalArgumentException("migrationBandwidth: " + migrationBandwidth + " (expected: >= 0)");
        }
    }

    public ClusterSettings withLease(LeaseTerms lease) {
        return ClusterSettingsBuilder.builder(this).lease(lease).build();
    }

    /** Returns the settings for when all nodes have used the current lease terms long enough. */
    public ClusterSettings leaseKnown() {
        return ClusterSettingsBuilder.builder(this).longestLease(lease).build();
    }

    public ClusterSettings withFailover(FailoverPolicy failover) {
        return ClusterSettingsBuilder.builder(this).failover(failover).build();
    }

    public ClusterSettings withFeatureLevel(int level) {
        return ClusterSettingsBuilder.builder(this).featureLevel(level).build();
    }

    public ClusterSettings withForcedQuorum(Optional<ForcedQuorum> forced) {
        return ClusterSettingsBuilder.builder(this).forcedQuorum(forced).build();
    }

    public ClusterSettings withPlacement(PlacementPolicy placement) {
        return ClusterSettingsBuilder.builder(this).placement(placement).build();
    }

    public ClusterSettings withMaintenance(Maintenance maintenance) {
        return ClusterSettingsBuilder.builder(this).maintenance(maintenance).build();
    }

    public ClusterSettings withRules(List<AffinityRule> rules) {
        return ClusterSettingsBuilder.builder(this).rules(rules).build();
    }

    /** Returns the delay after this many attempts, doubling from {@link #retryDelay} up to a minute. */
    public Duration delayAfter(int attempts) {
        return new BackOff(retryDelay, Duration.ofMinutes(1)).after(attempts);
    }
}
