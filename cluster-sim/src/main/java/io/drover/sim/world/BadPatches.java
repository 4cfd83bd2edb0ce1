package io.drover.sim.world;

import io.drover.model.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** An update that installs without an error, and breaks its host. */
public final class BadPatches {
    /** What is wrong with a host that has the patch. */
    public enum Effect {
        /** No VM starts or is restored there. Live migrations still arrive. */
        NO_START,
        /** Every live migration to it fails. */
        NO_MIGRATION,
        /** Its cluster service does not run. */
        NO_CLUSTER_SERVICE
    }

    private final World world;
    private final Map<NodeId, Effect> installed = new TreeMap<>();
    private final Map<NodeId, Effect> active = new TreeMap<>();
    private Optional<Effect> published = Optional.empty();

    BadPatches(World world) {
        this.world = world;
    }

    /** Makes every update from now on install the patch. */
    public void publish(Effect effect) {
        published = Optional.of(effect);
    }

    /** Notes that an update has succeeded on a host. The patch takes effect at once, or with the next boot. */
    public void install(NodeId host, boolean needsReboot) {
        published.ifPresent(effect -> {
            world.journal().note(host + " has a bad patch: " + effect);
            installed.put(host, effect);
            if (!needsReboot) {
                activate(host);
            }
        });
    }

    void activate(NodeId host) {
        Optional.ofNullable(installed.get(host)).ifPresent(effect -> active.put(host, effect));
    }

    /** Returns the hosts that have installed the patch. */
    public Set<NodeId> hosts() {
        return Collections.unmodifiableSet(installed.keySet());
    }

    /** Returns whether a host has this defect now. */
    public boolean has(NodeId host, Effect effect) {
        return active.get(host) == effect;
    }

    /** Returns what the patch of one of those {@link #hosts} breaks, now or after its next boot. */
    public Effect installedOn(NodeId host) {
        return Objects.requireNonNull(installed.get(host));
    }

    /** Withdraws the patch, and removes it from all hosts. */
    public void remove() {
        published = Optional.empty();
        installed.clear();
        active.clear();
    }
}
