package io.drover.hyperv.administration;

import io.drover.config.HypervisorConfig;
import io.drover.config.MigrationSettings;
import io.drover.config.WantedSettings;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervConnection;
import io.drover.hyperv.guests.AutomaticAction;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.host.Capacity;
import io.drover.hyperv.host.MigrationServiceSettings;
import io.drover.hyperv.moves.MovabilityChecks;
import io.drover.hyperv.setup.HostView;
import io.drover.hyperv.setup.Movability;
import io.drover.hyperv.setup.MoveTarget;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Configures a host for live migration without Windows clustering and checks for obstacles. Covers the steps of
 * Microsoft's "Set up hosts for live migration without Failover Clustering" that a host administrator may perform. Not
 * thread-safe.
 */
public final class HostAdministration implements AutoCloseable {
    /** The port for incoming migrations, per Microsoft's live migration troubleshooting guide. */
    public static final int MIGRATION_PORT = 6600;

    private final HypervisorConfig.Hyperv config;
    private final HostCalls calls;
    private final MigrationServiceSettings settings;
    private final Inventory inventory;

    private HostAdministration(HypervisorConfig.Hyperv config) {
        this.config = config;
        this.calls = new HostCalls(HypervConnection.open(config));
        this.settings = new MigrationServiceSettings(calls);
        this.inventory = new Inventory(calls);
    }

    /**
     * Creates a client for the configured host without contacting it.
     *
     * @throws HypervisorException if the configuration's files cannot be read
     */
    public static HostAdministration of(HypervisorConfig.Hyperv config) {
        return new HostAdministration(config);
    }

    /**
     * Returns the host's migration settings.
     *
     * @throws HypervisorException if they cannot be read
     */
    public MigrationSettings settings() {
        return settings.read();
    }

    /** Returns the host's fully qualified name in lower case. */
    public String fullName() {
        return new Capacity(calls).fullName().toLowerCase(Locale.ROOT);
    }

    /**
     * Applies the desired settings, skipping those that already match. A host may accept a setting and not keep it;
     * verify with {@link #settings}.
     *
     * @throws HypervisorException if the host refuses; some settings may have been applied
     */
    public void apply(WantedSettings wanted) {
        settings.write(wanted);
    }

    /**
     * Returns the clustered VMs that this host would start automatically.
     *
     * @param clustered names of the cluster's VMs
     */
    public List<String> startingVms(Set<String> clustered) {
        if (clustered.isEmpty()) {
            return List.of();
        }
        Map<String, Integer> actions = AutomaticAction.START.ofAll(calls);
        return inventory.systems().stream()
                .filter(each -> clustered.contains(each.vm().value()))
                .filter(each -> actions.getOrDefault(each.guid(), 0) != AutomaticAction.NOTHING)
                .map(each -> each.vm().value())
                .sorted()
                .toList();
    }

    /**
     * Disables automatic start for this host's clustered VMs. Continues after a failure unless the host has become
     * unreachable.
     *
     * @param clustered names of the cluster's VMs
     * @return one error for each VM that failed
     */
    public List<HypervisorException> neverByThemselves(Set<String> clustered) {
        List<HypervisorException> failures = new ArrayList<>();
        try {
            Set<String> starting = Set.copyOf(startingVms(clustered));
            for (SystemFacts each : starting.isEmpty() ? List.<SystemFacts>of() : inventory.systems()) {
                if (starting.contains(each.vm().value()) && !neverByItself(each, failures)) {
                    break;
                }
            }
        } catch (HypervisorException e) {
            failures.add(e);
        }
        return failures;
    }

    /** Returns false if the host has become unreachable. */
    private boolean neverByItself(SystemFacts vm, List<HypervisorException> failures) {
        try {
            AutomaticAction.START.disable(calls, vm);
            return true;
        } catch (HypervisorException e) {
            failures.add(e);
            return e.kind() != Kind.UNREACHABLE;
        }
    }

    /**
     * Collects the facts relevant to migrations from and to this host.
     *
     * @param shares those that the host has to reach, besides the folders of its configuration
     * @param clock the reference for the host's time
     * @param isReachable tests whether an address is reachable from here on {@link #MIGRATION_PORT}
     * @throws HypervisorException if the host cannot be queried
     */
    public HostView view(
            WantedSettings wanted,
            Set<String> clustered,
            List<String> shares,
            Clock clock,
            Predicate<String> isReachable) {
        MigrationSettings now = settings.read();
        return new HostExamination(calls, config)
                .view(now, wanted.differences(now), startingVms(clustered), shares, clock, isReachable);
    }

    /** Returns the shares that hold the definitions of the host's VMs. */
    public List<String> shares() {
        return new HostExamination(calls, config).shares();
    }

    /**
     * Asks this host whether one of its VMs could move to another host, trying another VM if the objection is specific
     * to one. Nothing is moved.
     *
     * @param source the view of this host
     * @param target the view of the other host
     * @return the objections to individual VMs, followed by the result for the pair of hosts
     * @throws HypervisorException if this host cannot be queried
     */
    public List<Movability> trials(HostView source, MoveTarget target) {
        return new MovabilityChecks(calls, inventory, source, target).run();
    }

    @Override
    public void close() {
        calls.close();
    }
}
