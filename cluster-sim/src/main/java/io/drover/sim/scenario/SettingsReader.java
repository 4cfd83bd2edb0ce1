package io.drover.sim.scenario;

import io.drover.config.Section;
import io.drover.config.ValueKind;
import io.drover.model.AffinityRule;
import io.drover.model.BalanceMode;
import io.drover.model.ClusterSettings;
import io.drover.model.FailbackMode;
import io.drover.model.FailoverPolicy;
import io.drover.model.LeaseTerms;
import io.drover.model.Limits;
import io.drover.model.PlacementPolicy;
import io.drover.model.ShutdownPolicy;
import io.drover.model.text.RateText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reads the cluster settings by name. Lease, failover and placement settings may be nested in their own mapping or
 * dotted, as in {@code lease.duration}. Failover settings may also appear unqualified.
 */
final class SettingsReader {
    private static final ValueKind<Duration> TIME = ValueKind.duration(Duration.ZERO, Duration.ofDays(3660));
    private static final ValueKind<Long> RATE = ValueKind.size(0);

    private final Section root;
    private final Optional<Section> lease;
    private final Optional<Section> failover;
    private final Optional<Section> placement;

    private SettingsReader(Section root) {
        this.root = root;
        this.lease = root.section("lease");
        this.failover = root.section("failover");
        this.placement = root.section("placement");
    }

    static ClusterSettings read(Optional<Section> section, List<AffinityRule> rules) {
        if (section.isEmpty()) {
            return ClusterSettings.DEFAULTS.withRules(rules);
        }
        SettingsReader reader = new SettingsReader(section.get());
        ClusterSettings settings = reader.settings(rules).withPlacement(reader.placement());
        section.get().finish();
        reader.lease.ifPresent(Section::finish);
        reader.failover.ifPresent(Section::finish);
        reader.placement.ifPresent(Section::finish);
        return settings;
    }

    private ClusterSettings settings(List<AffinityRule> rules) {
        ClusterSettings usual = ClusterSettings.DEFAULTS;
        LeaseTerms terms = terms();
        FailoverPolicy policy = policy();
        return new ClusterSettings(
                root.optional("migrationsPerNode", ValueKind.integer(1, 100), usual.migrationsPerNode()),
                root.optional("migrationsPerCluster", ValueKind.integer(1, 1000), usual.migrationsPerCluster()),
                root.optional("attemptsPerStep", ValueKind.integer(1, 100), usual.attemptsPerStep()),
                root.optional("retryDelay", TIME, usual.retryDelay()),
                root.optional("operationsKept", TIME, usual.operationsKept()),
                root.optional("migrationBandwidth", RATE, usual.migrationBandwidth()),
                root.optional("downtimeLimit", TIME, usual.downtimeLimit()),
                root.optional("migrationTimeout", TIME, usual.migrationTimeout()),
                root.optional("shutdownTimeout", TIME, usual.shutdownTimeout()),
                terms,
                policy,
                rules);
    }

    private LeaseTerms terms() {
        LeaseTerms usual = LeaseTerms.DEFAULTS;
        try {
            return new LeaseTerms(
                    ofLease("duration", TIME, usual.duration()),
                    ofLease("renewEvery", TIME, usual.renewEvery()),
                    ofLease("pauseBefore", TIME, usual.pauseBefore()),
                    ofLease("keepPaused", TIME, usual.keepPaused()),
                    ofLease("killTime", TIME, usual.killTime()),
                    ofLease("granularity", TIME, usual.granularity()),
                    ofLease("driftPpm", ValueKind.integer(0, 100_000), usual.driftPpm()));
        } catch (IllegalArgumentException e) {
            reject("lease", e);
            return usual;
        }
    }

    private FailoverPolicy policy() {
        FailoverPolicy usual = FailoverPolicy.DEFAULTS;
        try {
            return new FailoverPolicy(
                    ofFailover("armed", ValueKind.TRUTH, usual.armed()),
                    usual.armedAgainAt(),
                    ofFailover("disarmReason", ValueKind.TEXT, usual.disarmReason()),
                    ofFailover(
                            "failback",
                            ScenarioValues.constant(usual.failback(), FailbackMode.values()),
                            usual.failback()),
                    ofFailover(
                            "shutdownPolicy",
                            ScenarioValues.constant(usual.shutdownPolicy(), ShutdownPolicy.values()),
                            usual.shutdownPolicy()),
                    ofFailover("suspectAfter", TIME, usual.suspectAfter()),
                    ofFailover("startsPerNode", ValueKind.integer(1, 100), usual.startsPerNode()),
                    ofFailover("restartWindow", TIME, usual.restartWindow()),
                    ofFailover("quarantineAfter", ScenarioValues.COUNT, usual.quarantineAfter()),
                    ofFailover("quarantineWindow", TIME, usual.quarantineWindow()),
                    ofFailover("quarantineDuration", TIME, usual.quarantineDuration()),
                    0);
        } catch (IllegalArgumentException e) {
            reject("failover", e);
            return usual;
        }
    }

    private PlacementPolicy placement() {
        PlacementPolicy usual = PlacementPolicy.DEFAULTS;
        return new PlacementPolicy(
                ofPlacement("vmsPerNode", ValueKind.integer(1, Limits.VMS_PER_NODE), usual.vmsPerNode()),
                ofPlacement("cpuRatio", ValueKind.integer(0, 1000), usual.cpuRatio()),
                ofPlacement("spareHosts", ValueKind.integer(0, PlacementPolicy.SPARE_HOSTS_MAX), usual.spareHosts()),
                ofPlacement("preempt", ValueKind.TRUTH, usual.preempt()),
                ofPlacement("balance", ScenarioValues.constant(usual.balance(), BalanceMode.values()), usual.balance()),
                ofPlacement("link", new ValueKind<>("a rate such as 10Gbit", 0L, RateText::parse), usual.link()),
                usual.racks());
    }

    private <T> T ofPlacement(String name, ValueKind<T> kind, T usual) {
        return ofPart("placement", placement, name, kind).orElse(usual);
    }

    private <T> Optional<T> ofPart(String part, Optional<Section> nested, String name, ValueKind<T> kind) {
        Optional<T> dotted = root.optional(part + "." + name, kind);
        return nested.flatMap(section -> section.optional(name, kind)).or(() -> dotted);
    }

    private void reject(String key, IllegalArgumentException wrong) {
        root.reject(key, String.valueOf(wrong.getMessage()), "values that fit each other");
    }

    private <T> T ofLease(String name, ValueKind<T> kind, T usual) {
        return ofPart("lease", lease, name, kind).orElse(usual);
    }

    private <T> T ofFailover(String name, ValueKind<T> kind, T usual) {
        Optional<T> dotted = root.optional("failover." + name, kind);
        Optional<T> plain = root.optional(name, kind);
        Optional<T> nested = failover.flatMap(section -> section.optional(name, kind));
        return nested.or(() -> plain).or(() -> dotted).orElse(usual);
    }
}
