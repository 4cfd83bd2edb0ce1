package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Injected failures for specific VMs: a given number of attempts fail, on all or some nodes. */
public final class GuestFaults {
    /** The action that fails. */
    public enum Act {
        /** Starting the guest. */
        START,
        /** Restoring the guest, because its saved state does not fit the host. */
        RESTORE,
        /** Live migration. */
        MIGRATE,
        /** Shutting down or turning off the guest. */
        STOP
    }

    private record Key(VmId vm, Act act) {}

    private static final class Rule {
        private final Set<NodeId> onlyOn;
        private int left;

        Rule(Set<NodeId> onlyOn, int left) {
            this.onlyOn = onlyOn;
            this.left = left;
        }
    }

    private final Map<Key, List<Rule>> rules = new HashMap<>();
    private final Map<VmId, Integer> failures = new HashMap<>();
    private final Map<VmId, Long> lastFailures = new HashMap<>();

    private final Map<VmId, Long> shutdownTimes = new HashMap<>();
    private final Map<VmId, Long> migrationTimes = new HashMap<>();

    public GuestFaults() {}

    /** Makes a guest need this many nanoseconds of work to shut down. */
    public void slowShutdown(VmId vm, long nanos) {
        shutdownTimes.put(vm, nanos);
    }

    /** Makes a VM's migrations take this many nanoseconds, as those of a much larger one would. */
    public void slowMigration(VmId vm, long nanos) {
        migrationTimes.put(vm, nanos);
    }

    long shutdownTime(VmId vm) {
        return shutdownTimes.getOrDefault(vm, 0L);
    }

    long migrationTime(VmId vm) {
        return migrationTimes.getOrDefault(vm, 0L);
    }

    /**
     * Makes this many attempts fail.
     *
     * @param onlyOn the affected nodes; empty for all
     */
    public void fail(VmId vm, Act act, int times, Set<NodeId> onlyOn) {
        rules.computeIfAbsent(new Key(vm, act), _ -> new ArrayList<>()).add(new Rule(Set.copyOf(onlyOn), times));
    }

    /** Counts an attempt and returns whether it fails. */
    boolean isDue(VmId vm, Act act, NodeId host) {
        for (Rule rule : rules.getOrDefault(new Key(vm, act), List.of())) {
            if (rule.left > 0 && (rule.onlyOn.isEmpty() || rule.onlyOn.contains(host))) {
                rule.left--;
                return true;
            }
        }
        return false;
    }

    /** Returns whether further attempts are to fail on any host. */
    public boolean mayFail(VmId vm, Act act) {
        return rules.getOrDefault(new Key(vm, act), List.of()).stream().anyMatch(rule -> rule.left > 0);
    }

    /** Removes all failures. */
    public void clear() {
        rules.clear();
        shutdownTimes.clear();
        migrationTimes.clear();
    }

    void noteFailure(VmId vm, long now) {
        lastFailures.put(vm, now);
        failures.merge(vm, 1, Integer::sum);
    }

    /** Returns how often a VM has crashed, or failed to start for no outside cause. */
    public int failures(VmId vm) {
        return failures.getOrDefault(vm, 0);
    }

    /** Returns the virtual time of the last of those failures in nanoseconds, or 0 if there was none. */
    public long lastFailureAt(VmId vm) {
        return lastFailures.getOrDefault(vm, 0L);
    }
}
